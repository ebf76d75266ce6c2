import CourseFiles
import Foundation
import Platform

/// The commit that this `lab` was built from.
package enum SourceCommit {
  /// Among the course files. Installing writes the commit into it, and so does `git archive`.
  static let fileName: String = "commit.txt"

  /// Its abbreviated id, followed by `-modified` if the checkout had changes; or "unknown".
  package static var current: String { recorded ?? ofCheckout ?? "unknown" }

  private static var recorded: String? {
    let file = CourseFiles.own?.appendingPathComponent(fileName)
    let text = file.flatMap { try? String(contentsOf: $0, encoding: .utf8) }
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
