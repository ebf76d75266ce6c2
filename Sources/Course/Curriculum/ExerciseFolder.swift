import CourseFiles
import Foundation
import Languages
import Localization
import Platform

/// The files of an exercise. `lab read exercises` describes them.
package struct ExerciseFolder: Sendable, Equatable {
  /// The folder of all exercises, beside `course.yaml` and among the course's files.
  package static let parentName: String = "exercises"
  /// What the checks declare, so that a command can list the stages without running them.
  package static let manifestName: String = "manifest.json"

  /// The id of the requirement that replies and outputs have the contract's types.
  package static let contractRequirementID: String = "values-fit-the-contract"

  /// The files and folders that students get whole.
  package static let pageAndCodeNames: [String] = [
    "README.md", "README.ko.md", "Handout", "Hints", "steps.tsv", "starter", CheckProgram.mainFile,
    CheckProgram.providedFile,
  ]

  /// A file that the checks read.
  package struct DataFile: Sendable, Equatable {
    /// Its bytes.
    package let contents: Data
    let digest: String
  }

  /// The folder itself.
  package let url: URL
  /// The contract, the checks, their helper modules and the provided nodes as they were read, by their paths. Later edits do
  /// not affect a run.
  package internal(set) var sources: [String: String] = [:]
  /// The checks' data files as they were read, by their paths.
  package internal(set) var dataFiles: [String: DataFile] = [:]
  /// The starter's source files as they were read: by the language's id, and then by their paths in a student's folder.
  package private(set) var starters: [String: [String: Data]] = [:]
  /// The files in the student's module that stay the course's, like the contract.
  package var library: [String] = []
  /// The names that it had before, which older submissions still use.
  package var formerNames: [String] = []
  /// Why its checks cannot run. Its stages are then those of the last manifest.
  package var problem: Text?

  /// The exercise's name.
  package var name: String { url.lastPathComponent }
  /// The student's module: "LeaderElection" for "leader-election".
  package var module: String { Self.module(of: name) }
  /// Whether it has checks that students do not get.
  package var hasPrivateChecks: Bool { sources[CheckProgram.privateFile] != nil }

  /// Changes with the `sources` and the `dataFiles`.
  package var digest: String { Self.digest(of: checkFiles) }

  /// By its path, each source's text and each data file's digest.
  package var checkFiles: [String: String] { sources.merging(dataFiles.mapValues(\.digest)) { $1 } }

  /// Whether it came with `lab`, and is not in a class's folder.
  package var isInstalled: Bool { url.path == Self.installedParent?.appendingPathComponent(name).path }

  /// The folder of the exercises that came with `lab`.
  package static var installedParent: URL? { try? CourseFiles.folder().appendingPathComponent(parentName) }

  /// Reads the sources in a folder. A file that cannot be read becomes its `problem`.
  package init(_ url: URL) {
    self.url = url
    do {
      try readChecks()
      try readAttachments()
      try readStarters()
    } catch {
      problem = Text(describing: error)
    }
  }

  private mutating func readChecks() throws {
    let layout = CheckProgram.language.layout
    let contract =
      "starter/\(CheckProgram.language.id)/" + layout.folder(ofModule: module) + layout.contractFile
    let optional = [CheckProgram.providedFile, CheckProgram.privateFile].filter {
      FileManager.default.fileExists(atPath: url.appendingPathComponent($0).path)
    }
    for path in optional + [CheckProgram.mainFile, contract] {
      sources[path] = try FileText.withUnixLineEnds(of: url.appendingPathComponent(path))
    }
  }

  private mutating func readStarters() throws {
    for language in ProgrammingLanguages.all {
      let layout = language.layout
      let folder = url.appendingPathComponent("starter/\(language.id)/\(layout.sourceFolder)")
      for path in (try? SourceFiles.all(in: folder)) ?? [] where path.hasSuffix(layout.sourceSuffix) {
        starters[language.id, default: [:]][layout.sourceFolder + path] =
          try Data(contentsOf: folder.appendingPathComponent(path))
      }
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

  static func digest(of files: [String: String]) -> String {
    let parts = files.sorted { $0.key < $1.key }.flatMap { [$0.key, $0.value] }
    return String(SHA256.hexadecimal(parts.joined(separator: "\0").utf8).prefix(16))
  }
}

extension Suite {
  /// Throws if this is an exercise whose checks cannot run.
  package func requireRunnable() throws(UsageError) {
    if let problem = exercise?.problem { throw UsageError(problem) }
  }
}
