import LabKit
import Runner

/// Passive proofs of a scenario's situation.
extension Trial {
  func reachSituationAtCrashInHandler() {
    reachSituation { if case .crashed(isCutShort: true) = $0.kind { true } else { false } }
  }

  func reachSituation(atSagaEffect kind: SagaEffect.Kind) {
    reachSituation { event in
      guard case .output(let body) = event.kind else { return false }
      return (try? SagaEffect(wireBytes: body))?.kind == kind
    }
  }

  /// Reaches the situation when a node restarts while its messages are in flight. The network must neither lose nor
  /// duplicate messages.
  func reachSituation(atRestartWithMessagesFrom sender: Int) {
    var inFlight = 0
    reachSituation(seeing: .everything) { event in
      switch event.kind {
      case .sent(let message, _) where message.from == sender && message.to != sender: inFlight += 1
      case .received(let message) where message.from == sender && message.to != sender: inFlight -= 1
      case .started where event.node == sender: return inFlight > 0
      default: break
      }
      return false
    }
  }

  /// How many messages of the same kind as a provided node's reply have been sent.
  func sentCount(like reply: ServiceMessage) -> Int { messagesSent[reply.kind] ?? 0 }
}
