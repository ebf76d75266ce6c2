import Foundation
import Grades
import Platform
import Records

/// A folder that JPlag can compare: a folder a student, and what all were given apart from them.
public struct PlagiarismFolder {
  public let folder: URL
  /// Where the starter's files lie, as seen from `folder`; JPlag leaves out what it has in common with submissions.
  static let base = "starter"
  static let submissions = "submissions"

  public init(folder: URL) { self.folder = folder }

  /// Writes the submissions that count. Throws if the folder is there and is not empty: students could be left in it.
  ///
  /// - Parameter starter: The Swift files that students began with, by their paths.
  /// - Returns: how many submissions there are.
  public func write(
    _ grades: ClassGrades, item: GradeItem, from gradebook: Gradebook, starter: [String: Data]
  ) throws -> Int {
    let there = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    guard there.isEmpty else {
      throw GradebookError.refused("\(folder.path) is not empty. Name a folder that does not exist yet.")
    }
    var count = 0
    for row in grades.rows {
      let latest = Dictionary(
        row.pieces(of: item).compactMap(\.grade.submission).map { ($0.week, $0.digest) }
      ) { $1 }
      let files = try latest.values.reduce(into: [String: Data]()) {
        $0.merge(try gradebook.files(of: $1)) { $1 }
      }
      // Of what was refused there are none.
      guard !files.isEmpty else { continue }
      try write(
        files, into: folder.appendingPathComponent("\(Self.submissions)/\(row.student.id.asFileName)"))
      count += 1
    }
    try write(starter, into: folder.appendingPathComponent(Self.base))
    return count
  }

  /// What to type to compare them.
  public var command: String {
    let base = "\(folder.path)/\(Self.base)".asShellWord
    let submissions = "\(folder.path)/\(Self.submissions)".asShellWord
    return "java -jar jplag.jar -l swift -bc \(base) \(submissions)"
  }

  private func write(_ files: [String: Data], into folder: URL) throws {
    for (path, content) in files {
      // Paths were checked when the submission was read, and are checked again before they become files.
      let parts = path.split(separator: "/", omittingEmptySubsequences: false)
      guard parts.allSatisfy({ !["", ".", ".."].contains($0) }) else {
        throw GradebookError.refused("the gradebook contains a file with an invalid path: \(path)")
      }
      let target = folder.appendingPathComponent(path)
      do {
        try FileManager.default.createDirectory(
          at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
        try OlderSwiftSyntax.rewrite(content).write(to: target, options: .atomic)
      } catch {
        throw GradebookError.refused("cannot write \(target.path): \(error.localizedDescription)")
      }
    }
  }
}

extension String {
  /// A student's identifier as the name of a file of their own.
  package var asFileName: String {
    let name = String(unicodeScalars.map { "/\0".unicodeScalars.contains($0) ? "_" : Character($0) })
    return name.hasPrefix(".") || name.hasPrefix("-") ? "_" + name : name
  }
}
