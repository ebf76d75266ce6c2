import Checkers
import CourseFolder
import Curriculum
import Foundation
import Platform
import Runner
import TerminalOutput
import Verification

/// For each requirement, a run of a mutant that breaks it, which proves that its check works: a week's `requirements.tsv`.
package struct RequirementWitnesses: Sendable {
  struct Witness: Sendable {
    let requirement: String
    let mutant: String
    let scenario: Scenario
    let seed: UInt64

    /// Whether the run still breaks the requirement.
    func holds(with runner: SuiteRunner) -> Bool {
      runner.replay(scenario, seed: seed, recorded: .failed).violation?.requirement.id == requirement
        || scenario.pool != nil && runner.seeded(seed).run(scenario).requirement?.id == requirement
    }
  }

  /// By requirement.
  var witnesses: [String: Witness] = [:]
  private let file: URL

  /// Reads the table. A row whose requirement, mutant or scenario no longer exists proves nothing, and is dropped.
  package init(of suite: Suite, in repository: URL) throws {
    let designs = Design.all(of: suite, in: repository)
    let mutants = Set(designs.flatMap(\.mutants).map(\.name))
    file = designs[0].mutantFolder.appendingPathComponent("requirements.tsv")
    for row in try TableRow.all(in: file, columns: ["requirement", "mutant", "scenario", "seed"]) {
      let (id, mutant) = (row.cells[0], row.cells[1])
      guard let seed = UInt64(row.cells[3].trimmingPrefix("0x"), radix: 16) else {
        throw LabError("\(row.location): \(row.cells[3]) is not a hexadecimal seed")
      }
      guard suite.requirements.contains(where: { $0.id == id }), mutants.contains(mutant),
        let scenario = suite.stages.flatMap(\.scenarios).first(where: { $0.id == row.cells[2] })
      else { continue }
      witnesses[id] = Witness(requirement: id, mutant: mutant, scenario: scenario, seed: seed)
    }
  }

  func write() throws {
    let rows = witnesses.values.map {
      "\($0.requirement)\t\($0.mutant)\t\($0.scenario.id)\t\(Screen.seed($0.seed))\n"
    }
    try Data(rows.sorted().joined().utf8).write(to: file, options: .atomic)
  }
}
