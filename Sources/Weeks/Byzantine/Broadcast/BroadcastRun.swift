import Checkers
import LabKit
import Runner
import Workloads

/// Broadcasts by correct and faulty origins.
final class BroadcastRun: Workload {
  private static let longPrefix: String = String(repeating: "attack ", count: 15)

  private(set) var nodes: FaultyNodes<BroadcastValue, BroadcastMessage>
  private let requiresTotality: Bool
  private var rules: BroadcastRules
  private var votes: BroadcastVoteChecker?
  /// How many broadcasts each origin has started.
  private var counts: [NodeID: Int] = [:]
  /// The second value of each broadcast of a faulty origin.
  private var rivalValues: [BroadcastValue] = []

  init(_ trial: Trial, liars: Int, requiresTotality: Bool, checksVotes: Bool) {
    nodes = FaultyNodes(trial, faulty: trial.randomMembers(liars))
    rules = BroadcastRules(faulty: nodes.faulty)
    self.requiresTotality = requiresTotality
    votes = checksVotes ? BroadcastVoteChecker(size: trial.firstMembers, isReliable: requiresTotality) : nil
    nodes.didSend = { [unowned self] in votes?.note($0, from: $1, to: $2) }
  }

  var trial: Trial { nodes.trial }

  var invariants: [Invariant] { [Invariant(.outcomes, observe)] }

  func start() throws { try nodes.start() }

  /// Starts some broadcasts, one after the other.
  func run(broadcasts: Int, lies: [BroadcastLie], hasSlowNode: Bool) throws {
    if hasSlowNode {
      try SlowNode(trial, among: nodes.correct).slowDown(rounds: broadcasts) { try start($0, lies: lies) }
    } else {
      for index in 0..<broadcasts { try start(index, lies: lies) }
    }
  }

  /// Has faulty origins send another value for their oldest broadcasts, which a node must not have forgotten.
  func reopenOldBroadcasts(afterMilliseconds idle: Int) throws {
    try trial.advance(milliseconds: idle)
    for rival in rivalValues.prefix(2) { BroadcastLie.supportLate(rival, through: nodes) }
  }

  func endFaults() { trial.setAllLinks(LinkProfile()) }

  func requireGoals() throws {
    try trial.advance(milliseconds: 1_000 * ByzantineBounds.deliverySeconds)
    try rules.requireValidity(among: nodes.correct)
    if requiresTotality { try rules.requireTotality(among: nodes.correct) }
  }

  func audit() throws { try votes?.requireValidVotes(for: rules.requested, among: nodes.correct) }

  private func observe(_ event: TraceEvent) throws {
    try rules.observe(event)
    try votes?.observe(event)
    if let origin = rules.delivered.last?.what.id.origin, nodes.faulty.contains(origin) {
      trial.reachSituation()
    }
  }

  private func start(_ index: Int, lies: [BroadcastLie]) throws {
    let origin = trial.choices.element(
      of: index == 0 || lies.isEmpty || trial.choices.chance(percent: 25) ? nodes.correct : nodes.faulty)
    counts[origin, default: 0] += 1
    let swarm = Swarm(trial)
    let countsByOrigin = swarm.shapeHas("equal-numbers")
    let id = BroadcastID(origin: origin, number: countsByOrigin ? counts[origin, default: 0] : index + 1)
    var values = swarm.shape(
      "values", BroadcastLie.values, or: ["", "attack"], ["attack", "Attack"], ["1", "1:1"],
      [Self.longPrefix + "now", Self.longPrefix + "never"])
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
      let rival = BroadcastValue(id, value: values[1])
      if swarm.shapeHas("late-lies") { BroadcastLie.supportLate(rival, through: nodes) }
      if nodes.faulty.contains(origin) { rivalValues.append(rival) }
    }
    try trial.advance(milliseconds: trial.choices.next(in: 1...60))
  }
}
