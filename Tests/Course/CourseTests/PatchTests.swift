import Builds
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import TestSupport
import Testing
import Verification
import Weeks

struct PatchTests {
  private let suites = Suites.all.flatMap { $0.languages.map($0.written) }
  private let repository = LabProcess.repository

  private func files(in folder: URL) throws -> [String: Data] {
    try SourceFiles.all(in: folder).reduce(into: [:]) {
      $0[$1] = try Data(contentsOf: folder.appendingPathComponent($1))
    }
  }

  @Test func `Every mutant, variant and shortcut applies, and names stages and scenarios that exist`() throws
  {
    let tests = repository.appendingPathComponent("Tests")
    let otherPatches = ["Explanation/ReportedScreens/", "LabTests/Releases/", "StudentPrograms/"]
    let all = try SourceFiles.all(in: tests).filter {
      $0.hasSuffix(".patch") && !otherPatches.contains(where: $0.hasPrefix)
    }
    var applied = 0
    for suite in suites {
      for design in Design.all(of: suite, in: repository) {
        let sources = try files(in: design.folder)
        var patches = design.mutants.compactMap(\.patch)
        if design.name == Design.referenceName, suite.language.id == ProgrammingLanguages.standard.id {
          patches += try Verifier().patches("Variants", suite)
        }
        if design.name == Design.referenceName {
          patches += try Shortcut.all(of: suite, in: repository).compactMap(\.program.patch)
        }
        for patch in Set(patches) {
          var patched = sources
          try UnifiedPatch(file: patch).apply(to: &patched)
          #expect(patched != sources, "\(patch.path)")
          _ = try Verifier().ordered(Verifier().scenarios(for: patch, suite), for: patch)
          applied += 1
        }
      }
    }
    #expect(applied == all.count)
  }

  @Test func `Every patch of the students' programs applies, and has a test`() throws {
    for program in StudentProgram.all { #expect(try !program.changedFiles().isEmpty, "\(program)") }
    let folder = repository.appendingPathComponent("Tests/StudentPrograms")
    let used = try Set(StudentProgram.all.map { try $0.patch().path })
    let patches = try SourceFiles.all(in: folder).filter { $0.hasSuffix(".patch") }
    #expect(patches.filter { !used.contains(folder.appendingPathComponent($0).path) } == [])
  }

  @Test func `The sample that every commit verifies has a mutant for each stage`() throws {
    let sample = try String(contentsOfFile: repository.path + "/Tests/Harness/sample.txt", encoding: .utf8)
    var exercises = ExerciseCatalog()
    exercises.load(nil, runsChecks: true, beside: Suites.all)
    let units = Suites.all + exercises.suites
    var uncovered = Set(units.flatMap(\.stages).map(\.id))
    for suite in units.flatMap({ $0.languages.map($0.written) }) {
      let line = sample.split(separator: "\n").first {
        $0.hasPrefix("\(suite.week) \(suite.language.id) mutants ")
      }
      let mutants = Design.all(of: suite, in: repository).flatMap(\.mutants)
      for name in (line ?? "").split(separator: " ").dropFirst(3) {
        let patch = try #require(mutants.first { $0.name == name }?.patch, "\(name)")
        let scenario = try UnifiedPatch(file: patch).expectedCatcher ?? ""
        uncovered.remove(String(scenario.prefix { $0 != "." }))
      }
    }
    #expect(uncovered == [])
  }
}
