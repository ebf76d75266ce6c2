import Checkers
import LabKit
import Runner

/// The rules of a broadcast: integrity, agreement, validity and totality.
struct BroadcastRules: Hashable, Sendable {
  struct Delivery: Hashable, Sendable {
    let node: Int
    let what: BroadcastValue
  }

  let faulty: [NodeID]
  /// What the correct origins were asked to broadcast, in order.
  var requested: [BroadcastValue] = []
  var delivered: [Delivery] = []

  /// Checks a delivery, and ignores other events.
  mutating func observe(_ event: TraceEvent) throws {
    guard case .output(let body) = event.kind, ByzantineDescriptions().isShown(output: body),
      case .output(let what) = try Observation<BroadcastValue, BroadcastMessage>(wireBytes: body)
    else { return }
    try check(what, at: event.node)
  }

  /// Requires the correct nodes to have delivered what correct origins have broadcast.
  func requireValidity(among correct: [NodeID]) throws {
    for request in requested {
      guard let node = correct.first(where: { !hasDelivered($0, request.id) }) else { continue }
      throw Violation(
        .validity,
        seen:
          "\(request.id.origin) is correct and broadcast \(request.id), but \(node) has not delivered it after \(ByzantineBounds.deliverySeconds) s.",
        subjects: [Subject(.request, request.id)], at: [node, request.id.origin])
    }
  }

  /// Requires the correct nodes to have delivered what any of them has.
  func requireTotality(among correct: [NodeID]) throws {
    for delivery in delivered {
      let id = delivery.what.id
      guard let node = correct.first(where: { !hasDelivered($0, id) }) else { continue }
      throw Violation(
        .totality,
        seen:
          "n\(delivery.node) delivered \(id), but \(node) has not delivered it after \(ByzantineBounds.deliverySeconds) s.",
        subjects: [Subject(.request, id)], at: [node, NodeID(delivery.node)])
    }
  }

  private func hasDelivered(_ node: NodeID, _ id: BroadcastID) -> Bool {
    delivered.contains { $0.node == node.number && $0.what.id == id }
  }

  private mutating func check(_ what: BroadcastValue, at node: Int) throws {
    let earlier = delivered.filter { $0.what.id == what.id }
    delivered.append(Delivery(node: node, what: what))
    if earlier.contains(where: { $0.node == node }) {
      throw Violation(
        .broadcastIntegrity,
        seen: "n\(node) delivered \(what.id) twice.",
        subjects: [Subject(.request, what.id)], at: [NodeID(node)])
    }
    if !faulty.contains(what.id.origin), !requested.contains(what) {
      throw Violation(
        .broadcastIntegrity,
        seen:
          "n\(node) delivered \"\(what.value)\" for \(what.id), but the correct node \(what.id.origin) never broadcast that.",
        subjects: what.subjects, at: [NodeID(node)])
    }
    if let other = earlier.first(where: { $0.what != what }) {
      throw Violation(
        .broadcastAgreement,
        seen:
          "For \(what.id), n\(other.node) delivered \"\(other.what.value)\" and n\(node) delivered \"\(what.value)\".",
        subjects: what.subjects + [Subject(.value, other.what.value)], at: [NodeID(node), NodeID(other.node)])
    }
  }
}
