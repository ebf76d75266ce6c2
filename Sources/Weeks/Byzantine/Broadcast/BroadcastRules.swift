import Checkers
import LabKit
import Runner

/// Integrity and agreement: the safety rules of a broadcast.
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
