import Localization
import SharedRecords

/// What a student has in one stage, before lateness.
public struct StageGrade: Sendable, Equatable {
  /// "1A"
  public let id: String
  /// The stage's title when it was graded.
  public let title: Text
  /// What the stage is worth in this course.
  public let worth: StageWorth
  /// The submission that counts for this stage; nil if all came after its hard stop or have catch-up code for it.
  public let digest: String?
  /// The identity of the attempt that its points come from.
  public let attempt: String?
  /// The points, in hundredths.
  public let hundredths: Int
  private let suitePoints: Int

  init(
    _ outline: StageOutline, title: Text, worth: StageWorth, earned: Int, digest: String?, attempt: String?
  ) {
    self.attempt = attempt
    id = outline.id
    self.title = title
    suitePoints = outline.maxPoints
    self.worth = worth
    self.digest = digest
    hundredths = worth.hundredths(for: earned, of: outline.maxPoints)
  }

  /// What a scenario's points in the suite are worth in this course, in hundredths.
  package func hundredths(for points: Int) -> Int { worth.hundredths(for: points, of: suitePoints) }
}

extension Grade {
  /// How the scenarios of the graded stages ended, each in the submission that counts for its stage.
  ///
  /// - Parameter scores: The week's scores, by the digest of the submission.
  public func scores(among scores: [String: [ScenarioRecord]]) -> [ScenarioRecord] {
    stages.flatMap { stage in (stage.digest.flatMap { scores[$0] } ?? []).filter { $0.stage == stage.id } }
  }
}
