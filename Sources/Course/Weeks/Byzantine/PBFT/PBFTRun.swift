import Checkers
import LabKit
import Runner

/// A run of PBFT: two clients with a few requests each, the adversary, and the checkers.
final class PBFTRun {
  static let program: String = "pbft"
  static let clientCount: Int = 2
  /// How long the network may be slow.
  static let faultMilliseconds: Int = 4_000

  private struct Client {
    let id: NodeID
    /// The pause before each remaining request, in milliseconds.
    var pauses: [Int]
    var started: Int = 0
    var lastResultMilliseconds: Int = 0
    /// The number and the amount of the request that has no result yet.
    var pending: (request: Int, amount: Int)?

    /// When the next request is due; nil if one is pending or none remains.
    var dueMilliseconds: Int? { pending == nil ? pauses.first.map { lastResultMilliseconds + $0 } : nil }
  }

  let nodes: FaultyNodes<PBFTNumber, PBFTMessage>
  /// Whether a correct replica that asks for another view is wrong.
  var requiresStableView: Bool = false
  /// Whether a correct replica that gives up on a new view too early is wrong.
  var forbidsRunningAhead: Bool = false
  var situation: PBFTSituation?
  let adversary: Adversary
  private(set) var messages: MessageChecker
  private(set) var executions: ExecutionChecker = ExecutionChecker()
  private var runAhead: RunAheadChecker
  private let workload: PBFTWorkload
  private var clients: [Client]
  /// What the adversary has not reacted to yet.
  private var unseen: [PBFTMessage] = []
  private var trial: Trial { nodes.trial }

  init(_ trial: Trial, faulty: [Int], tricks: some Sequence<Adversary.Trick>, workload: PBFTWorkload = .burst)
    throws
  {
    nodes = try FaultyNodes(trial, faulty: faulty)
    adversary = Adversary(nodes, tricks: Set(tricks))
    messages = MessageChecker(adversary.group)
    runAhead = RunAheadChecker(adversary.group)
    self.workload = workload
    clients = zip(1..., workload.pauses).map { Client(id: NodeID(trial.firstMembers + $0), pauses: $1) }
    adversary.didSend = { [unowned self] in
      messages.note($0, from: $1, to: $2)
      runAhead.note($0)
    }
    trial.observesOnlyNews = true
    trial.observe = { [unowned self] time, record in try observe(record, atMicroseconds: time) }
  }

  /// Whether a correct replica has sent a prepare.
  var hasSeenPrepare: Bool { !adversary.prepares.isEmpty }

  /// Lets the clients and the adversary work for a time, or until the clients have all their results or `stop` holds.
  func work(milliseconds: Int, stop: () -> Bool = { false }) throws {
    try work(until: trial.nowMilliseconds + trial.working(milliseconds), stop: stop)
  }

  /// Makes the network fast, and requires that the clients get all their results.
  func finish() throws {
    trial.setAllLinks(LinkProfile())
    for index in clients.indices { clients[index].pauses = clients[index].pauses.map { _ in 0 } }
    try trial.always {
      try work(until: trial.nowMilliseconds + 1_000 * ByzantineBounds.progressSeconds)
      if let client = clients.first(where: { $0.pending != nil }), let amount = client.pending?.amount {
        throw StallDiagnosis(messages, executions, correct: nodes.correct).violation(
          client: client.id, amount: amount)
      }
      // Slower replicas are checked too, and so is a timer that should have stopped.
      try trial.advance(milliseconds: 2 * ByzantineBounds.timeoutMilliseconds.upperBound)
    }
  }

  private func work(until end: Int, stop: () -> Bool = { false }) throws {
    func nextDue() -> Int { clients.reduce(.max) { min($0, $1.dueMilliseconds ?? .max) } }
    func isDone() -> Bool { stop() || clients.allSatisfy { $0.pending == nil && $0.pauses.isEmpty } }
    while trial.nowMilliseconds < end, !isDone() {
      for index in clients.indices where clients[index].dueMilliseconds ?? .max <= trial.nowMilliseconds {
        clients[index].started += 1
        clients[index].pauses.removeFirst()
        let amount = workload.amount(client: index + 1, request: clients[index].started)
        clients[index].pending = nodes.ask(PBFTNumber(amount), at: clients[index].id).map { ($0, amount) }
      }
      for message in unseen { adversary.see(message) }
      unseen = []
      let due = nextDue()
      _ = try trial.advance(
        until: { !unseen.isEmpty || nextDue() < due || isDone() },
        withinMilliseconds: max(0, min(end, due) - trial.nowMilliseconds), stepMilliseconds: 2)
    }
  }

  private func observe(_ record: TraceRecord, atMicroseconds time: Int) throws {
    if case .replied(_, _, let request, true, let body) = record,
      let index = clients.firstIndex(where: { $0.pending?.request == request }),
      let amount = clients[index].pending?.amount
    {
      let total = try PBFTNumber(wireBytes: body).value
      try executions.check(total: total, of: amount, at: clients[index].id)
      adversary.see(total: total, at: clients[index].id)
      clients[index].pending = nil
      clients[index].lastResultMilliseconds = time / 1_000
    }
    guard case .output(let number, let body) = record else { return }
    let node = NodeID(number)
    switch try Observation<PBFTExecution, PBFTMessage>(wireBytes: body) {
    case .output(let execution):
      try messages.check(execution, by: node)
      try executions.check(execution, by: node)
    case .sent(let message):
      try messages.check(message, from: node)
      if requiresStableView, let view = messages.requestedViews[node] {
        throw Violation(
          .stable,
          seen: "\(node) asked for view \(view), although the primary is correct and the network is fast.",
          subjects: [Subject(.view, view)], at: [node])
      }
      if forbidsRunningAhead { try runAhead.check(message, from: node) }
      if situation?.isShown(by: message, in: self) == true { trial.reachSituation() }
      if !nodes.faulty.isEmpty { unseen.append(message) }
    }
  }
}
