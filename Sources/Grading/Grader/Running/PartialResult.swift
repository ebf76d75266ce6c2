import Curriculum
import Foundation
import GradebookDatabase
import Intake
import Localization
import Runner
import SharedRecords

/// Turns grading that was stopped into a result, for a platform that must have one before its time runs out.
enum PartialResult {
  /// Finishes the attempt at a submission, unless it has a result. The scenarios that did not run get no points.
  static func record(at digest: String, terms: GradingTerms, in gradebook: Gradebook) throws {
    let failed = try terms.result(at: digest, in: gradebook)?.scores ?? []
    var start = try gradebook.begin(terms.attempt(at: digest))
    // The stopped grader ends a moment after the process that started it.
    while case .running = start {
      Thread.sleep(forTimeInterval: 0.1)
      start = try gradebook.begin(terms.attempt(at: digest))
    }
    guard case .begun(let attempt) = start else { return }
    for stage in terms.stages {
      for scenario in stage.scenarios where !attempt.takenOver.contains(where: { $0.scenario == scenario.id })
      {
        let score = failed.first { $0.scenario == scenario.id && $0.outcome != Outcome.labError.rawValue }
        try gradebook.record(
          score ?? ScenarioRecord(ScenarioResult(scenario: scenario, outcome: .skipped), in: stage),
          attempt: attempt)
      }
    }
    let message: Text =
      "The autograder ran out of time or memory, so skipped scenarios have no points yet. Check that lab test passes, and tell your instructor."
    try gradebook.finish(attempt, AttemptEnd(outcome: Outcome.skipped.rawValue, message: message))
  }
}
