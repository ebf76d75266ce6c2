import Checkers
import LabKit
import Runner
import Workloads

/// Broadcasts by correct and faulty origins, with the checks on what the correct nodes deliver.
final class BroadcastRun {
  let nodes: FaultyNodes<BroadcastValue, BroadcastMessage>
  private var trial: Trial { nodes.trial }
  private var rules: BroadcastRules
  /// How many broadcasts each origin has started.
  private var counts: [NodeID: Int] = [:]

  init(_ trial: Trial, liars: Int) throws {
    nodes = try FaultyNodes(trial, faulty: trial.randomMembers(liars))
    rules = BroadcastRules(faulty: nodes.faulty)
    trial.observe(.outcomes) { [unowned self] event in
      try rules.observe(event)
      if let origin = rules.delivered.last?.what.id.origin, nodes.faulty.contains(origin) {
        self.trial.reachSituation()
      }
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
      for request in rules.requested {
        guard let node = missing(request.id) else { continue }
        throw Violation(
          .validity,
          seen:
            "\(request.id.origin) is correct and broadcast \(request.id), but \(node) has not delivered it after \(ByzantineBounds.deliverySeconds) s.",
          subjects: [Subject(.request, request.id)], at: [node, request.id.origin])
      }
      for (first, what) in rules.delivered.map({ ($0.node, $0.what) }) where requiresTotality {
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
    let swarm = Swarm(trial)
    let countsByOrigin = trial.isExtended || swarm.shapeHas("equal-numbers")
    let id = BroadcastID(origin: origin, number: countsByOrigin ? counts[origin, default: 0] : index + 1)
    var values = swarm.shape(
      "values", BroadcastLie.values, or: ["", "attack"], ["attack", "Attack"], ["1", "1:1"])
    if swarm.shapeHas("alternating-values"), index.isMultiple(of: 2) { values.reverse() }
    if !lies.isEmpty, nodes.correct.contains(origin), swarm.shapeHas("early-lies") {
      // The origin uses this id later, or never.
      let unused = BroadcastID(origin: origin, number: id.number + 1)
      BroadcastLie.contradict.tell(about: unused, values: values, through: nodes)
    }
    let request = BroadcastValue(id, value: values[0])
    if nodes.correct.contains(origin), nodes.ask(request, at: origin) != nil {
      rules.requested.append(request)
    }
    if !lies.isEmpty {
      trial.choices.element(of: lies).tell(about: id, values: values, through: nodes)
      if swarm.shapeHas("late-lies") {
        BroadcastLie.supportLate(BroadcastValue(id, value: values[1]), through: nodes)
      }
    }
    try trial.advance(milliseconds: trial.choices.next(in: 1...60))
  }

  private func missing(_ id: BroadcastID) -> NodeID? {
    nodes.correct.first { node in !rules.delivered.contains { $0.node == node.number && $0.what.id == id } }
  }
}
