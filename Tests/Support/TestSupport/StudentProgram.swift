import CourseFolder
import Curriculum
import Foundation
import Languages
import Testing
import Weeks

/// A solution with a mistake, such as `week1/etcd/probe-never-unpaused`. `Tests/StudentPrograms/README.md` says where its
/// files are.
package struct StudentProgram: Sendable, Hashable, CustomTestStringConvertible {
  private static let referenceName: String = "reference"

  /// The week that it solves.
  package let week: String
  private let design: String
  let mistake: String

  /// The program at `WEEK/DESIGN/MISTAKE`.
  package init(_ path: String) {
    let parts = path.split(separator: "/").map(String.init)
    precondition(parts.count == 3, "\(path) is not WEEK/DESIGN/MISTAKE")
    week = parts[0]
    design = parts[1]
    mistake = parts[2]
  }

  /// A ring that is too slow for the time limit of a handler.
  package static let slowRing = StudentProgram("week2/jobs/slow-ring")
  /// A handler that never returns.
  package static let endlessLoop = StudentProgram("week1/python/endless-apply-loop")
  /// Correct code with a module outside its package.
  package static let misplacedModule = StudentProgram("week1/python/module-beside-package")

  /// All programs that tests use.
  package static let all: [StudentProgram] =
    StudentCase.all.map(\.program) + [slowRing, endlessLoop, misplacedModule]

  /// The name in a test's output.
  package var testDescription: String { "\(week)/\(design)/\(mistake)" }

  /// Whether the mistake is in the reference solution.
  package var changesReference: Bool { design == Self.referenceName }

  /// The suite of its week, in its language.
  package func suite() throws -> Curriculum.Suite {
    let suite = try #require(Suites.all.first { $0.week == week })
    return suite.languages.first { $0.id == design }.map(suite.written) ?? suite
  }

  /// The folder of the solution without the mistake.
  package func solution() throws -> URL {
    if changesReference { return try suite().solutionFolder(in: LabProcess.repository) }
    return try firstExisting(["Designs/\(week)/\(design)", "StudentPrograms/\(week)/\(design)"])
  }

  /// The patch with the mistake.
  package func patch() throws -> URL {
    let mutants = changesReference ? "Mutants/\(week)" : "Designs/\(week)/\(design)/Mutants"
    return try firstExisting(["StudentPrograms/\(week)/\(design)", mutants].map { "\($0)/\(mistake).patch" })
  }

  /// The files that the mistake changes or adds, by their path in the week's folder.
  package func changedFiles() throws -> [String: Data] {
    let folder = try solution()
    let correct: [String: Data] = try SourceFiles.all(in: folder).reduce(into: [:]) {
      $0[$1] = try Data(contentsOf: folder.appendingPathComponent($1))
    }
    var patched = correct
    try UnifiedPatch(file: patch()).apply(to: &patched)
    return patched.filter { correct[$0.key] != $0.value }
  }

  private func firstExisting(_ paths: [String]) throws -> URL {
    let urls = paths.map { LabProcess.repository.appendingPathComponent("Tests/\($0)") }
    return try #require(urls.first { FileManager.default.fileExists(atPath: $0.path) }, "\(paths)")
  }
}
