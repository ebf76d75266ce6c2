import GradebookDatabase
import Localization

/// A submission that may have failed only because the course's contract is not the one that it was written for.
public struct ContractDoubt: Sendable, Equatable {
  /// The submission that failed.
  public let submission: Submission
  /// The names of the files that differ.
  public let files: [String]

  /// Nil if the code has the course's files, or if it runs with them and earns some points.
  init?(about submission: Submission, in piece: PartGrade) {
    let mismatch = piece.results.compactMap(\.contractMismatch).first {
      piece.points == 0 || $0.brokenStages.contains(where: piece.part.stages.contains)
    }
    guard let mismatch else { return nil }
    self.submission = submission
    files = mismatch.files
  }

  /// What the student is told.
  var note: Text {
    "the code fails with the course's \(files.joined(separator: ", ")), and was written for another version"
  }
}
