import CourseFiles
import Foundation
import Platform

/// The commit that this `lab` was built from.
package enum SourceCommit {
  /// Among the course files. Installing writes the commit into it, and so does `git archive`.
  static let fileName: String = "commit.txt"

  /// Its abbreviated id, followed by `-modified` if the checkout had changes; or "unknown".
  package static var current: String {
    CourseFiles.own.flatMap { recorded(in: $0.appendingPathComponent(fileName)) } ?? ofCheckout ?? "unknown"
  }

  /// Whether two such names are equal but for the length of their ids, which git chooses for each clone.
  package static func areEqual(_ first: String, _ second: String) -> Bool {
    let ids = [first, second].map { $0.prefix(while: \.isHexDigit) }
    let length = max(7, min(ids[0].count, ids[1].count))
    return ids[0].prefix(length) == ids[1].prefix(length)
      && first.dropFirst(ids[0].count) == second.dropFirst(ids[1].count)
  }

  static func recorded(in file: URL) -> String? {
    let text = try? String(contentsOf: file, encoding: .utf8)
    // In a clone, the file still has git's placeholder.
    return text.flatMap { $0.hasPrefix("$") ? nil : $0.trimmingCharacters(in: .whitespacesAndNewlines) }
  }

  /// The commit of the clone that contains the build folder.
  private static var ofCheckout: String? {
    let git = ["git", "-C", CurrentProcess.executable.deletingLastPathComponent().path]
    // A copy of the sources may be inside another project's repository.
    guard (try? Tool.output(of: git + ["cat-file", "-e", "HEAD:Labs/\(fileName)"])) != nil else { return nil }
    return try? Tool.output(of: git + ["describe", "--always", "--dirty=-modified", "--exclude=*"])
      .trimmingCharacters(in: .whitespacesAndNewlines)
  }
}
