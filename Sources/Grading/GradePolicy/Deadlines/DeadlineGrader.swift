import Foundation
import GradebookDatabase
import Localization
import Platform
import Settings
import SharedRecords

/// Chooses the submission that counts for the stages of one deadline, and computes their points and late penalty.
struct DeadlineGrader {
  let records: ClassRecords
  let settings: CourseSettings
  let week: CourseWeek
  /// What the week's stages are worth.
  let weekRules: WeekRules
  let deadline: Deadline
  /// The student's free days that are left.
  let freeDays: Int
  /// The student's submissions for these stages.
  let submissions: [Submission]
  /// The digests whose results the instructor accepted, whatever a newer toolchain would give.
  let accepted: Set<String>

  private var rules: WeekRules { deadline.rules }
  private var timeZone: TimeZone { settings.timeZone }

  /// The grade for this deadline's stages alone.
  ///
  /// - Parameters:
  ///   - choice: The instructor's choice of a submission. It counts even if it came after the hard stop.
  ///   - former: The submission that counted before an extension. It keeps counting if it gives more points.
  func grade(of assignment: String, choice: Override?, former: Submission?) -> PartGrade {
    var blank = PartGrade(
      part: deadline.part, classDue: deadline.classDue,
      grade: Grade(name: assignment, state: .notSubmitted, maxPoints: deadline.part.maxPoints))
    blank.grade.dueDate = deadline.due
    blank.grade.lastMoment = deadline.hardStop ?? deadline.due
    let own = submissions.sorted {
      (deadline.time(of: $0), $0.receivedMilliseconds, $0.id) < (
        deadline.time(of: $1), $1.receivedMilliseconds, $1.id
      )
    }
    if let choice, let chosen = own.first(where: { choice.kind == .choice(digest: $0.digest) }) {
      blank.grade.notes.append("\(choice.who) chose the submission that counts: \(choice.reason)")
      return filled(blank, from: chosen)
    }
    let inTime = own.filter { !deadline.excludes(first(like: $0)) }
    blank.excluded = own.filter { !inTime.contains($0) }
    if own.count > inTime.count, inTime.isEmpty || !deadline.isCheckpoint {
      blank.grade.notes.append("\(own.count - inTime.count) submitted after the hard stop, not counted")
    }
    if inTime.isEmpty, !own.isEmpty, deadline.isCheckpoint {
      for outline in week.stages where deadline.part.has(stage: outline.id) {
        add(outline, from: nil, digest: nil, to: &blank.grade)
      }
    }
    let work = withoutStarters(readable(inTime, notes: &blank.grade.notes))
    let candidates = withOwnWork(work, notes: &blank.grade.notes)
    return choose(among: candidates, former: former, blank)
  }

  /// The results that the stages count from, the newest first; nil unless every stage has one.
  func results(of submission: Submission) -> [ClassRecords.Result]? {
    let all = records.results[ClassRecords.Work(week: submission.week, digest: submission.digest)] ?? []
    guard !deadline.part.stages.isEmpty else { return all.first.map { [$0] } }
    let indexes = deadline.part.stages.compactMap { stage in all.firstIndex { $0.has(stage: stage) } }
    return indexes.count < deadline.part.stages.count ? nil : Set(indexes).sorted().map { all[$0] }
  }

  /// Without those that were refused, unless there are no others: an archive that is damaged takes nobody's points away.
  private func readable(_ submissions: [Submission], notes: inout [Text]) -> [Submission] {
    let readable = submissions.filter { results(of: $0)?.first?.outcome != AttemptEnd.refused }
    guard let latest = readable.last else { return submissions }
    for refused in submissions.drop(while: { $0 != latest }).dropFirst() {
      notes.append("not counted: \(results(of: refused)?.first?.message ?? Text(verbatim: refused.source))")
    }
    return readable
  }

