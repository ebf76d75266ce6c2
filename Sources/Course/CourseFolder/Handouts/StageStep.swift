import Curriculum
import Foundation
import Languages
import Platform
import Runner

/// One small task on the way through a stage. It earns no points.
package struct StageStep: Sendable {
  /// What shows that a step is done.
  package enum Check: Sendable {
    /// A test in the student's folder, by the name that its test runner selects it with.
    case visibleTest(String)
    /// Scenarios with their scripted seeds alone.
    case scripted([Scenario])
    /// Scenarios with all their seeds.
    case all([Scenario])
  }

  /// The table of checks in a week's folder.
  static let tableFile: String = "steps.tsv"

  /// The rows of that table in `folder`. Each begins with its stage's id.
  package static func rows(in folder: URL) throws -> [TableRow] {
    try TableRow.all(in: folder.appendingPathComponent(tableFile), columns: ["stage", "kind", "names"])
  }

  /// Counted from 1 in its stage.
  package let number: Int
  /// The heading in the handout, without the number.
  package let title: String
  /// The instructions, as Markdown.
  package let text: String
  /// It fails before the step, and passes after it.
  package let check: Check
  /// The ids of the earlier stages whose code is being rewritten, and that may therefore fail until this step is done.
  package var rewrittenStages: Set<String> = []

  /// The title without Markdown.
  package var plainTitle: String { title.replacing("`", with: "") }
}

extension StageStep {
  /// The only step of a stage that has none of its own.
  package init(whole stage: Stage) {
    self.init(number: 1, title: stage.id, text: "", check: .all(stage.scenarios))
  }
}

extension StageStep.Check {
  /// The scenarios as the check runs them; none for a visible test.
  package var scenarios: [Scenario] {
    switch self {
    case .visibleTest: []
    case .scripted(let scenarios): scenarios.map(\.scripted)
    case .all(let scenarios): scenarios
    }
  }

  /// Whether it runs its scenarios as `lab test` does.
  package var hasAllKindsOfSeeds: Bool { if case .all = self { true } else { false } }

  /// Whether it runs a scenario with seeds of this kind. A failure without a seed concerns all kinds.
  package func includes(_ scenario: String, seed: UInt64?) -> Bool {
    if case .scripted = self, seed.map(Scenario.isScripted) != true { return false }
    return scenarios.contains { $0.id == scenario }
  }

  /// In a row's names, it precedes the id of a stage whose code the step rewrites.
  private static let rewritePrefix: String = "rewrites:"

  /// Reads a stage's checks in order, each with the stages that its step rewrites.
  static func read(of stage: Stage, in suite: Suite, folder: URL) throws -> [(
    check: Self, rewrites: Set<String>
  )] {
    try StageStep.rows(in: folder).filter { $0.cells[0] == stage.id }.map { row in
      let words = row.cells[2].split(separator: " ").map(String.init)
      let names = words.filter { !$0.hasPrefix(rewritePrefix) }
      let rewrites = Set(
        words.filter { $0.hasPrefix(rewritePrefix) }.map { String($0.dropFirst(rewritePrefix.count)) })
      let prefix = (suite.language.base ?? suite.language).id + ":"
      switch (row.cells[1], names.first { $0.hasPrefix(prefix) }) {
      case ("test", let name?): return (.visibleTest(String(name.dropFirst(prefix.count))), rewrites)
      case ("scripted", _): return (.scripted(try suite.selection(names).flatMap(\.scenarios)), rewrites)
      case ("all", _): return (.all(try suite.selection(names).flatMap(\.scenarios)), rewrites)
      default: throw LabError(translatable: "\(row.location): this is not a check for \(suite.language.name)")
      }
    }
  }
}
