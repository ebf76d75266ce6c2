import CourseFiles
import Foundation
import Languages
import Platform

/// The files of an exercise. `lab read exercises` describes them.
package struct ExerciseFolder: Sendable {
  /// The folder of all exercises, beside `course.yaml` and among the course's files.
  package static let parentName: String = "exercises"
  /// What the checks declare, so that a command can list the stages without running them.
  package static let manifestName: String = "manifest.json"

  /// Nothing else is handed out, so a file that `lab` does not know stays private.
  private static let publicNames: [String] = [
    "README.md", "README.ko.md", "Handout", "Hints", "Messages", "steps.tsv", "starter",
    CheckProgram.mainFile, CheckProgram.providedFile,
  ]

  /// The folder itself.
  package let url: URL
  /// The contract, the checks and the provided nodes as they were read, by their paths. Later edits do not affect a run.
  package private(set) var sources: [String: String] = [:]

  /// The exercise's name.
  package var name: String { url.lastPathComponent }
  /// The student's module: "LeaderElection" for "leader-election".
  package var module: String { Self.module(of: name) }

  private var hasPrivateChecks: Bool { sources[CheckProgram.privateFile] != nil }

  /// Changes with the `sources`, and so whenever a verdict may.
  package var digest: String {
    let parts = sources.sorted { $0.key < $1.key }.flatMap { [$0.key, $0.value] }
    return String(SHA256.hexadecimal(parts.joined(separator: "\0").utf8).prefix(16))
  }

  /// Whether it came with `lab`, and is not in a class's folder.
  package var isInstalled: Bool { url.path == Self.installedParent?.appendingPathComponent(name).path }

  /// The folder of the exercises that came with `lab`.
  package static var installedParent: URL? { try? CourseFiles.folder().appendingPathComponent(parentName) }

  /// Reads the sources in a folder.
  package init(_ url: URL) throws {
    self.url = url
    let language = CheckProgram.language
    let contract =
      "starter/\(language.id)/" + language.layout.folder(ofModule: module) + CheckProgram.contractFile
    let optional = [CheckProgram.providedFile, CheckProgram.privateFile].filter {
      FileManager.default.fileExists(atPath: url.appendingPathComponent($0).path)
    }
    for path in [contract, CheckProgram.mainFile] + optional {
      sources[path] = try DecodedText.withUnixLineEnds(of: url.appendingPathComponent(path))
    }
  }

  /// The student's module in the exercise with this name.
  package static func module(of name: String) -> String {
    name.split(separator: "-").map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
  }

  /// The folder of its solution, mutants, variants or designs. Those of an installed exercise are in the repository.
  package func folder(_ kind: String, in language: any ProgrammingLanguage, repository: URL) -> URL {
    let parent = isInstalled ? repository.appendingPathComponent("Solutions/\(Self.parentName)/\(name)") : url
    return parent.appendingPathComponent("\(kind)/\(language.id)")
  }

  /// Writes what students get into `exercises/NAME` in a folder, and returns that copy.
  @discardableResult
  package func copy(into parent: URL, withPrivateChecks: Bool) throws -> URL {
    let target = parent.appendingPathComponent("\(Self.parentName)/\(name)")
    try FileManager.default.makeEmptyFolder(at: target)
    // The manifest lists the private scenarios too.
    let isWhole = withPrivateChecks || !hasPrivateChecks
    let names = Self.publicNames + (isWhole ? [CheckProgram.privateFile, Self.manifestName] : [])
    for path in Set(try SourceFiles.all(in: url) + sources.keys)
    where names.contains(String(path.prefix { $0 != "/" })) && !Self.isEditorBackup(path) {
      let file = target.appendingPathComponent(path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try (sources[path].map { Data($0.utf8) } ?? Data(contentsOf: url.appendingPathComponent(path))).write(
        to: file)
    }
    return target
  }

  /// A starter is often made from the solution, which its backup then still has.
  private static func isEditorBackup(_ path: String) -> Bool {
    ["~", "#", ".bak", ".orig", ".rej"].contains(where: path.hasSuffix)
  }
}
