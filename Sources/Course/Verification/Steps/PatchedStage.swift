import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Submissions

/// A stage's steps, with the student's sources before and after each of them.
package struct PatchedStage {
  let suite: Suite
  let id: String
  /// The stages that it builds on.
  let prerequisites: [Stage]
  /// Its steps, in order.
  package let steps: [StageStep]
  /// The sources by the number of steps that are done. All earlier stages are solved in them.
  package let versions: [[String: Data]]
  private let repository: URL
  private let patches: [URL]

  /// Applies the patches. Throws a `UsageError` if there is not exactly one per step, or if one does not fit.
  package init(_ stage: Stage, of suite: Suite, in repository: URL) throws {
    self.suite = suite
    self.repository = repository
    id = stage.id
    prerequisites = suite.withPrerequisites(stage).dropLast()
    steps = try Handout(suite, .english).steps(stage)
    let all = StepPatches(of: suite, in: repository)
    patches = all.patches(of: id)
    guard patches.map(StepPatches.stepNumber) == steps.map(\.number) else {
      let found = patches.isEmpty ? "none" : patches.map(\.lastPathComponent).joined(separator: ", ")
      throw UsageError(
        Text(
          verbatim: """
            \(id) needs one patch for each step, numbered up to \(steps.count) as in 01-name.patch, in \
            \(all.folder(of: id).path.pathFromCurrentFolder). It has: \(found). See: lab read \
            \(suite.exercise == nil ? "contributing" : "exercises")
            """))
    }
    var sources = try Self.reportingMisfits {
      try all.sources(solving: suite.stages.map(\.id).prefix { $0 != stage.id })
    }
    var versions = [sources]
    for patch in patches {
      try Self.reportingMisfits { try UnifiedPatch(file: patch).apply(to: &sources) }
      versions.append(sources)
    }
    self.versions = versions
  }

  /// What `--only` calls a step, such as "XA/02-restart".
  func patchName(of step: StageStep) -> String {
    id + "/" + patches[step.number - 1].deletingPathExtension().lastPathComponent
  }

  /// The sources after a step with each of its mutants in this language, by the mutant's file name.
  package func mutants(of step: StageStep) throws -> [(name: String, sources: [String: Data])] {
    try StepPatches(of: suite, in: repository).mutants(ofStep: step.number, in: id).map { patch in
      var sources = versions[step.number]
      try Self.reportingMisfits { try UnifiedPatch(file: patch).apply(to: &sources) }
      return (patch.lastPathComponent, sources)
    }
  }

  /// Whether a step has a mutant in any programming language.
  package func hasMutant(_ step: StageStep) -> Bool {
    suite.languages.map(suite.written).contains {
      !StepPatches(of: $0, in: repository).mutants(ofStep: step.number, in: id).isEmpty
    }
  }

  /// Where a mutant in this language belongs.
  var mutantFolder: URL { StepPatches(of: suite, in: repository).mutantFolder(of: id) }

  /// A patch that does not fit is its author's mistake, and not an error in `lab`.
  private static func reportingMisfits<Value>(_ apply: () throws -> Value) throws(UsageError) -> Value {
    do { return try apply() } catch { throw UsageError(Text(describing: error)) }
  }
}