  /// An untouched starter replaces nothing.
  private func withoutStarters(_ submissions: [Submission]) -> [Submission] {
    let work = submissions.filter { !records.starters.contains($0.digest) }
    return work.isEmpty ? submissions : work
  }

  /// Fills in the submission that counts, and what it gives.
  private func choose(among submissions: [Submission], former: Submission?, _ blank: PartGrade) -> PartGrade {
    let all = submissions.map { filled(blank, from: $0) }
    guard let latest = all.last else { return blank }
    let start = firstCandidate(among: submissions)
    var best = latest
    for (index, other) in all.enumerated().dropLast().reversed() where other.grade.state == .graded {
      let lead = other.points - (best.grade.hundredths ?? -1)
      // Of equal candidates the earlier, which spends fewer free days.
      let isFormer = submissions[index] == former && best.grade.state == .graded
      if index >= start ? lead >= 0 : isFormer && lead > 0 { best = other }
    }
    if best.grade.submission?.digest != latest.grade.submission?.digest, latest.grade.state == .graded {
      best.weakerLater = latest.grade.submission
    }
    best.mayRise = best.grade.state == .graded && all[start...].contains(where: \.grade.isPending)
    if !best.hasFullPoints || best.grade.parts.contains(where: { $0.kind == .late }) {
      best.versionDoubts = all[start...].flatMap(\.versionDoubts)
    }
    let highest = all.filter { $0.grade.doubts.isEmpty }.max { $0.points < $1.points }
    if let highest, best.grade.state == .graded, highest.points > best.points {
      best.better = highest.grade.submission
    }
    return best
  }

  /// The best submission from this index on counts. Work for a later deadline must not make an earlier one late, and code that
  /// is sent again replaces other code only if it gives more points.
  private func firstCandidate(among submissions: [Submission]) -> Int {
    guard rules.counts == .latest else { return 0 }
    return submissions.indices.last { index in
      let submission = submissions[index]
      guard !submissions[..<index].contains(where: { $0.digest == submission.digest }) else { return false }
      return !deadline.isCheckpoint || submission.scope.assignment != nil
        || deadline.time(of: first(like: submission)) <= deadline.lastFreeMoment ?? .distantFuture
    } ?? 0
  }

  /// The earliest submission of these very files: handing in the same again makes nothing late.
  func first(like submission: Submission) -> Submission {
    submissions.lazy.filter { $0.digest == submission.digest }.min {
      deadline.time(of: $0) < deadline.time(of: $1)
    }
      ?? submission
  }

  private func filled(_ blank: PartGrade, from submission: Submission) -> PartGrade {
    var piece = blank
    let first = first(like: submission)
    piece.grade.submission = submission
    if deadline.needsExactTime(of: first) { (piece.grade.doubts, piece.grade.untimed) = ([.time], [first]) }
    if first.timeSource == .canvasLate {
      piece.grade.notes.append("Canvas marks it as late, by an unknown amount")
    }
    guard let results = results(of: submission) else {
      piece.grade.state = pendingState(of: submission)
      return piece
    }
    if let own = ungradedOwnSubmission(before: submission) {
      piece.grade.state = pendingState(of: own)
      piece.grade.notes.append(
        "the stages with catch-up code count from \(own.source), an earlier submission that is not graded yet"
      )
      return piece
    }
    piece.grade.state = .graded
    piece.grade.result = results.first
    piece.results = results
    let provided = providedStages(of: submission)
    for (index, result) in results.enumerated() {
      for outline in result.stages
      where deadline.part.has(stage: outline.id)
        && !results[..<index].contains(where: { $0.has(stage: outline.id) })
      {
        guard provided.contains(outline.id) else {
          add(outline, from: result, digest: submission.digest, to: &piece.grade)
          continue
        }
        let own = ownSubmission(for: outline.id, before: submission)
        let ownResult = own.flatMap { self.result(in: outline.id, of: $0) }
        add(
          ownResult?.stages.first { $0.id == outline.id } ?? outline, from: ownResult, digest: own?.digest,
          to: &piece.grade)
        if let ownResult, !piece.results.contains(ownResult) { piece.results.append(ownResult) }
        piece.grade.notes.append(
          own == nil
            ? "\(outline.id) is catch-up code, which earns no points"
            : "\(outline.id) is catch-up code, so its points are those of an earlier submission")
      }
    }
    if !piece.hasFullPoints,
      let doubt = results.compactMap(\.toolchainFailure).compactMap({
        VersionDoubt($0, of: submission, records, settings)
      }).first
    {
      piece.grade.notes.append(doubt.note)
      if !accepted.contains(submission.digest) { piece.versionDoubts = [doubt] }
    }
    let received = deadline.time(of: first)
    if let due = deadline.due, received > due, !deadline.isUncertain(first) {
      charge(received: received, due: due, into: &piece.grade)
    }
    return piece
  }

