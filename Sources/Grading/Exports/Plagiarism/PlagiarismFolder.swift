import Foundation
import GradePolicy
import GradebookDatabase
import Languages
import Platform
import Settings
import SharedRecords
import Submissions

/// A folder that JPlag can compare: a folder a student, and what all were given apart from them.
///
/// JPlag reads one language at a time, so each has a subfolder, unless the whole class uses the standard one.
public struct PlagiarismFolder {
  public let folder: URL
  /// Where the starter's files lie, as seen from `folder`; JPlag leaves out what it has in common with submissions.
  static let base = "starter"
  static let submissions = "submissions"

  public init(folder: URL) { self.folder = folder }

  /// Writes the submissions that count. Throws if the folder is there and is not empty: students could be left in it.
  ///
  /// - Parameter starter: The source files that students began with, in all languages, by their paths.
  /// - Returns: how many submissions there are, and the command that compares those of each language.
  public func write(
    _ grades: ClassGrades, item: GradeItem, from gradebook: Gradebook, starter: [String: Data]
  ) throws -> (count: Int, commands: [String]) {
    let there = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    guard there.isEmpty else {
      throw GradebookError.refused("\(folder.path) is not empty. Name a folder that does not exist yet.")
    }
    var work: [(student: String, subfolder: String, digest: String, language: any ProgrammingLanguage)] = []
    for row in grades.rows {
      for (digest, subfolder) in try subfolders(for: row.pieces(of: item), in: gradebook) {
        let paths = try gradebook.paths(of: digest)
        // Of what was refused there are none.
        if !paths.isEmpty {
          work.append((row.student.id, subfolder, digest, ProgrammingLanguages.of(sources: paths)))
        }
      }
    }
    let isFlat = work.allSatisfy { $0.language.id == ProgrammingLanguages.standard.id }
    let languages =
      isFlat ? [ProgrammingLanguages.standard] : ProgrammingLanguages.distinct(work.map(\.language))
    var commands: [String] = []
    for language in languages {
      let own = isFlat ? folder : folder.appendingPathComponent(language.id)
      let (base, submissions) = (
        own.appendingPathComponent(Self.base), own.appendingPathComponent(Self.submissions)
      )
      for entry in work where entry.language.id == language.id {
        try write(
          gradebook.files(of: entry.digest),
          into: submissions.appendingPathComponent(entry.student.asFileName + "/" + entry.subfolder))
      }
      try write(starter.filter { $0.key.hasSuffix(language.layout.sourceSuffix) }, into: base)
      let report = isFlat ? "" : " -r results-\(language.id)"
      commands.append(
        "java -jar jplag.jar -l \(language.jplagName)\(report) -bc \(base.path.asShellWord) \(submissions.path.asShellWord)"
      )
    }
    return (Set(work.map(\.student)).count, commands)
  }

  /// Where a student's submissions go, by digest: each week's last one at the top, and their own code for its provided stages below.
  private func subfolders(for pieces: [PartGrade], in gradebook: Gradebook) throws -> [String: String] {
    let latest = Dictionary(pieces.compactMap(\.grade.submission).map { ($0.week, $0.digest) }) { $1 }.values
    let provided = try latest.flatMap { try gradebook.paths(of: $0) }.flatMap(CatchUpMarker.stages)
    let own = pieces.flatMap(\.grade.stages).filter { provided.contains($0.id) }.compactMap { stage in
      stage.digest.map { ($0, "own-" + stage.id) }
    }
    return Dictionary(latest.map { ($0, "") } + own) { first, _ in first }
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
        try FileSystem.makePrivateFolderWithParents(self.folder.path)
        try FileManager.default.createDirectory(
          at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
        let readable = OlderSwiftSyntax.applies(to: path) ? OlderSwiftSyntax.rewrite(content) : content
        try readable.writePrivately(to: target)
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
