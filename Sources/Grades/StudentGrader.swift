import Foundation
import Records

/// Computes the grades of one student.
struct StudentGrader {
  let records: ClassRecords
  let settings: CourseSettings
  let now: Date
  let submissions: [Submission]
  let extensions: [Extension]
  let adjustments: [Adjustment]
  /// The held files that are, or are likely to be, this student's.
  let holds: [Hold]
  /// The weeks with a held file that may be any student's.
  let unmatchedWeeks: Set<String>
  /// The weeks for which `lab grade` has read any file.
  let gradedWeeks: Set<String>

  /// The grades of all weeks. Free days are spent in the order of the due dates.
  func grades(of weeks: [CourseWeek]) -> [WeekGrade] {
    var freeDays = settings.freeDays
    var grades: [String: WeekGrade] = [:]
    let inTime = weeks.enumerated().sorted {
      (firstDue(of: $0.element), $0.offset) < (firstDue(of: $1.element), $1.offset)
    }
    for (_, week) in inTime {
      let grade = grade(week, freeDays: freeDays)
      freeDays -= grade.freeDaysSpent
      grades[week.week] = grade
    }
    return weeks.compactMap { grades[$0.week] }
  }

  private func firstDue(of week: CourseWeek) -> Date {
    settings.rules(of: week.week).dueDates(of: week)[0] ?? .distantFuture
  }

  private func grade(_ week: CourseWeek, freeDays: Int) -> WeekGrade {
    let granted = extensions.first { $0.week == week.week }
    let own = submissions.filter { $0.week == week.week }
    let deadlines = Deadline.all(of: week, settings, extendedBy: granted)
    var freeDays = freeDays
    let pieces = deadlines.map { deadline in
      var piece = DeadlineGrader(
        records: records, timeZone: settings.timeZone, deadline: deadline, freeDays: freeDays
      )
      .grade(week, from: own)
      freeDays -= piece.freeDaysSpent
      if let granted, let due = deadline.due, due != deadline.classDue {
        piece.notes.insert(
          "due \(TimeWords.text(due, in: settings.timeZone)) for this student, by \(granted.who): \(granted.reason)",
          at: 0)
      }
      if deadlines.count > 1 { name(stagesOf: deadline, in: week, &piece) }
      return piece
    }
    var grade = combined(pieces)
    grade.isClosed = grade.lastMoment.map { $0 < now } ?? false
    grade.isWeekGraded = gradedWeeks.contains(week.week)
    if holds.contains(where: { $0.week == week.week }) {
      grade.doubts.insert(.file)
    } else if own.isEmpty && unmatchedWeeks.contains(week.week) {
      grade.doubts.insert(.unmatchedFile)
    }
    if !grade.doubts.isEmpty { grade.state = .held }
    for adjustment in adjustments where adjustment.week == week.week {
      grade.parts.append(
        WeekGrade.Part(
          kind: .adjustment, words: "\(adjustment.reason) (\(adjustment.who))",
          hundredths: adjustment.hundredths))
    }
    let sum = grade.sum { _ in true }
    if sum < 0 {
      grade.parts.append(WeekGrade.Part(kind: .floor, words: "never below 0", hundredths: -sum))
    }
    return grade
  }

  /// Says which stages a deadline's notes and penalty are about.
  private func name(stagesOf deadline: Deadline, in week: CourseWeek, _ piece: inout WeekGrade) {
    let ids = week.stages.filter { deadline.covers(stage: $0.id) && deadline.rules.worth(of: $0).points > 0 }
      .map(\.id).joined(separator: ", ")
    func named(_ text: String) -> String { "for \(ids): \(text)" }
    piece.notes = piece.notes.map(named)
    for index in piece.parts.indices where piece.parts[index].kind == .late {
      piece.parts[index].words = named(piece.parts[index].words)
    }
  }

  /// The week's grade from those of its deadlines. Its submission is the one that counts at the last deadline.
  private func combined(_ pieces: [WeekGrade]) -> WeekGrade {
    var grade = pieces[pieces.count - 1]
    guard pieces.count > 1 else { return grade }
    if let pending = pieces.first(where: \.isPending) { grade.state = pending.state }
    grade.stages = pieces.flatMap(\.stages).sorted { $0.id < $1.id }
    let parts = pieces.flatMap(\.parts)
    grade.parts =
      parts.filter { $0.kind != .late }.sorted { $0.words < $1.words } + parts.filter { $0.kind == .late }
    grade.notes = pieces.flatMap(\.notes)
    grade.doubts = Set(pieces.flatMap(\.doubts))
    grade.freeDaysSpent = pieces.reduce(0) { $0 + $1.freeDaysSpent }
    return grade
  }
}
