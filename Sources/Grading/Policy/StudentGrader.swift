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
      let (first, second) = (settings.rules(of: $0.element.week).due, settings.rules(of: $1.element.week).due)
      return (first ?? .distantFuture, $0.offset) < (second ?? .distantFuture, $1.offset)
    }
    for (_, week) in inTime {
      let grade = grade(week, freeDays: freeDays)
      freeDays -= grade.freeDaysSpent
      grades[week.week] = grade
    }
    return weeks.compactMap { grades[$0.week] }
  }

  private func grade(_ week: CourseWeek, freeDays: Int) -> WeekGrade {
    let rules = settings.rules(of: week.week)
    var grade = WeekGrade(week: week.week, state: .notSubmitted, maxPoints: week.maxPoints)
    let granted = extensions.first { $0.week == week.week }
    let deadline = Deadline(rules, extendedBy: granted, in: settings.timeZone)
    grade.dueDate = deadline.due
    if let granted, let due = deadline.due, due != rules.due {
      grade.notes.append(
        "due \(TimeWords.text(due, in: settings.timeZone)) for this student, by \(granted.who): \(granted.reason)"
      )
    }
    grade.lastMoment = deadline.hardStop ?? grade.dueDate
    grade.isClosed = grade.lastMoment.map { $0 < now } ?? false
    grade.isWeekGraded = gradedWeeks.contains(week.week)

    let own = submissions.filter { $0.week == week.week }
      .sorted {
        (deadline.time(of: $0), $0.receivedMilliseconds, $0.id) < (
          deadline.time(of: $1), $1.receivedMilliseconds, $1.id
        )
      }
    let inTime = own.filter { !deadline.excludes(first(like: $0, among: own, deadline)) }
    if own.count > inTime.count {
      grade.notes.append("\(own.count - inTime.count) submitted after the hard stop, not counted")
    }
    choose(among: readable(inTime, notes: &grade.notes), deadline, freeDays: freeDays, into: &grade)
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

  /// Without those that were refused, unless there are no others: an archive that is damaged takes nobody's points away.
  private func readable(_ submissions: [Submission], notes: inout [String]) -> [Submission] {
    func result(_ submission: Submission) -> ClassRecords.Result? {
      records.results[ClassRecords.Work(week: submission.week, digest: submission.digest)]
    }
    let readable = submissions.filter { result($0)?.outcome != AttemptEnd.refused }
    guard let latest = readable.last else { return submissions }
    for refused in submissions.drop(while: { $0 != latest }).dropFirst() {
      notes.append("not counted: \(result(refused)?.message ?? refused.source)")
    }
    return readable
  }

  /// Fills in the submission that counts, and what it gives.
  private func choose(
    among submissions: [Submission], _ deadline: Deadline, freeDays: Int, into grade: inout WeekGrade
  ) {
    guard let latest = submissions.last else { return }
    let graded = grade
    func filled(_ submission: Submission) -> WeekGrade {
      var grade = graded
      fill(
        submission, first: first(like: submission, among: submissions, deadline), deadline,
        freeDays: freeDays,
        into: &grade)
      return grade
    }
    grade = filled(latest)
    guard deadline.rules.counts == .best else { return }
    for submission in submissions.dropLast().reversed() {
      let other = filled(submission)
      // Of equal ones the earlier, which spends fewer free days.
      if other.state == .graded && (other.hundredths ?? 0) >= (grade.hundredths ?? -1) { grade = other }
    }
  }

  /// The earliest submission of these very files: handing in the same again makes nothing late.
  private func first(like submission: Submission, among own: [Submission], _ deadline: Deadline) -> Submission
  {
    own.lazy.filter { $0.digest == submission.digest }.min { deadline.time(of: $0) < deadline.time(of: $1) }
      ?? submission
  }

  private func fill(
    _ submission: Submission, first: Submission, _ deadline: Deadline, freeDays: Int,
    into grade: inout WeekGrade
  ) {
    let rules = deadline.rules
    grade.submission = submission
    if deadline.needsExactTime(of: first) { grade.doubts.insert(.time) }
    if first.timeSource == .canvasLate { grade.notes.append("Canvas marks it as late, by an unknown amount") }
    let work = ClassRecords.Work(week: submission.week, digest: submission.digest)
    guard let result = records.results[work] else {
      grade.state = records.labErrors.contains(work) ? .labError : .waiting
      return
    }
    grade.state = .graded
    grade.result = result
    for stage in result.stages where !stage.isBonus || rules.addsBonus {
      grade.parts.append(
        WeekGrade.Part(
          kind: stage.isBonus ? .bonus : .stage, words: "\(stage.id) \(stage.title)",
          hundredths: 100 * (result.pointsByStage[stage.id] ?? 0), maxHundredths: 100 * stage.maxPoints))
    }
    let received = deadline.time(of: first)
    if let due = grade.dueDate, received > due, !first.timeSource.isUncertain {
      charge(received: received, due: due, rules, freeDays, into: &grade)
    }
  }

  /// Takes off what being late costs.
  private func charge(
    received: Date, due: Date, _ rules: WeekRules, _ freeDays: Int, into grade: inout WeekGrade
  ) {
    let words = "\(TimeWords.duration(seconds: Int(received.timeIntervalSince(due).rounded(.up)))) late"
    let graceEnd = TimeWords.adding(rules.graceSeconds, to: due, in: settings.timeZone)
    guard received > graceEnd else {
      grade.notes.append("\(words), within the grace of \(TimeWords.duration(seconds: rules.graceSeconds))")
      return
    }
    let earned = grade.sum { _ in true }
    let days = TimeWords.daysBegun(from: graceEnd, to: received, in: settings.timeZone)
    grade.freeDaysSpent = rules.percentADay > 0 && earned > 0 ? min(days, freeDays) : 0
    let paid = days - grade.freeDaysSpent
    if grade.freeDaysSpent > 0 {
      grade.notes.append("\(words), \(grade.freeDaysSpent) of \(freeDays) free days spent")
    }
    let basisPointsPerDay = Int((rules.percentADay * 100).rounded())
    let basisPoints = min(10_000, paid * basisPointsPerDay)
    guard basisPoints > 0 else {
      if grade.freeDaysSpent == 0 { grade.notes.append(words) }
      return
    }
    grade.parts.append(
      WeekGrade.Part(
        kind: .late,
        words:
          "\(words): \(paid) × \(Decimals.text(hundredths: basisPointsPerDay)) % of \(Decimals.text(hundredths: earned))",
        hundredths: -((earned * basisPoints + 5_000) / 10_000)))
  }
}
