import Foundation
import GradebookDatabase
import Localization
import Settings
import SharedRecords

/// Which submission counts: see `counts` in the manual's Settings and Assignments.
extension DeadlineGrader {
  /// The grade of the submission that counts.
  ///
  /// - Parameters:
  ///   - submissions: The oldest first.
  ///   - former: The submission that counted before an extension.
  ///   - blank: The grade without a submission.
  func choose(among submissions: [Submission], former: Submission?, _ blank: PartGrade) -> PartGrade {
    let all = submissions.map { filled(blank, from: $0) }
    guard let latest = all.last else { return blank }
    let candidates = all[firstCandidate(among: submissions)...]

    // The candidate with the most points counts. While none is graded, the grade waits for the latest.
    var chosen = best(of: candidates.filter(\.isGraded)) ?? latest

    // An extension never lowers a grade, so the submission that counted before it stays if it gives more points.
    if chosen.isGraded, let before = all.first(where: { $0.grade.submission == former }),
      before.isGraded, before.points > chosen.points
    {
      chosen = before
    }
    noteAlternatives(to: &chosen, among: all, candidates: candidates)
    // With today's checks, any of these may be the one that counts.
    for rival in candidates + all.filter({ $0.grade.submission == former }) {
      chosen.outdated.formUnion(rival.outdated)
    }
    return chosen
  }

  /// The grade with the most points after its late penalty. In a tie it is the earliest, which spends the fewest free days.
  private func best(of grades: [PartGrade]) -> PartGrade? {
    let mostPoints = grades.map(\.points).max()
    return grades.first { $0.points == mostPoints }
  }

  /// With `counts: best`, every submission is a candidate. With `latest`, only those that no later one has replaced.
  private func firstCandidate(among submissions: [Submission]) -> Int {
    guard rules.counts == .latest else { return 0 }
    return submissions.indices.last { replaces(submissions[$0], earlier: submissions[..<$0]) } ?? 0
  }

  /// Whether a submission replaces the earlier ones even if it gives fewer points.
  private func replaces(_ submission: Submission, earlier: ArraySlice<Submission>) -> Bool {
    // An old version may have been sent again by accident.
    let isSentAgain = earlier.contains { $0.digest == submission.digest }
    let wouldReplaceWorkingCode = failsToBuild(submission) && !earlier.allSatisfy(failsToBuild)
    if isSentAgain || wouldReplaceWorkingCode { return false }

    // Work for the week's next deadline must not make this one late.
    let mayBeForLaterDeadline = deadline.isCheckpoint && submission.scope.assignment == nil
    guard mayBeForLaterDeadline, let lastFreeMoment = deadline.lastFreeMoment else { return true }
    return deadline.time(of: first(like: submission)) <= lastFreeMoment
  }

  /// Records what the other submissions would give, or may still give.
  private func noteAlternatives(
    to chosen: inout PartGrade, among all: [PartGrade], candidates: ArraySlice<PartGrade>
  ) {
    if let latest = all.last, latest.isGraded,
      latest.grade.submission?.digest != chosen.grade.submission?.digest
    {
      chosen.weakerLater = latest.grade.submission
    }
    chosen.candidates = candidates.compactMap(\.grade.submission)
    let couldBeHigher = !chosen.hasFullPoints || chosen.hasLatePenalty
    if couldBeHigher { chosen.codeDoubts = candidates.flatMap(\.codeDoubts) }
    guard chosen.isGraded else { return }
    if let highest = best(of: all.filter(\.grade.doubts.isEmpty)), highest.points > chosen.points {
      chosen.better = highest.grade.submission
    }
    let pending = candidates.filter(\.grade.isPending)
    guard couldBeHigher, let first = pending.first else { return }
    chosen.awaited = pending.compactMap(\.grade.submission)
    chosen.grade.state = first.grade.state
  }

  /// Whether a submission is graded, and did not build.
  func failsToBuild(_ submission: Submission) -> Bool {
    results(of: submission)?.contains { $0.outcome == AttemptEnd.didNotBuild } ?? false
  }

  /// Without those that were refused, unless there are no others: an archive that is damaged takes nobody's points away.
  func readable(_ submissions: [Submission], notes: inout [Text]) -> [Submission] {
    let readable = submissions.filter { results(of: $0)?.first?.outcome != AttemptEnd.refused }
    guard let latest = readable.last else { return submissions }
    for refused in submissions.drop(while: { $0 != latest }).dropFirst() {
      notes.append("not counted: \(results(of: refused)?.first?.message ?? Text(verbatim: refused.source))")
    }
    return readable
  }

  /// An untouched starter replaces nothing.
  func withoutStarters(_ submissions: [Submission]) -> [Submission] {
    let work = submissions.filter { !records.starters.contains($0.digest) }
    return work.isEmpty ? submissions : work
  }
}
