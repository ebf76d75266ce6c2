import CourseFolder
import Curriculum
import Foundation
import Languages

/// The patches that lead from a unit's starter through its steps, in one programming language.
package struct StepPatches {
  private let suite: Suite
  private let repository: URL

  /// Finds them in the course's repository, or in an author's exercise.
  package init(of suite: Suite, in repository: URL) {
    self.suite = suite
    self.repository = repository
  }

  /// The folder of a stage's patches.
  package func folder(of stage: String) -> URL {
    folder(inWeek: "Steps", inExercise: "steps").appendingPathComponent(stage)
  }

  /// The folder of the mutants of a stage's steps.
  package func mutantFolder(of stage: String) -> URL {
    folder(inWeek: "StepMutants", inExercise: "step-mutants").appendingPathComponent(stage)
  }

  /// A stage's patches, in order.
  package func patches(of stage: String) -> [URL] { Self.patches(in: folder(of: stage)) }

  /// The mutants of one step. Each applies to the code after that step.
  package func mutants(ofStep number: Int, in stage: String) -> [URL] {
    Self.patches(in: mutantFolder(of: stage)).filter { Self.stepNumber(of: $0) == number }
  }

  /// The number that a patch's name begins with.
  package static func stepNumber(of patch: URL) -> Int? {
    Int(patch.lastPathComponent.prefix(while: \.isNumber))
  }

  /// The starter's sources with all patches of these stages.
  package func sources(solving stages: some Sequence<String>) throws -> [String: Data] {
    var sources = try GradedPackage.starter(of: suite)
    for patch in stages.flatMap(patches) { try UnifiedPatch(file: patch).apply(to: &sources) }
    return sources
  }

  private func folder(inWeek weekName: String, inExercise exerciseName: String) -> URL {
    suite.exercise?.folder(exerciseName, in: suite.language, repository: repository)
      ?? repository.appendingPathComponent("Solutions/\(weekName)/\(suite.language.id)")
  }

  private static func patches(in folder: URL) -> [URL] {
    let names = (try? SourceFiles.all(in: folder)) ?? []
    return names.filter { $0.hasSuffix(".patch") }.map { folder.appendingPathComponent($0) }.sorted {
      (stepNumber(of: $0) ?? .max, $0.path) < (stepNumber(of: $1) ?? .max, $1.path)
    }
  }
}
