import Foundation
import Platform
import SharedRecords

/// A finished attempt with all that it rests on, as a file that one machine writes and another merges.
public struct AttemptFile: Sendable, Equatable, Codable {
  /// Rises when an older `merge` could misread a file.
  public static let schema = 1

  public var schema = AttemptFile.schema
  public var attempt: FinishedAttempt
  /// Who handed in these files, and the files.
  public var submissions: [NewSubmission]
  /// The digest of the input that a compute node graded; nil in other results.
  public var input: String?

  public init(attempt: FinishedAttempt, submissions: [NewSubmission]) {
    self.attempt = attempt
    self.submissions = submissions
  }

  /// Its name in the folder of results: the same attempt always has the same.
  public var name: String { "\(attempt.attempt.week)-\(input ?? attempt.identity).attempt.json" }

  /// Writes the file into a folder, which is made if there is none.
  ///
  /// The file is there whole or not at all, whatever happens meanwhile.
  @discardableResult
  public func write(into folder: URL) throws -> URL {
    let target = folder.appendingPathComponent(name)
    do {
      try FileSystem.makePrivateFolderWithParents(folder.path)
      try JSONEncoder.sorted.encode(self).writePrivately(to: target, isDurable: true)
    } catch {
      throw GradebookError.refused("cannot write \(target.path): \(error.localizedDescription)")
    }
    return target
  }

  /// Reads a file back. Throws `GradebookError` if it is none, or a newer lab's.
  public init(reading file: URL) throws {
    struct Version: Decodable { var schema: Int }
    let name = file.lastPathComponent
    let data: Data
    do { data = try Data(contentsOf: file) } catch {
      throw GradebookError.refused("cannot read \(file.path): \(error.localizedDescription)")
    }
    guard let version = try? JSONDecoder().decode(Version.self, from: data) else {
      throw GradebookError.refused(
        "\(name) is not an attempt file, or is damaged; grade its submission again.")
    }
    guard version.schema <= Self.schema else {
      throw GradebookError.refused("\(name) was written by a newer lab. Install the newer lab.")
    }
    do { self = try JSONDecoder().decode(AttemptFile.self, from: data) } catch {
      throw GradebookError.refused("\(name) is damaged; grade its submission again.")
    }
    for (index, score) in attempt.scores.enumerated()
    where score.requirementID == nil && score.outcome == "failed" {
      guard let failure = try OldFailure(message: score.englishMessage ?? "", week: attempt.attempt.week)
      else {
        continue
      }
      attempt.scores[index].englishMessage = failure.message
      attempt.scores[index].requirementID = failure.requirementID
    }
  }
}
