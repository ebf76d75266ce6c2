import Builds
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import Runner

/// The mistakes in an exercise's files that can be found before any scenario runs.
extension Verifier {
  /// Throws a `UsageError` that names each such mistake with its file.
  package func requireUsableFiles(ofExercise suite: Suite, in languages: [any ProgrammingLanguage]) throws {
    guard let exercise = suite.exercise else { return }
    let repository = try SolutionCourse.repository()
    var problems: [String] = []
    func attempt(_ check: () throws -> Void) {
      do { try check() } catch { problems.append(Text(describing: error).english) }
    }
    attempt { _ = try StageStep.rows(in: suite.starterFolder()) }
    for suite in languages.map(suite.written) {
      let solution = suite.solutionFolder(in: repository)
      guard FileManager.default.fileExists(atPath: solution.path) else {
        throw UsageError("there is no solution in \(solution.path.pathFromCurrentFolder)")
      }
      let shortcuts = Design.patches(in: Design.folder("Shortcuts", of: suite, in: repository)).map {
        CourseProgram(design: .reference(of: suite, in: repository), patch: $0)
      }
      let mutants = Design.all(of: suite, in: repository).flatMap(\.mutants)
      for program in try mutants + shortcuts + allVariants(of: suite) {
        attempt { try requireUsable(program, of: suite) }
      }
      if problems.isEmpty { attempt { _ = try Shortcut.all(of: suite, in: repository) } }
    }
    guard !problems.isEmpty else { return }
    let lines =
      ["\(exercise.name) has \(problems.count == 1 ? "a mistake" : "mistakes") in its files:"] + problems
    throw UsageError(
      Text(verbatim: lines.joined(separator: "\n  ").replacing(exercise.url.path, with: exercise.shownPath)))
  }

  /// Throws a `UsageError` if the checks name a program that the starter's entry point lacks.
  func requirePrograms(of outline: ExerciseOutline, in suite: Suite) throws {
    let names = try WeekBuild(suite, in: SolutionCourse.make(suite), .release).runner(seed: 0).programNames()
    // A solution that does not start is reported when it runs.
    guard !names.isEmpty, let missing = outline.programs.first(where: { !names.contains($0.name) }) else {
      return
    }
    let entryPoint = "starter/\(suite.language.id)/" + suite.language.layout.entryPoint(of: suite)
    throw UsageError(
      Text(
        verbatim: "\(missing.location): \(entryPoint) has no program \"\(missing.name)\". It has: "
          + "\(names.joined(separator: ", ")). In Python, PROGRAMS must be one literal dict with all programs."
      ))
  }

  private func requireUsable(_ program: CourseProgram, of suite: Suite) throws {
    guard let file = program.patch else { return }
    let patch = try UnifiedPatch(file: file)
    var sources = try SolutionCourse.sources(
      of: suite, design: program.design.isReference ? nil : program.design.folder)
    try patch.apply(to: &sources)
    _ = try ordered(Verifier().scenarios(for: file, suite), for: file)
  }
}

extension ExerciseFolder {
  /// Its path, as a message shows it.
  var shownPath: String { url.path.pathFromCurrentFolder }
}
