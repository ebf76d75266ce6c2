import Checkers
@_spi(Checker) import LabKit
@_spi(Checker) import Runner
import Workloads

/// Gives a project's workload its turns, and keeps the times of the requests.
final class ProjectClients {
  private struct Request {
    let client: Int
    let callMicroseconds: Int
    /// When its client stopped waiting and sent another request.
    var abandonedMicroseconds: Int?
  }

  private static let timeoutMicroseconds: Int = 500_000
  /// Close to a round trip, so that requests both overlap and closely follow replies.
  private static let maxGapMilliseconds: Int = 15

  private let trial: Trial
  private let plan: ProjectManifest.Scenario
  private let model: HistoryModel?
  /// The request with the number n is at n - 1.
  private var requests: [Request] = []
  private var turns: Int = 0
  private var checkedReplies: Int = 0
  private var hasCheckedRead: Bool = false
  /// Apart from the nemesis's choices, so that removing a fault does not change the requests.
  private var random: RandomStream

  init(_ trial: Trial, _ plan: ProjectManifest.Scenario, model: HistoryModel?) {
    self.trial = trial
    self.plan = plan
    self.model = model
    random = RandomStream(seed: Mixing.combine(trial.seed, stableHash("clients")))
  }

  var hasSent: Bool { !requests.isEmpty }

  /// Sends a burst of requests, and then waits.
  func work(milliseconds: Int) throws {
    for _ in 0..<(plan.clients == 0 ? 0 : random.next(in: 1...2 * plan.clients)) {
      let (client, node) = (random.next(in: 1...plan.clients), random.next(in: trial.nodes))
      let gap = random.next(in: 0...Self.maxGapMilliseconds)
      turns += 1
      if trial.takesRequest(about: ["\(turns)"]), isFree(client) {
        _ = try send(from: client, to: node, isFinal: false)
      }
      try wait(gap)
    }
    try wait(milliseconds)
  }

  /// Offers a request to each node in turn, and requires its reply.
  func sendFinalRequests() throws {
    for node in trial.nodes where plan.clients > 0 && trial.isUp[node] {
      turns += 1
      let (client, start) = ((node - 1) % plan.clients + 1, trial.nowMicroseconds)
      guard let target = try send(from: client, to: node, isFinal: true), trial.isUp[target] else { continue }
      let isAnswered = try trial.advance(
        until: { trial.replies[requests.count] != nil }, withinMilliseconds: plan.recoveryMilliseconds)
      guard isAnswered else {
        throw Violation(
          ProjectDefinition.finalReplies,
          seen:
            "n\(target) must answer within \(plan.recoveryMilliseconds) ms when there are no faults, but it did not.",
          nodes: [NodeID(target)],
          witnesses: [.operation(client: client, callMicroseconds: start, returnMicroseconds: nil)])
      }
      try wait(1)
    }
  }

  /// Throws `NotExercised` if the run has shown nothing.
  func requireActivity() throws {
    guard plan.clients > 0 else { return }
    guard !trial.replies.isEmpty else { throw NotExercised("No request got a reply, so nothing was tested.") }
    guard model == nil || hasCheckedRead else {
      throw NotExercised(
        "The history has no read that is `ok`, so its check tested nothing. Does your function return an entry for reads?"
      )
    }
  }

  func checkHistory() throws {
    guard let model, trial.replies.count > checkedReplies else { return }
    checkedReplies = trial.replies.count
    let entries: [ProjectHistoryEntry?] = try trial.ask(.history)
    let operations = zip(1..., zip(requests, entries)).compactMap { number, pair in
      pair.1.map { operation(number, pair.0, $0) }
    }
    hasCheckedRead = operations.filter { $0.output != nil }.flatMap(\.input).contains {
      ![.write, .append, .delete].contains($0.kind)
    }
    try trial.demand(model.check(operations, in: trial), citing: model.requirement)
  }

  private func operation(_ number: Int, _ request: Request, _ entry: ProjectHistoryEntry)
    -> HistoryModel.Entry
  {
    let reply = request.abandonedMicroseconds == nil ? trial.replies[number] : nil
    return HistoryModel.Entry(
      id: number, client: request.client, call: request.callMicroseconds,
      return: reply?.timeMicroseconds ?? request.abandonedMicroseconds, input: entry.steps,
      outcome: reply == nil || entry.ending == .unknown ? .unknown : entry.ending == .ok ? .ok(()) : .failed)
  }

  private func wait(_ milliseconds: Int) throws {
    try trial.advance(milliseconds: milliseconds)
    if trial.judgesAfterAnswer() { try checkHistory() }
  }

  private func openRequest(of client: Int) -> Int? {
    requests.lastIndex { $0.client == client }.flatMap { trial.replies[$0 + 1] == nil ? $0 : nil }
  }

  private func isFree(_ client: Int) -> Bool {
    openRequest(of: client).map {
      trial.nowMicroseconds - requests[$0].callMicroseconds >= Self.timeoutMicroseconds
    } ?? true
  }

  /// Returns the request's target; nil if the workload sends nothing.
  private func send(from client: Int, to node: Int, isFinal: Bool) throws -> Int? {
    guard let call = try trial.nextRequest(turns, in: plan.name, from: client, to: node, isFinal: isFinal)
    else { return nil }
    if let open = openRequest(of: client) { requests[open].abandonedMicroseconds = trial.nowMicroseconds }
    requests.append(Request(client: client, callMicroseconds: trial.nowMicroseconds))
    _ = trial.request(call.body, to: call.node, client: client, isStep: false)
    return call.node
  }
}

extension Trial {
  /// Gives the workload the turn with this number. `node` is the default target.
  func nextRequest(_ number: Int, in scenario: String, from client: Int, to node: Int, isFinal: Bool) throws
    -> ProjectCall?
  {
    let seed = Int(truncatingIfNeeded: Mixing.combine(seed, UInt64(number)))
    let call: ProjectCall? = try ask(
      .nextRequest,
      ProjectTurn(
        scenario: scenario, client: client, number: number, node: node, seed: seed, isFinal: isFinal))
    if let target = call?.node, !nodes.contains(target) {
      throw Undecided("The workload chose the node n\(target), but this run has only n1 to n\(nodeCount).")
    }
    return call
  }
}
