import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Settings
import SharedRecords
import Testing

@Suite("Grades of a class")
struct ClassGradesTests {
  /// A class in which everybody is "ana", with week1 due at 0 and week2 at 100 days.
  private struct Sample {
    var records = ClassRecords()
    var settings = CourseSettings()
    var now = 1_000.0
    let weeks = ["week1", "week2"].map { CourseWeek(week: $0, title: "Title", maxPoints: 100) }

    init() {
      records.students = [Student(id: "ana", name: "Ana")]
      for (index, week) in weeks.enumerated() {
        settings.weeks[week.week] = settings.rules
        settings.weeks[week.week]?.due = Date(timeIntervalSince1970: Double(index) * 100 * 86_400)
      }
    }

    mutating func rules(_ change: (inout WeekRules) -> Void) {
      for week in settings.weeks.keys { change(&settings.weeks[week, default: WeekRules()]) }
    }

    /// Files received so many hours after week1's due date, worth so many points; nil if they are not graded yet.
    mutating func submit(
      _ digest: String, hours: Double, points: Int?, bonus: Int = 0, week: String = "week1"
    ) {
      records.submissions.append(
        Submission(
          id: Int64(records.submissions.count), student: "ana", scope: Scope(week: week), digest: digest,
          receivedMilliseconds: Int(hours * 3_600_000), source: "a.zip", dropped: []))
      records.submissions.sort { $0.receivedMilliseconds < $1.receivedMilliseconds }
      guard let points else { return }
      records.results[.init(week: week, digest: digest)] = [
        ClassRecords.Result(
          identity: digest, outcome: "passed", message: nil,
          stages: [
            StageOutline(id: "1A", title: "A", maxPoints: 100, isBonus: false),
            StageOutline(id: "1F", title: "F", maxPoints: 10, isBonus: true),
          ], pointsByStage: ["1A": points, "1F": bonus], remarks: [], isSandboxed: true)
      ]
    }

    func grade(_ week: Int = 0) -> Grade {
      ClassGrades(
        records, settings: settings, weeks: weeks, now: Date(timeIntervalSince1970: now * 86_400)
      ).rows[0].cells[week]
    }
    func points(_ week: Int = 0) -> String? { grade(week).hundredths.map { Decimals.text(hundredths: $0) } }
  }

  @Test(
    "nothing handed in is unknown until the week is closed, and 0 then; an ungraded submission is unknown")
  func states() {
    var sample = Sample()
    #expect(sample.points() == nil, "nobody's submission was read yet")
    sample.records.submissions = [
      Submission(
        id: 9, student: "bo", scope: Scope(week: "week1"), digest: "b", receivedMilliseconds: 0, source: "",
        dropped: [])
    ]
    #expect(sample.points() == "0")
    sample.now = -1
    #expect(sample.points() == nil)
    sample.submit("a", hours: -50, points: nil)
    #expect(sample.grade().state == .waiting)
    sample.records.labErrors = [.init(week: "week1", digest: "a")]
    #expect(sample.grade().state == .labError)
    #expect(sample.points() == nil)
  }

  @Test("an archive that was refused takes no points away, and counts where there is nothing else")
  func refused() {
    var sample = Sample()
    func refuse(_ digest: String) {
      sample.records.results[.init(week: "week1", digest: digest)] = [
        ClassRecords.Result(
          identity: digest, outcome: AttemptEnd.refused, message: "\(digest).zip is damaged", stages: [],
          pointsByStage: [:], remarks: [], isSandboxed: true)
      ]
    }
    sample.submit("first", hours: -9, points: 0)
    refuse("first")
    #expect(sample.grade().state == .graded)
    #expect(sample.points() == "0")
    sample.submit("good", hours: -8, points: 80)
    #expect(sample.grade().notes == [])
    sample.submit("last", hours: -7, points: 0)
    refuse("last")
    #expect(sample.points() == "80")
    #expect(sample.grade().notes == ["not counted: last.zip is damaged"])
  }

  @Test(
    "each late day that has begun after the grace costs its share of what was earned",
    arguments: [
      (-1.0, "83"), (0, "83"), (2, "83"), (2.0001, "83"), (2.01, "74.7"), (26, "74.7"), (26.01, "66.4"),
      (300, "0"),
    ])
  func lateness(hours: Double, points: String) {
    var sample = Sample()
    sample.rules {
      $0.percentADay = 10
      $0.graceSeconds = 7_200
    }
    sample.submit("a", hours: hours, points: 80, bonus: 3)
    #expect(sample.points() == points)
  }

