import Foundation
import Records

/// Chooses the submission that counts for the stages of one deadline, and computes their points and late penalty.
struct DeadlineGrader {
  let records: ClassRecords
  let timeZone: TimeZone
  let deadline: Deadline
  /// The student's free days that are left.
  let freeDays: Int

  private var rules: WeekRules { deadline.rules }

  /// The grade for this deadline's stages alone.
  func grade(_ week: CourseWeek, from submissions: [Submission]) -> WeekGrade {
    var grade = WeekGrade(week: week.week, state: .notSubmitted, maxPoints: week.maxPoints)
    grade.dueDate = deadline.due
    grade.lastMoment = deadline.hardStop ?? deadline.due
    let own = submissions.sorted {
      (deadline.time(of: $0), $0.receivedMilliseconds, $0.id) < (
        deadline.time(of: $1), $1.receivedMilliseconds, $1.id
      )
    }
    let inTime = own.filter { !deadline.excludes(first(like: $0, among: own)) }
    if own.count > inTime.count, inTime.isEmpty || !deadline.isCheckpoint {
      grade.notes.append("\(own.count - inTime.count) submitted after the hard stop, not counted")
    }
    if inTime.isEmpty, !own.isEmpty, deadline.isCheckpoint {
      add(week.stages, points: [:], digest: nil, to: &grade)
    }
    choose(among: readable(inTime, notes: &grade.notes), into: &grade)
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
  private func choose(among submissions: [Submission], into grade: inout WeekGrade) {
    let blank = grade
    let candidates = candidates(among: submissions).map { submission in
      var grade = blank
      fill(submission, first: first(like: submission, among: submissions), into: &grade)
      return grade
    }
    guard let latest = candidates.last else { return }
    grade = latest
    for other in candidates.dropLast().reversed() {
      // Of equal ones the earlier, which spends fewer free days.
      if other.state == .graded && (other.hundredths ?? 0) >= (grade.hundredths ?? -1) { grade = other }
    }
  }

  /// The submissions of which the best counts. Work for a later deadline must not make an earlier one late.
  private func candidates(among submissions: [Submission]) -> ArraySlice<Submission> {
    guard rules.counts == .latest else { return submissions[...] }
    guard deadline.isCheckpoint else { return submissions.suffix(1) }
    let lastOnTime = submissions.lastIndex {
      deadline.time(of: first(like: $0, among: submissions)) <= deadline.lastFreeMoment ?? .distantFuture
    }
    return submissions[(lastOnTime ?? 0)...]
  }

  /// The earliest submission of these very files: handing in the same again makes nothing late.
  private func first(like submission: Submission, among own: [Submission]) -> Submission {
    own.lazy.filter { $0.digest == submission.digest }.min { deadline.time(of: $0) < deadline.time(of: $1) }
      ?? submission
  }

  private func fill(_ submission: Submission, first: Submission, into grade: inout WeekGrade) {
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
    add(result.stages, points: result.pointsByStage, digest: submission.digest, to: &grade)
    let received = deadline.time(of: first)
    if let due = grade.dueDate, received > due, !deadline.isUncertain(first) {
      charge(received: received, due: due, into: &grade)
    }
  }

  private func add(
    _ stages: [StageOutline], points: [String: Int], digest: String?, to grade: inout WeekGrade
  ) {
    for outline in stages where deadline.covers(stage: outline.id) {
      let stage = StageGrade(
        outline, worth: rules.worth(of: outline), earned: points[outline.id] ?? 0, digest: digest)
      guard stage.worth.points > 0 else { continue }
      grade.stages.append(stage)
      guard !stage.worth.isBonus || rules.addsBonus else { continue }
      grade.parts.append(
        WeekGrade.Part(
          kind: stage.worth.isBonus ? .bonus : .stage, words: "\(stage.id) \(stage.title)",
          hundredths: stage.hundredths, maxHundredths: 100 * stage.worth.points))
    }
  }

  /// Takes off what being late costs.
  private func charge(
    received: Date, due: Date, into grade: inout WeekGrade
  ) {
    let words = "\(TimeWords.duration(seconds: Int(received.timeIntervalSince(due).rounded(.up)))) late"
    let graceEnd = TimeWords.adding(rules.graceSeconds, to: due, in: timeZone)
    guard received > graceEnd else {
      grade.notes.append("\(words), within the grace of \(TimeWords.duration(seconds: rules.graceSeconds))")
      return
    }
    let earned = grade.sum { _ in true }
    let days = TimeWords.daysBegun(from: graceEnd, to: received, in: timeZone)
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