  private func pendingState(of submission: Submission) -> Grade.State {
    let work = ClassRecords.Work(week: submission.week, digest: submission.digest)
    return records.labErrors.contains(work) ? .labError : .waiting
  }

  private func add(
    _ outline: StageOutline, from result: ClassRecords.Result?, digest: String?, to grade: inout Grade
  ) {
    let stage = StageGrade(
      outline, title: week.title(of: outline.id, recorded: outline.title),
      worth: weekRules.worth(of: outline), earned: result?.pointsByStage[outline.id] ?? 0,
      digest: digest,
      attempt: result?.identity)
    guard stage.worth.points > 0 else { return }
    grade.stages.append(stage)
    guard !stage.worth.isBonus || weekRules.addsBonus else { return }
    grade.parts.append(
      Grade.Part(
        kind: stage.worth.isBonus ? .bonus : .stage, words: "\(stage.id) \(stage.title)",
        hundredths: stage.hundredths, maxHundredths: 100 * stage.worth.points))
  }

  /// Takes off what being late costs.
  private func charge(received: Date, due: Date, into grade: inout Grade) {
    let words: Text = "\(TimeWords.duration(seconds: Int(received.timeIntervalSince(due).rounded(.up)))) late"
    let graceEnd = TimeWords.adding(rules.graceSeconds, to: due, in: timeZone)
    guard received > graceEnd else {
      grade.notes.append("\(words), within the grace of \(TimeWords.duration(seconds: rules.graceSeconds))")
      return
    }
    let earned = grade.sum { _ in true }
    let days = TimeWords.daysBegun(from: graceEnd, to: received, in: timeZone)
    let (perDay, cap) = (
      Int((rules.percentADay * 100).rounded()), Int((rules.maxPenaltyPercent * 100).rounded())
    )
    grade.freeDaysSpent = min(perDay, cap) > 0 && earned > 0 ? min(days, freeDays) : 0
    let paid = days - grade.freeDaysSpent
    if grade.freeDaysSpent > 0 {
      grade.notes.append("\(words), \(grade.freeDaysSpent) of \(freeDays) free days spent")
    }
    let basisPoints = min(cap, paid * perDay)
    guard basisPoints > 0 else {
      if grade.freeDaysSpent == 0 { grade.notes.append(words) }
      return
    }
    let (rate, points) = (Decimals.text(hundredths: perDay), Decimals.text(hundredths: earned))
    grade.parts.append(
      Grade.Part(
        kind: .late,
        words: basisPoints < min(10_000, paid * perDay)
          ? "\(words): the maximum penalty, \(Decimals.text(hundredths: cap)) % of \(points)"
          : "\(words): \(paid) × \(rate) % of \(points)",
        hundredths: -((earned * basisPoints + 5_000) / 10_000)))
  }
}

extension ClassRecords.Result {
  /// Whether the attempt ran a stage.
  package func has(stage id: String) -> Bool { onlyStages?.contains(id) ?? true }
}
