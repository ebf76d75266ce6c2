import Builds
import Curriculum
import Runner
import Synchronization
import Verification

/// What the repository keeps of the mutants' runs: the handouts' diagrams, and the rows of `requirements.tsv`.
final class MutantRecords: Sendable {
  private let suite: Suite
  private let isWriting: Bool
  private let table: Mutex<RequirementWitnesses>

  /// Reads the table. With `isWriting`, its outdated rows are replaced instead of reported.
  init(of suite: Suite, isWriting: Bool) throws {
    self.suite = suite
    self.isWriting = isWriting
    table = Mutex(try RequirementWitnesses(of: suite, in: SolutionCourse.repository()))
  }

  /// Repeats a mutant's recorded runs, and describes those that no longer break the same requirement.
  func problems(with mutant: CourseProgram, catches: [Verifier.Catch], runner: SuiteRunner) throws -> [String]
  {
    let witnesses = table.withLock { $0.witnesses.values.filter { $0.mutant == mutant.name } }
    let outdated = witnesses.filter { !$0.holds(with: runner) }.map(\.requirement).sorted()
    var problems: [String] = []
    if isWriting {
      try replace(outdated, with: catches.compactMap { $0.result.witness(mutant, base: $0.base) })
    } else {
      problems = outdated.map {
        "the run in requirements.tsv no longer breaks \($0). Run this command again with --write"
      }
    }
    if let patch = mutant.patch, mutant.design.isReference, try !Verifier().keepsPicture(patch, suite, runner)
    {
      problems.append(
        "the diagram of \(mutant.name) is out of date. Update it with: labdev diagrams \(suite.week) --write")
    }
    return problems
  }

  private func replace(_ outdated: [String], with found: [RequirementWitnesses.Witness]) throws {
    try table.withLock { table in
      for requirement in outdated { table.witnesses[requirement] = nil }
      table.witnesses.merge(found.map { ($0.requirement, $0) }) { old, _ in old }
      try table.write()
    }
  }
}
