import Builds
import Checkers
import Curriculum
import Foundation
import Languages
import Runner
import TerminalOutput
import Verification

extension Verifier {
  private static let witnessSeeds: Int = 8

  /// Lists what no mutant tests. With `write`, first searches the selected mutants for runs that close those gaps.
  package func verifyGaps(_ suite: Suite, _ base: UInt64, write: Bool) throws {
    if write { try searchWitnesses(suite, base) }
    let report = try GapReport(suite, in: SolutionCourse.repository())
    Screen.say(verbatim: report.lines.joined(separator: "\n"))
    if report.hasGaps { throw VerificationFailure() }
  }

  /// One bug breaks different requirements in different seeds, so the search continues after a failure.
  private func searchWitnesses(_ suite: Suite, _ base: UInt64) throws {
    var table = try RequirementWitnesses(of: suite, in: SolutionCourse.repository())
    try PatchBench.forEach(mutants(of: suite), of: suite) { mutant, course in
      let runner = try WeekBuild(suite, in: course).runner(seed: base, mode: .verification().sequential)
      return try scenarios(for: mutant.patch, suite).flatMap { scenario in
        (0..<min(scenario.seeds, seeds ?? Self.witnessSeeds)).compactMap { number in
          let seed = scenario.seed(number, base: base)
          return runner.seeded(seed).run(scenario, seeds: 1).witness(mutant, base: seed)
        }
      }
    } tell: { mutant, found in
      table.witnesses.merge(found.map { ($0.requirement, $0) }) { old, _ in old }
      let broken = Set(found.map(\.requirement)).sorted().joined(separator: " ")
      Screen.say(verbatim: "\(mutant.name): \(broken.isEmpty ? "nothing broke" : broken)")
      try table.write()
    }
  }
}

extension ScenarioResult {
  /// A failure as a witness. What all seeds break together is repeated from their base seed.
  func witness(_ mutant: CourseProgram, base: UInt64) -> RequirementWitnesses.Witness? {
    requirement.map {
      .init(requirement: $0.id, mutant: mutant.name, scenario: scenario, seed: failingSeed ?? base)
    }
  }
}
