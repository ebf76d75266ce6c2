import GradebookDatabase
import Languages
import Localization
import Settings
import SharedRecords

/// A submission that may have lost points through no fault of its code. It holds the grade until the instructor decides.
public struct CodeDoubt: Sendable, Equatable {
  /// What may have cost the points.
  public enum Reason: Sendable, Equatable {
    /// A newer compiler or interpreter than the grader's might build and run it.
    case toolchain(NewerVersion)
    /// It was written for another version of these files of the contract.
    case contract(files: [String])
  }

  /// The submission that failed.
  public let submission: Submission
  /// Why its result is in doubt.
  public let reason: Reason

  /// The reason as a grade states it.
  public var kind: Grade.Doubt {
    switch reason {
    case .toolchain: .toolchain
    case .contract: .contract
    }
  }

  /// What the student is told.
  var note: Text {
    switch reason {
    case .toolchain(let newer):
      "the code may need \(newer.languageName) \(newer.neededVersion.description), but the grader has \(newer.version.description)"
    case .contract(let files):
      "the code fails with the course's \(files.joined(separator: ", ")), and was written for another version"
    }
  }

  /// The doubts about a submission, whose results have given a part its points.
  static func all(
    about submission: Submission, with results: [ClassRecords.Result], in piece: PartGrade,
    _ records: ClassRecords, _ settings: CourseSettings
  ) -> [CodeDoubt] {
    let failures = piece.hasFullPoints ? [] : results.compactMap(\.toolchainFailure)
    let newer = failures.compactMap { NewerVersion($0, of: submission, records, settings) }.first
    let mismatch = costlyMismatch(of: submission, in: piece, records)
    let reasons: [Reason?] = [newer.map { .toolchain($0) }, mismatch.map { .contract(files: $0.files) }]
    return reasons.compactMap(\.self).map { CodeDoubt(submission: submission, reason: $0) }
  }

  /// Nil if the code has the course's files, has lost no points, or had no more points with the contract that it was written for.
  private static func costlyMismatch(of submission: Submission, in piece: PartGrade, _ records: ClassRecords)
    -> ContractMismatch?
  {
    guard !records.starters.contains(submission.digest),
      let mismatch = piece.results.compactMap(\.contractMismatch).first
    else { return nil }
    let earlier =
      records.resultsWithOwnContract[ClassRecords.Work(week: submission.week, digest: submission.digest)]
      ?? []
    let mayBeLower = piece.grade.stages.contains { stage in
      guard let result = earlier.first(where: { $0.has(stage: stage.id) }),
        let outline = result.stages.first(where: { $0.id == stage.id })
      else { return stage.hundredths < 100 * stage.worth.points }
      return stage.hundredths
        < stage.worth.hundredths(for: result.pointsByStage[stage.id] ?? 0, of: outline.maxPoints)
    }
    return mayBeLower ? mismatch : nil
  }
}
