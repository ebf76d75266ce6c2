import Foundation
import GradebookDatabase
import Platform

extension InputFile {
  /// The kind of a roster.
  public static let roster = "a roster"
  /// The kind of a table of times.
  public static let times = "a table of submission times"
  package static let marks: String = "a table of marks"
  package static let submission = "a submission"

  /// A table that was read, as the gradebook remembers it.
  public static func input(at path: String, content: Data, kind: String) -> InputFile {
    InputFile(path: path.absolutePath, kind: kind, digest: SHA256.hexadecimal(content))
  }
}

extension Gradebook {
  /// Whether the class is known only from the names of its files.
  package func hasNoRoster() throws -> Bool {
    try !inputs().contains { $0.kind == InputFile.roster } && students().allSatisfy(\.name.isEmpty)
  }
}
