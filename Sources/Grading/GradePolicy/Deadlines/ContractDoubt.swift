import GradebookDatabase
import Localization
import SharedRecords

/// A submission that may have failed only because the course's contract is not the one that it was written for.
public struct ContractDoubt: Sendable, Equatable {
  /// The submission that failed.
  public let submission: Submission
  /// The names of the files that differ.
  public let files: [String]

  /// Nil if the code has the course's files, has lost no points, or had no more points with the contract that it was written for.
  init?(about submission: Submission, in piece: PartGrade, _ records: ClassRecords) {
    guard let mismatch = piece.results.compactMap(\.contractMismatch).first else { return nil }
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
    guard mayBeLower else { return nil }
    self.submission = submission
    files = mismatch.files
  }

  /// What the student is told.
  var note: Text {
    "the code fails with the course's \(files.joined(separator: ", ")), and was written for another version"
  }
}
