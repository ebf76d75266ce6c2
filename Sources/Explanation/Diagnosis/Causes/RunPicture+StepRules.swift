import Checkers
import Runner

extension RunPicture {
  /// Marks the first step that breaks one of the week's step rules, and that concerns the failure.
  mutating func markBrokenStep(in trace: [UInt8]) throws {
    guard facts.kind != nil || facts.endsInHandler else { return }
    // Nothing is known of what a handler that never returned would have done.
    let end = lastRelevantEvent + (facts.endsInHandler ? 0 : 1)
    let run = try RunSteps(
      trace: trace, recordCount: facts.recordCount, program: facts.program, nodeCount: facts.nodeCount,
      requestBodies: facts.requestBodies
    )
    let broken = facts.descriptions.brokenSteps(in: run).filter { step in
      (0..<max(0, end)).contains(step.event - eventsLeftOut)
        && step.concerns(requirement: facts.requirementId, kind: facts.kind, subjects: facts.subjects ?? [])
    }
    guard let first = broken.min(by: { $0.event < $1.event }) else { return }
    let event = events[first.event - eventsLeftOut]
    violation.wrongStep = event.id
    violation.brokenStep = first
    violation.findings = [
      Text(verbatim: "@\(event.number) ◀ ")
        + "n\(event.node) breaks a rule at \(event.milliseconds) ms: \(first.seen) \(first.rule)"
    ]
  }
}
