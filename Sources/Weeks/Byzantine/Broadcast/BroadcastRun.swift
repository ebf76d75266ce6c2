import Checkers
import LabKit
import Runner
import WeekSupport

/// Broadcasts by correct and faulty origins, with the checks on what the correct nodes deliver.
final class BroadcastRun {
  let nodes: FaultyNodes<BroadcastValue, BroadcastMessage>
  private var trial: Trial { nodes.trial }
  /// What the correct origins were asked to broadcast, in order.
  private var requested: [BroadcastValue] = []
  private var delivered: [(node: Int, what: BroadcastValue)] = []
  /// How many broadcasts each origin has started.
  private var counts: [NodeID: Int] = [:]

  init(_ trial: Trial, liars: Int) throws {
    nodes = try FaultyNodes(trial, faulty: trial.randomMembers(liars))
    trial.observesOnlyNews = true
    trial.observe = { [unowned self] _, record in
      guard case .output(let node, let body) = record, ByzantineDescriptions().isShown(output: body),
        case .output(let what) = try Observation<BroadcastValue, BroadcastMessage>(wireBytes: body)
      else { return }
      try check(what, at: node)
    }
  }

  /// Starts some broadcasts, one after the other, then lets the network become fast and waits for all deliveries.
  func run(broadcasts: Int, lies: [BroadcastLie], hasSlowNode: Bool, requiresTotality: Bool) throws {
    if hasSlowNode {
      try SlowNode(trial, among: nodes.correct).slowDown(rounds: broadcasts) { try start($0, lies: lies) }
    } else {
      for index in 0..<broadcasts { try start(index, lies: lies) }
    }
    trial.setAllLinks(LinkProfile())
    try trial.always {
      try trial.advance(milliseconds: 1_000 * ByzantineBounds.deliverySeconds)
      for request in requested {
        guard let node = missing(request.id) else { continue }
        throw Violation(
          .validity,
          seen:
            "\(request.id.origin) is correct and broadcast \(request.id), but \(node) has not delivered it after \(ByzantineBounds.deliverySeconds) s.",
          subjects: [Subject(.request, request.id)], at: [node, request.id.origin])
      }
      for (first, what) in delivered where requiresTotality {
        guard let node = missing(what.id) else { continue }
        throw Violation(
          .totality,
          seen:
            "n\(first) delivered \(what.id), but \(node) has not delivered it after \(ByzantineBounds.deliverySeconds) s.",
          subjects: [Subject(.request, what.id)], at: [node, NodeID(first)])
      }
    }
  }

  private func start(_ index: Int, lies: [BroadcastLie]) throws {
    let origin = trial.choices.element(
      of: index == 0 || lies.isEmpty || trial.choices.chance(percent: 25) ? nodes.correct : nodes.faulty)
    counts[origin, default: 0] += 1
    let id = BroadcastID(origin: origin, number: trial.isExtended ? counts[origin, default: 0] : index + 1)
    let request = BroadcastValue(id, value: BroadcastLie.values[0])
    if nodes.correct.contains(origin), nodes.ask(request, at: origin) != nil { requested.append(request) }
    if !lies.isEmpty { trial.choices.element(of: lies).tell(about: id, through: nodes) }
    try trial.advance(milliseconds: trial.choices.next(in: 1...60))
  }

  private func missing(_ id: BroadcastID) -> NodeID? {
    nodes.correct.first { node in !delivered.contains { $0.node == node.number && $0.what.id == id } }
  }

  private func check(_ what: BroadcastValue, at node: Int) throws {
    let earlier = delivered.filter { $0.what.id == what.id }
    delivered.append((node, what))
    if nodes.faulty.contains(what.id.origin) { trial.reachSituation() }
    if earlier.contains(where: { $0.node == node }) {
      throw Violation(
        .broadcastIntegrity,
        seen: "n\(node) delivered \(what.id) twice.",
        subjects: [Subject(.request, what.id)], at: [NodeID(node)])
    }
    if !nodes.faulty.contains(what.id.origin), !requested.contains(what) {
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
