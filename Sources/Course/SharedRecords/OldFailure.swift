import CourseFiles
import Foundation

/// A failure from before requirements had ids. Only its message, "NAME: evidence", says what was violated.
///
/// The databases' migrations and the reader of shard results translate each one once.
package struct OldFailure: Equatable {
  /// The rows of `old-properties.tsv`, which never changes: the week, the ids, the name, and its earlier names.
  private static let rows: Result<[[Substring]], any Error> = Result {
    let file = try CourseFiles.folder().appendingPathComponent("Messages/old-properties.tsv")
    return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").dropFirst()
      .map { $0.split(separator: "\t") }
  }

  /// The message, with the name that the property had when ids replaced names.
  package let message: String
  /// The ids of all requirements with that name, separated by spaces.
  package let requirementID: String

  /// Nil if the message names no property of the week.
  package init?(message: String, week: String) throws {
    let matches = try Self.rows.get().filter { $0[0] == week }.flatMap { row in
      row[2...].filter { message.utf8.starts(with: ($0 + ":").utf8) }.map { (name: $0, row: row) }
    }
    guard let match = matches.max(by: { $0.name.count < $1.name.count }) else { return nil }
    self.message = String(match.row[2] + message.dropFirst(match.name.count))
    requirementID = String(match.row[1])
  }
}
