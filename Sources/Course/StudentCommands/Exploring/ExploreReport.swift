import CourseFolder
import Foundation
import ModelChecker
import Runner
import TerminalOutput
import TestReports

/// The results of one `lab explore`. test-json.md in the manual describes its JSON.
package struct ExploreReport {
  let week: String
  let stage: String
  var results: [PlanResult] = []
  /// The counterexample's number for `lab replay`.
  var failure: Int64?

  /// The most important of the plans' outcomes.
  package var outcome: PlanResult.Outcome {
    PlanResult.Outcome.allCases.first(where: results.map(\.outcome).contains) ?? .notExercised
  }

  /// The document of `--json`.
  package func json() throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return String(decoding: try encoder.encode(self), as: UTF8.self) + "\n"
  }
}

extension ExploreReport: Encodable {
  private enum Key: String, CodingKey {
    case schema, labVersion, week, stage, outcome, failure, plans
    case name, members, bounds, states, depth, handlerCalls, wallSeconds, reason, steps, violation, details
  }

  /// Writes missing values as null, so that a document always has the same keys.
  package func encode(to encoder: any Encoder) throws {
    var top = encoder.container(keyedBy: Key.self)
    try top.encode(1, forKey: .schema)
    try top.encode(CourseVersion.lab, forKey: .labVersion)
    try top.encode(week, forKey: .week)
    try top.encode(stage, forKey: .stage)
    try top.encode(outcome, forKey: .outcome)
    try top.encode(failure, forKey: .failure)
    var plans = top.nestedUnkeyedContainer(forKey: .plans)
    for result in results {
      var plan = plans.nestedContainer(keyedBy: Key.self)
      let bounds = SearchBound.allCases.map { ($0.rawValue, result.plan.search.bounds[$0] ?? 0) }
      try plan.encode(result.plan.name, forKey: .name)
      try plan.encode(result.plan.members, forKey: .members)
      try plan.encode(Dictionary(uniqueKeysWithValues: bounds), forKey: .bounds)
      try plan.encode(result.outcome, forKey: .outcome)
      try plan.encode(result.states, forKey: .states)
      try plan.encode(result.depth, forKey: .depth)
      try plan.encode(result.handlerCalls, forKey: .handlerCalls)
      try plan.encode(Double(result.milliseconds) / 1_000, forKey: .wallSeconds)
      try plan.encode(result.reason.map(Screen.harmless), forKey: .reason)
      try plan.encode(result.counterexample?.steps, forKey: .steps)
      try plan.encode(result.counterexample?.run.message.map(Screen.harmless), forKey: .violation)
      try plan.encode(result.counterexample?.run.violation.map(ViolationDetails.init), forKey: .details)
    }
  }
}
