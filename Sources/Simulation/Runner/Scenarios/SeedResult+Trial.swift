import Checkers
import LabKit

extension SuiteRunner.SeedResult {
  /// The result of a run, with what its trial recorded. The trial is nil if the program did not start.
  package init(_ outcome: Outcome, _ message: Text?, _ violation: Violation?, of trial: Trial?) {
    self.init(outcome: outcome, message: message, violation: violation)
    guard let trial else { return }
    (virtualMilliseconds, calls, digest) = (trial.nowMilliseconds, trial.calls, trial.digest.final)
    (recordsSeen, eventsSeen, eventsSinceFault) = (
      trial.recordsSeen, trial.eventsSeen, trial.eventsSinceFault
    )
    (trace, requestBodies, tally) = (trial.recording ?? [], trial.requestBodies, trial.tally)
    (probeMicroseconds, subjects) = (trial.probeMicroseconds, trial.subjects)
    (isUnconditional, hasReachedSituation) = (trial.isUnconditional, trial.hasReachedSituation)
    restarts = trial.boots.reduce(0) { $0 + max(0, $1 - 1) }
    faultKinds = trial.shrinking.faultKinds
    hasRandomFaults = trial.hasRandomFaults
    advances = trial.shrinking.advances
    extraWork = trial.extraWork
    hasChangedSteps =
      trial.shrinking.lastChangedStep >= 0 || trial.shrinking.hasSkippedFinalWork
      || trial.alterations.leftOutSubjects?.isEmpty == false
    if outcome == .failed {
      expiredWait = trial.expiredWait
      isFoundInTrace = trial.shrinking.isFoundInTrace
    }
    if outcome != .passed { (steps, clientOperations) = (trial.steps, trial.clientOperations) }
  }

  /// Counts the events again, after the trace has gained previewed records that no trial has seen.
  mutating func countEventsOfTrace() {
    var hasSeenFault = false
    var counts = (all: 0, sinceFault: 0)
    var reader = TraceReader()
    // The program may have sent anything, and what was read until then counts.
    try? reader.read(trace) { _, record in
      hasSeenFault = hasSeenFault || record.isFault
      guard record.isEvent else { return }
      counts.all += 1
      if hasSeenFault { counts.sinceFault += 1 }
    }
    eventsSeen = max(eventsSeen, counts.all)
    eventsSinceFault = max(eventsSinceFault, counts.sinceFault)
  }
}
