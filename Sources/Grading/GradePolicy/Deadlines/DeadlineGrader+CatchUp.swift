import GradebookDatabase
import Localization
import Settings

/// Provided code earns no points. Its stages count from the student's own code, with the late penalty of any resubmission.
extension DeadlineGrader {
  /// The stages of this deadline that catch-up code solves in a submission.
  func providedStages(of submission: Submission) -> [String] {
    records.catchUpStages[submission.digest].map { deadline.part.stages.filter($0.contains) } ?? []
  }

  /// Without the submissions that have only provided code for this deadline, unless there are no others.
  func withOwnWork(_ submissions: [Submission], notes: inout [Text]) -> [Submission] {
    let own = submissions.filter { providedStages(of: $0) != deadline.part.stages }
    guard !own.isEmpty, own.count < submissions.count else { return submissions }
    notes.append(
      "submissions that do not count because these stages are catch-up code: \(submissions.count - own.count)"
    )
    return own
  }

  /// The submission that a provided stage counts from: the latest or best of the student's own, up to the time of
  /// `submission`. It may not be graded yet.
  func ownSubmission(for stage: String, before submission: Submission) -> Submission? {
    // The late penalty is that of the first time that the files were sent, so later work must not be added to them.
    let first = first(like: submission)
    let earlier = submissions.inOrderOfArrival.filter { other in
      let isOwnCode = !providedStages(of: other).contains(stage)
      let isReadable = result(in: stage, of: other)?.outcome != AttemptEnd.refused
      let isEarlier =
        other.hasEarlierReceipt(than: first) ?? (deadline.time(of: other) <= deadline.time(of: first))
      return isOwnCode && isReadable && isEarlier
    }
    if rules.counts == .latest { return earlier.last { !failsToBuild($0) } ?? earlier.last }
    func points(of other: Submission) -> Int {
      // One that is not graded yet ranks below all that are.
      guard let result = result(in: stage, of: other) else { return -1 }
      return result.pointsByStage[stage] ?? 0
    }
    return earlier.max { points(of: $0) < points(of: $1) }
  }

  /// A submission that a provided stage counts from, and that has no result yet.
  func ungradedOwnSubmission(before submission: Submission) -> Submission? {
    providedStages(of: submission).compactMap { ownSubmission(for: $0, before: submission) }
      .first { results(of: $0) == nil }
  }

  /// The result that a stage of a submission counts from.
  func result(in stage: String, of submission: Submission) -> ClassRecords.Result? {
    results(of: submission)?.first { $0.has(stage: stage) }
  }
}