  @Test("after the hard stop the last submission before it counts, and an extension moves both")
  func hardStop() {
    var sample = Sample()
    sample.rules { $0.hardStopSeconds = 86_400 }
    sample.submit("a", hours: 23, points: 40)
    sample.submit("b", hours: 25, points: 90)
    #expect(sample.points() == "40")
    #expect(sample.grade().notes.contains { $0.english.contains("1 submitted after the hard stop") })
    sample.records.extensions = [
      Extension(
        student: "ana", scope: Scope(week: "week1"), dueMilliseconds: 7_200_000, reason: "ill", who: "otto")
    ]
    #expect(sample.points() == "90")
    sample.records.extensions[0].dueMilliseconds = nil
    #expect(sample.points() == "40")
  }

  @Test("the same files handed in again are as late as they were the first time")
  func again() {
    var sample = Sample()
    sample.rules { $0.percentADay = 50 }
    sample.submit("a", hours: -3, points: 60)
    sample.submit("b", hours: -2, points: 10)
    sample.submit("a", hours: 30, points: 60)
    #expect(sample.points() == "60")
  }

  @Test("the latest submission counts, or the best after lateness if the settings say so")
  func counting() {
    var sample = Sample()
    sample.rules { $0.percentADay = 20 }
    sample.submit("a", hours: -3, points: 70)
    sample.submit("b", hours: 3, points: 80)
    #expect(sample.points() == "64")
    sample.rules { $0.counts = .best }
    #expect(sample.points() == "70")
    sample.submit("c", hours: 4, points: nil)
    #expect(sample.grade().state == .waiting)
    sample.rules { $0.counts = .latest }
    #expect(sample.grade().state == .waiting)
  }

  @Test("free days are spent in the order of the due dates, and only where being late would cost something")
  func freeDays() {
    var sample = Sample()
    sample.settings.freeDays = 3
    sample.rules { $0.percentADay = 10 }
    sample.submit("a", hours: 30, points: 100)
    sample.submit("b", hours: 2_400 + 60, points: 100, week: "week2")
    #expect(sample.points(0) == "100")
    // Three days late, of which one is still free.
    #expect(sample.points(1) == "80")
    sample.submit("c", hours: 31, points: 0)
    #expect(sample.points(1) == "100")
  }

  @Test("points given and taken by hand come after lateness, and no sum falls below 0")
  func adjustments() {
    var sample = Sample()
    sample.rules { $0.percentADay = 10 }
    sample.submit("a", hours: 1, points: 50)
    func adjust(_ hundredths: Int) {
      sample.records.adjustments.append(
        Adjustment(
          student: "ana", scope: Scope(week: "week1"), hundredths: hundredths, reason: "demo", who: "otto",
          milliseconds: 0)
      )
    }
    adjust(-250)
    #expect(sample.points() == "42.5")
    adjust(-10_000)
    #expect(sample.points() == "0")
    let grade = sample.grade()
    #expect(grade.parts.map(\.hundredths) == [5_000, 0, -500, -250, -10_000, 5_750])
    // Somebody who handed in nothing may be given points, too.
    sample.records.submissions = []
    sample.records.adjustments[1].hundredths = 5_000
    #expect(sample.points() == "47.5")
  }

  @Test("bonus points are added, or left out if the settings say so")
  func bonus() {
    var sample = Sample()
    sample.submit("a", hours: -1, points: 100, bonus: 7)
    #expect(sample.points() == "107")
    sample.rules { $0.addsBonus = false }
    #expect(sample.points() == "100")
  }

  @Test("the bins of a spread hold everybody once", arguments: [100, 95, 7, 1_000, 0])
  func spread(most: Int) {
    let points = (0...(100 * most + 300)).map { $0 }
    let spread = PointSpread(points, most: 100 * most)
    #expect(spread.bins.reduce(0) { $0 + $1.count } == points.count)
    #expect(spread.bins.count <= 12)
    #expect(spread.median == (100 * most + 300) / 2)
  }
}
