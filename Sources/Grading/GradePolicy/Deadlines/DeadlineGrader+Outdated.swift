import GradebookDatabase
import Settings
import SharedRecords

/// A result that a grade depends on, and that other checks than today's gave.
public struct OutdatedResult: Sendable, Hashable {
  /// What has changed since.
  public let cause: ClassRecords.OutdatedCause
  /// Whether its stage is released, so that only a rejudging replaces it.
  public let isReleased: Bool
  /// Whether its stage is worth something else today.
  public let hasOtherMaximum: Bool

  /// Whether the grade has no points until it is graded again. Neither an upgrade nor an edit after a release takes them away,
  /// unless they would be shown out of another maximum.
  public var withholdsPoints: Bool { hasOtherMaximum || (cause == .checks && !isReleased) }
}

extension DeadlineGrader {
  /// The outdated results among those that a submission's stages count from.
  func outdatedResults(of submission: Submission) -> Set<OutdatedResult> {
    let provided = providedStages(of: submission)
    return Set(
      deadline.part.stages.compactMap { stage in
        let source = provided.contains(stage) ? ownSubmission(for: stage, before: submission) : submission
        guard let result = source.flatMap({ records.result(in: stage, of: $0) }),
          let cause = result.outdatedStages[stage]
        else { return nil }
        func worth(in outlines: [StageOutline]) -> StageWorth? {
          outlines.first { $0.id == stage }.map(weekRules.worth)
        }
        return OutdatedResult(
          cause: cause, isReleased: records.releasedStages.contains(stage),
          hasOtherMaximum: worth(in: result.stages) != worth(in: week.stages))
      })
  }
}

extension PartGrade {
  /// Marks the grade if a result is outdated, and takes its points away if they cannot stand.
  mutating func markOutdated() {
    grade.outdated = outdated
    guard grade.awaitsRegrade else { return }
    grade.state = .waiting
    grade.stages = []
    grade.parts = []
    grade.result = nil
    results = []
    codeDoubts = []
    better = nil
    weakerLater = nil
  }
}

extension ClassRecords {
  /// The result that a stage of a submission counts from.
  package func result(in stage: String, of submission: Submission) -> Result? {
    results[Work(week: submission.week, digest: submission.digest)]?.first { $0.has(stage: stage) }
  }

  /// The class's submissions with an outdated result in a part, the newest first.
  ///
  /// An earlier one is among them, because an extension or the instructor's choice can make it count.
  package func outdatedSubmissions(for part: GradeItem.Part, includingReleased: Bool) -> [Submission] {
    let enrolled = Set(students.map(\.id))
    let stages = part.stages.filter { includingReleased || !releasedStages.contains($0) }
    return submissions.reversed().filter { submission in
      submission.week == part.week && submission.scope.applies(to: part)
        && enrolled.contains(submission.student)
        && stages.contains { result(in: $0, of: submission)?.outdatedStages[$0] != nil }
    }
  }
}
