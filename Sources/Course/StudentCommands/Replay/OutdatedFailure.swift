import Builds
import Runner
import TerminalOutput
import TestReports

/// A failure that earlier checks found, and whose run today's checks do not repeat.
package struct OutdatedFailure {
  private let failure: RecordedFailure

  /// Wraps a failure for which `Replay` had no result.
  package init(_ failure: RecordedFailure) { self.failure = failure }

  /// Says so, and runs the failure's scenario with all seeds. A pass of the very code that failed is undecided.
  package func search(with test: TestRun) throws -> Outcome {
    let id = failure.scenario.id
    Screen.say(
      """
      failure \(failure.number), \(id): the checks have changed since it was recorded, and its run no longer \
      fails in that way. That does not show that the bug is fixed.
      """)
    guard failure.alterations.script == nil else {
      Screen.say("To search for it again, run lab explore.")
      return .undecided
    }
    Screen.say("Searching \(id) again.")
    var test = test
    test.names = [id]
    let outcome = try test.perform(on: TestScreen()).outcome
    let isSameCode = try WeekBuild(failure.suite, in: test.course).sourceDigest() == failure.sourceDigest
    guard outcome == .passed, isSameCode else { return outcome }
    Screen.say(
      """
      These seeds pass, but this is the code that had failure \(failure.number). To search for longer: \
      lab test \(id) --for 5m
      """)
    return .undecided
  }
}
