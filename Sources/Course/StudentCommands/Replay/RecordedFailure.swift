import Curriculum
import LabKit
import Platform
import ProgressDatabase
import Runner
import Shrinking
import TerminalOutput

/// A failure from the records, with what it takes to run it again.
package struct RecordedFailure {
  package let number: Int64
  package let suite: Suite
  package let scenario: Scenario
  package let seed: UInt64
  package let outcome: Outcome
  /// What the run said when it was recorded.
  package let message: Text
  /// The ids of the requirement that was broken; an older record may fit several.
  private let requirements: [String]
  /// Whether shrinking ran out of tries.
  let isShrinkingUnfinished: Bool
  /// Whether the original run is asked for.
  let isWhole: Bool
  /// Of the code that failed.
  let sourceDigest: String
  package var alterations: Alterations
  /// Whether it is the smaller run that is meant.
  package var isShrunk: Bool { alterations != .none && alterations.script == nil }

  /// - Parameter isWhole: whether the run as it was found is meant, and not the smaller one.
  package init(_ record: FailureRecord, in week: Suite, isWhole: Bool) throws {
    let scenarios = week.stages.flatMap(\.scenarios) + week.stages.compactMap(week.replayScenario)
    guard let found = scenarios.first(where: { $0.id == record.scenario }) else {
      throw UsageError("\(record.scenario) is no longer part of \(record.week)")
    }
    // A counterexample of `lab explore` has no longer run.
    let hasWholeRun = week.stages.flatMap(\.scenarios).contains { $0.id == found.id }
    let shrunk = isWhole && hasWholeRun ? nil : try record.shrunk.map { try ShrunkRecord(text: $0) }
    number = record.id ?? 0
    self.isWhole = isWhole
    suite = week
    scenario = found
    seed = record.seed
    sourceDigest = record.sourceDigest
    outcome = Outcome(rawValue: record.outcome) ?? .failed
    message = shrunk?.verdict ?? record.message
    requirements = week.requirements.cited(by: record.requirementID).map(\.id)
    alterations = shrunk?.alterations ?? .none
    isShrinkingUnfinished = shrunk?.isUnfinished == true
  }

  package var nodeCount: Int {
    SuiteRunner.configuration(scenario, seed: seed, alterations: alterations).nodes
  }

  /// Runs it again, with these alterations.
  func replay(with alterations: Alterations, on runner: SuiteRunner) -> SuiteRunner.SeedResult {
    runner.replay(
      scenario, seed: seed, recorded: outcome, wasStorm: requirements == [MessageStorm.requirement.id],
      alterations: alterations)
  }

  /// Whether a run ends in the same way.
  func isRepeated(by result: SuiteRunner.SeedResult) -> Bool {
    result.outcome == outcome
      && (outcome != .failed || requirements.contains(result.violation?.requirement.id ?? ""))
  }

  /// What has become of it, in a line or two.
  ///
  /// - Parameter result: what the run came to now.
  package func verdict(_ result: SuiteRunner.SeedResult) -> Text {
    let name: Text = "failure \(number), \(scenario.id)" + (isShrunk ? ", shrunk" : "") + ": "
    if result.outcome == .passed, alterations.script != nil {
      return name + Screen.paint("passes now", .green)
        + "\nChanged code may need other steps to fail, so run lab explore again."
    }
    if result.outcome == .passed {
      return name + Screen.paint("passes now", .green) + (scenario.isScattered ? Self.aboutScattering : "")
    }
    if isRepeated(by: result) {
      return name + Screen.paint(outcome == .notExercised ? "still not exercised" : "still fails", .red)
    }
    return name + Screen.paint("fails differently", .yellow) + "\nbefore: "
      + Text(verbatim: Screen.harmlessLine(message.localized, columns: 300))
  }

  private static var aboutScattering: Text {
    """
    , \(SuiteRunner.triesOfScattered) times\nIts nodes run in separate processes, where sets have a \
    different order each time, so no two runs are the same.
    """
  }
}
