import LabKit
import Runner

/// Passive proofs of a scenario's situation. Call them after creating the clients, which set the first observer.
extension Trial {
  /// Reaches the situation at the first record that satisfies a condition.
  func reachSituation(seeingMessages: Bool = false, when condition: @escaping (TraceRecord) -> Bool) {
    let previous = observe
    observesOnlyNews = !seeingMessages && (previous == nil || observesOnlyNews)
    observe = { [unowned self] time, record in
      try previous?(time, record)
      if !hasReachedSituation, condition(record) { reachSituation() }
    }
  }

  func reachSituationAtCrashInHandler() {
    reachSituation { if case .crashed(_, isCutShort: true) = $0 { true } else { false } }
  }

  func reachSituation(atSagaEffect kind: SagaEffect.Kind) {
    reachSituation { record in
      guard case .output(_, let body) = record else { return false }
      return (try? SagaEffect(wireBytes: body))?.kind == kind
    }
  }

  /// Reaches the situation when a node restarts while its messages are in flight. The other nodes must talk only to it,
  /// and the network must neither lose nor duplicate messages.
  func reachSituation(atRestartWithMessagesFrom sender: Int) {
    var inFlight = 0
    reachSituation(seeingMessages: true) { record in
      if case .sent(let receiver, _, _) = record, receiver != sender { inFlight += 1 }
      if case .delivered(let receiver, sender, _, _) = record, receiver != sender { inFlight -= 1 }
      if case .started(sender, _) = record { return inFlight > 0 }
      return false
    }
  }

  /// How many messages of the same kind as a provided node's reply have been sent.
  func sentCount(like reply: ServiceMessage) -> Int { messagesSent[reply.kind] ?? 0 }
}
