import Checkers
import Curriculum
import Foundation
import Verification

/// What no mutant tests: requirements, and the handouts' mistakes in each design. It needs no run.
package struct GapReport {
  private let total: Int
  private let unbroken: [Requirement]
  private let mistakes: [(design: String, planted: PlantedMistakes)]

  /// Reads the mutants and their tables.
  package init(_ suite: Suite, in repository: URL) throws {
    let witnesses = try RequirementWitnesses(of: suite, in: repository).witnesses
    // A requirement without a stage is the engine's, which has tests of its own.
    let stated = suite.requirements.filter { $0.stage != nil }
    total = stated.count
    unbroken = stated.filter { witnesses[$0.id] == nil }
    let designs = suite.kind == .introduction ? [] : Design.all(of: suite, in: repository)
    mistakes = try designs.map { ($0.name, try PlantedMistakes(in: $0, of: suite)) }
  }

  /// Whether a requirement or a mistake lacks a mutant.
  package var hasGaps: Bool { !unbroken.isEmpty || mistakes.contains { !$0.planted.missing.isEmpty } }

  /// The counts, each followed by what is missing.
  package var lines: [String] {
    ["Requirements that a mutant breaks: \(total - unbroken.count) of \(total)"]
      + unbroken.map { "  ✘ \($0.stage ?? "")  \($0.id)" }.sorted()
      + mistakes.flatMap { design, planted in
        [
          "The handouts' mistakes in the design \(design): \(planted.mutants.count) planted, \(planted.inapplicable.count) not applicable"
        ]
          + (planted.missing.isEmpty ? [] : ["  ✘ not planted: " + planted.missing.joined(separator: " ")])
      }
  }
}
