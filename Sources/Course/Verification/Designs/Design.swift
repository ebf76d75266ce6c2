import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages

/// A complete, correct solution of a week, with its own mutants.
package struct Design: Sendable, Hashable {
  /// What `--design` calls the solution in `Solutions`.
  package static let referenceName: String = "reference"

  /// Its folder's name under `Tests/Designs/WEEK`, or `referenceName`.
  package let name: String
  /// The folder that holds its `Sources`.
  package let folder: URL
  /// The folder of its patches and tables.
  package let mutantFolder: URL

  /// Whether it is the solution in `Solutions`.
  package var isReference: Bool { name == Self.referenceName }

  /// The solution in `Solutions`.
  package static func reference(of suite: Suite, in repository: URL) -> Design {
    Design(
      name: referenceName, folder: suite.solutionFolder(in: repository),
      mutantFolder: folder("Mutants", of: suite, in: repository))
  }

  /// Where a week's designs, mutants, variants or shortcuts in the suite's language are.
  static func folder(_ kind: String, of suite: Suite, in repository: URL) -> URL {
    suite.exercise?.folder(kind.lowercased(), in: suite.language, repository: repository)
      ?? suite.codeFolder(in: repository.appendingPathComponent("Tests")).appendingPathComponent(
        "\(kind)/\(suite.week)")
  }

  /// A week's designs, the reference solution first.
  package static func all(of suite: Suite, in repository: URL) -> [Design] {
    let parent = folder("Designs", of: suite, in: repository)
    let others = contents(of: parent).filter {
      !contents(of: $0.appendingPathComponent(suite.language.layout.sourceFolder)).isEmpty
    }
    return [reference(of: suite, in: repository)]
      + others.map {
        Design(name: $0.lastPathComponent, folder: $0, mutantFolder: $0.appendingPathComponent("Mutants"))
      }
  }

  /// Its written mutants, by name.
  package var mutants: [CourseProgram] {
    Self.patches(in: mutantFolder).map { CourseProgram(design: self, patch: $0) }
  }

  static func patches(in folder: URL) -> [URL] { contents(of: folder).filter { $0.pathExtension == "patch" } }

  private static func contents(of folder: URL) -> [URL] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    return names.filter { !$0.hasPrefix(".") }.sorted().map { folder.appendingPathComponent($0) }
  }
}

/// A program that `lab verify` runs: a design, with or without a patch.
package struct CourseProgram: Sendable, Hashable {
  /// The solution that it is made from.
  package let design: Design
  /// Makes it a mutant, a variant or a shortcut.
  package var patch: URL?

  /// Creates a program.
  package init(design: Design, patch: URL? = nil) {
    self.design = design
    self.patch = patch
  }

  /// "pre-vote" for a patch of the reference solution, "etcd" for another design, and "etcd/no-vote" for a patch of that.
  package var name: String {
    guard let own = patch?.deletingPathExtension().lastPathComponent else { return design.name }
    return design.isReference ? own : "\(design.name)/\(own)"
  }

  /// A worker's course folder with its sources.
  package func course(of suite: Suite, worker: Int = 0) throws -> Course {
    try SolutionCourse.make(
      suite, design: design.isReference ? nil : design.folder, patch: patch, worker: worker)
  }
}
