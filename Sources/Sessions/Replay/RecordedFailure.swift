import Records
import Reports
import Runner

/// A failure from the records, with what it takes to run it again.
package struct RecordedFailure {
  package let number: Int64
  package let suite: Suite
  package let scenario: Scenario
  package let seed: UInt64
  package let outcome: Outcome
  /// What the run said when it was recorded.
  package let message: String
  package let alterations: Alterations
  /// Whether it is the smaller run that is meant.
  package let isShrunk: Bool

  /// - Parameter isWhole: whether the run as it was found is meant, and not the smaller one.
  package init(_ record: FailureRecord, in week: Suite, isWhole: Bool) throws {
    guard let found = week.stages.flatMap(\.scenarios).first(where: { $0.id == record.scenario }) else {
      throw UsageError("\(record.scenario) is no longer part of \(record.week)")
    }
    let shrunk = isWhole ? nil : try record.shrunk.map { try ShrunkRecord(text: $0) }
    number = record.id ?? 0
    suite = week
    scenario = found
    seed = record.seed
    outcome = Outcome(rawValue: record.outcome) ?? .failed
    message = PropertyNames.of(week: week.week).updated(shrunk?.message ?? record.message)
    alterations = shrunk?.alterations ?? .none
    isShrunk = alterations != .none
  }

  package var nodeCount: Int {
    SuiteRunner.configuration(scenario, seed: seed, alterations: alterations).nodes
  }

  /// What has become of it, in a line or two.
  ///
  /// - Parameter result: what the run came to now.
  package func verdict(_ result: SuiteRunner.SeedResult) -> String {
    let name = "failure \(number), \(scenario.id)".localized + (isShrunk ? ", shrunk".localized : "") + ": "
    if result.outcome == .passed {
      return name + Screen.paint("passes now", .green) + (scenario.isScattered ? Self.aboutScattering : "")
    }
    let isSame =
      result.outcome == outcome
      && (outcome != .failed || result.property.map { message.hasPrefix($0 + ":") } == true)
    if isSame {
      return name + Screen.paint(outcome == .notExercised ? "still not exercised" : "still fails", .red)
    }
    return name + Screen.paint("fails differently", .yellow) + "\nbefore: ".localized
      + Screen.harmlessLine(message, columns: 100)
  }

  private static var aboutScattering: String {
    ", \(SuiteRunner.triesOfScattered) times\nIts nodes run in separate processes, where sets "
      + "have a different order each time, so no two runs are the same."
  }
}
