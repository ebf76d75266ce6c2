import Builds
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import TerminalOutput

/// The warnings about an exercise that follow from its files alone.
struct ExerciseWeaknesses {
  private let suite: Suite
  private let exercise: ExerciseFolder
  private let repository: URL

  init(of suite: Suite, _ exercise: ExerciseFolder) throws {
    self.suite = suite
    self.exercise = exercise
    repository = try SolutionCourse.repository()
  }

  func warnings(_ outline: ExerciseOutline) throws -> [String] {
    let unused = outline.unusedPrograms.map {
      "\($0.location): no scenario runs \"\($0.name)\". To run programs together, use exercise.roles(...)."
    }
    return try unused + stagesWithoutShortcut() + staleHints()
      + brokenLinks() + ignoredFiles()
  }

  private func brokenLinks() throws -> [String] {
    try exercise.brokenImageLinks().map { page, image in
      "\(exercise.shownPath)/\(page) shows the image \(image), which students will not get. "
        + "Put it into the exercise's folder, at the path that the link has."
    }
  }

  private func ignoredFiles() throws -> [String] {
    let paths = try exercise.ignoredPaths()
    guard !paths.isEmpty else { return [] }
    let heading =
      "lab ignores these files in \(exercise.shownPath). If that is right, begin their names with _"
    return [([heading] + paths.map(Screen.harmless)).joined(separator: "\n  ")]
  }

  private func stagesWithoutShortcut() throws -> [String] {
    let limits = try suite.languages.flatMap { try Shortcut.all(of: suite.written(in: $0), in: repository) }
      .flatMap(\.limits).filter { $0.bound == .atMost }
    return suite.stages.compactMap { stage in
      let points = limits.filter { $0.stage.id == stage.id }.map(\.points)
      guard let most = points.max() else {
        return "\(stage.id) has no shortcut, so a program that skips its subject may get all its points."
      }
      return 2 * most > stage.maxPoints ? "a shortcut may keep more than half of \(stage.id)'s points." : nil
    }
  }

  private func staleHints() throws -> [String] {
    let folder = exercise.url.appendingPathComponent("Hints")
    let inherited = try ExerciseTemplate.hints(unsuitedTo: suite, in: repository)
    return try ((try? SourceFiles.all(in: folder)) ?? []).filter { $0.hasSuffix(".md") }.compactMap { name in
      let path = "\(exercise.shownPath)/Hints/\(name)"
      let stage = String(name.prefix { $0 != "." }).replacing(/-steps$/, with: "")
      guard suite.stages.contains(where: { $0.id == stage }) else {
        return "\(path) is handed out, but there is no stage \(stage). Rename or delete it."
      }
      let lines = try FileText.withUnixLineEnds(of: folder.appendingPathComponent(name))
        .components(separatedBy: "\n")
      return lines.firstIndex(where: inherited.contains).map {
        "\(path):\($0 + 1): this is still the template's hint on unique ids. Rewrite or delete it."
      }
    }
  }
}
