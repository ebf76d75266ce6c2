import Localization
import Records

/// Provided code earns no points, and costs none that the student's own code has earned.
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
      "\(submissions.count - own.count) submitted with catch-up code for these stages, not counted")
    return own
  }

  /// The result that a provided stage counts from: the latest or best of the student's own, up to the time of `submission`.
  func ownResult(in stage: String, before submission: Submission) -> (
    result: ClassRecords.Result, digest: String
  )? {
    // The late penalty is that of the first time that the files were sent, so later work must not be added to them.
    let limit = deadline.time(of: first(like: submission))
    let earlier = submissions.filter {
      deadline.time(of: $0) <= limit && !providedStages(of: $0).contains(stage)
    }
    .compactMap { other -> (result: ClassRecords.Result, digest: String)? in
      results(of: other)?.first { $0.has(stage: stage) && $0.outcome != AttemptEnd.refused }.map {
        ($0, other.digest)
      }
    }
    return deadline.rules.counts == .latest
      ? earlier.last
      : earlier.max { $0.result.pointsByStage[stage] ?? 0 < $1.result.pointsByStage[stage] ?? 0 }
  }
}
