import Checkers
import LabKit
import Runner
import WeekSupport

/// A run of PBFT: two clients with a few requests each, the adversary, and the checkers.
final class PBFTRun {
  static let program: String = "pbft"
  static let clientCount: Int = 2
  private static let requestsPerClient: Int = 3

  private struct Client {
    let id: NodeID
    var started: Int = 0
    /// The number and the amount of the request that has no result yet.
    var pending: (request: Int, amount: Int)?
  }

  let nodes: FaultyNodes<PBFTNumber, PBFTMessage>
  /// Whether a correct replica that asks for another view is wrong.
  var requiresStableView: Bool = false
  private let adversary: Adversary
  private var messages: MessageChecker
  private var executions: ExecutionChecker = ExecutionChecker()
  private var clients: [Client]
  /// What the adversary has not reacted to yet.
  private var unseen: [PBFTMessage] = []
  private var trial: Trial { nodes.trial }

  init(_ trial: Trial, faulty: [Int], tricks: some Sequence<Adversary.Trick>) throws {
    nodes = try FaultyNodes(trial, faulty: faulty)
    adversary = Adversary(nodes, tricks: Set(tricks))
    messages = MessageChecker(adversary.group)
    clients = (1...Self.clientCount).map { Client(id: NodeID(trial.firstMembers + $0)) }
    adversary.didSend = { [unowned self] in messages.note($0, from: $1, to: $2) }
    trial.observesOnlyNews = true
    trial.observe = { [unowned self] _, record in try observe(record) }
  }

  /// Whether a correct replica has sent a prepare.
  var hasSeenPrepare: Bool { !adversary.prepares.isEmpty }

  /// Lets the clients and the adversary work for a time, or until the clients have all their results.
  func work(milliseconds: Int) throws { try work(until: trial.nowMilliseconds + trial.working(milliseconds)) }

  /// Makes the network fast, and requires that the clients get all their results.
  func finish() throws {
    trial.setAllLinks(LinkProfile())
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

  private func work(until end: Int) throws {
    func hasIdleClient() -> Bool {
      clients.contains { $0.pending == nil && $0.started < Self.requestsPerClient }
    }
    func isDone() -> Bool { !hasIdleClient() && clients.allSatisfy { $0.pending == nil } }
    while trial.nowMilliseconds < end, !isDone() {
      for index in clients.indices
      where clients[index].pending == nil && clients[index].started < Self.requestsPerClient {
        clients[index].started += 1
        let amount = 10 * (index + 1) + clients[index].started
        clients[index].pending = nodes.ask(PBFTNumber(amount), at: clients[index].id).map { ($0, amount) }
      }
      for message in unseen { adversary.see(message) }
      unseen = []
      _ = try trial.advance(
        until: { !unseen.isEmpty || hasIdleClient() || isDone() },
        withinMilliseconds: end - trial.nowMilliseconds, stepMilliseconds: 2)
    }
  }

  private func observe(_ record: TraceRecord) throws {
    if case .replied(_, _, let request, true, let body) = record,
      let index = clients.firstIndex(where: { $0.pending?.request == request }),
      let amount = clients[index].pending?.amount
    {
      let total = try PBFTNumber(wireBytes: body).value
      try executions.check(total: total, of: amount, at: clients[index].id)
      adversary.see(total: total, at: clients[index].id)
      clients[index].pending = nil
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
      if !nodes.faulty.isEmpty { unseen.append(message) }
    }
  }
}
