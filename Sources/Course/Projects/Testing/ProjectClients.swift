import Checkers
@_spi(Checker) import LabKit
import Runner
import Workloads

/// Gives a project's or an exercise's workload its turns, and keeps the times of the requests.
package final class ProjectClients: Checker {
  private struct Request {
    let body: [UInt8]
    /// When its client stopped waiting and sent another request.
    var abandonedMicroseconds: Int?
  }

  /// An operation with one attempt: only the workload's own code knows which requests are retries.
  private typealias Sent = ClientOperation<Request>

  /// The name under which a run's tally counts the histories in which two clients sent equal requests.
  package static let equalRequestsCount: String = "equal-requests"

  private static let timeoutMicroseconds: Int = 500_000
  /// Close to a round trip, so that requests both overlap and closely follow replies.
  private static let maxGapMilliseconds: Int = 15

  /// Whether one client's equal requests are attempts at one operation.
  package var mergesRetries: Bool = false
  private let code: any ClientCode
  private let trial: Trial
  private let plan: ProjectManifest.Scenario
  private let model: HistoryModel?
  /// The request with the number n is at n - 1.
  private var requests: [Sent] = []
  private let pool: ClientPool<Request>
  private var turns: Int = 0
  private var checkedReplies: Int = 0
  private var hasCheckedRead: Bool = false
  /// Apart from the nemesis's choices, so that removing a fault does not change the requests.
  private var random: RandomStream

  package init(_ trial: Trial, _ plan: ProjectManifest.Scenario, model: HistoryModel?, code: any ClientCode) {
    self.code = code
    self.trial = trial
    self.plan = plan
    self.model = model
    pool = ClientPool(trial, clients: 0)
    random = RandomStream(seed: Mixing.combine(trial.seed, stableHash("clients")))
  }

  package var hasSent: Bool { !requests.isEmpty }

  /// Sends a burst of requests, and then waits.
  package func work(milliseconds: Int) throws {
    for _ in 0..<(plan.clients == 0 ? 0 : random.next(in: 1...2 * plan.clients)) {
      let (client, node) = (random.next(in: 1...plan.clients), random.next(in: trial.ownNodes))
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
  package func sendFinalRequests() throws {
    for node in trial.nodes where plan.clients > 0 && trial.isUp[node] {
      turns += 1
      let client = (node - 1) % plan.clients + 1
      guard let target = try send(from: client, to: node, isFinal: true), trial.isUp[target] else { continue }
      try awaitReply(
        withinMilliseconds: plan.recoveryMilliseconds, requiredBy: ProjectDefinition.finalReplies)
    }
  }

  /// Throws `NotExercised` if the run has shown nothing.
  package func requireActivity() throws {
    guard plan.clients > 0 else { return }
    guard !trial.answeredRequests.isEmpty else {
      throw NotExercised("No request got a reply, so nothing was tested.")
    }
    guard model == nil || hasCheckedRead else {
      throw NotExercised(
        "The history has no read that is `ok`, so its check tested nothing. Does your function return an entry for reads?"
      )
    }
  }

  package func checkHistory() throws {
    guard let model, trial.answeredRequests.count > checkedReplies else { return }
    checkedReplies = trial.answeredRequests.count
    let attempts = zip(requests, try code.history()).compactMap { sent, entry in
      entry.map { historyEntry(of: sent, $0) }
    }
    hasCheckedRead = attempts.filter { $0.output != nil }.flatMap(\.input).contains {
      ![.write, .append, .delete].contains($0.kind)
    }
    let history = OverlappingOperations(mergesRetries ? try merged(attempts) : attempts)
    var verdict = try model.check(history.operations, in: trial)
    if case .violated(let violation) = verdict {
      verdict = .violated(history.restoringClients(in: violation))
    }
    try trial.require(verdict.citing(model.requirement))
  }

  private func merged(_ attempts: [HistoryModel.Entry]) throws -> [HistoryModel.Entry] {
    let sent = attempts.map { (client: $0.client, body: requests[$0.id - 1].details.body) }
    var senders: [[UInt8]: Int] = [:]
    if sent.contains(where: { senders.updateValue($0.client, forKey: $0.body) ?? $0.client != $0.client }) {
      trial.tally.add(Self.equalRequestsCount)
    }
    return try trial.always {
      try attempts.mergingRetries(
        by: { requests[$0.id - 1].details.body },
        isRead: { Self.isRead($0.input) },
        result: { $0.input.map { ["\($0.kind.rawValue)", $0.key] + $0.values } })
    }
  }

  private static func isRead(_ steps: [ProjectHistoryEntry.Step]) -> Bool {
    steps.allSatisfy { [.read, .readList].contains($0.kind) }
  }

  private func historyEntry(of sent: Sent, _ entry: ProjectHistoryEntry) -> HistoryModel.Entry {
    let request = sent.attempts[0]
    let replyTime = mayBeRetriedWrite(sent, entry) ? nil : request.replyMicroseconds
    var outcome: Checkers.Outcome<Void> = .unknown
    if replyTime != nil, entry.ending != .unknown { outcome = entry.ending == .ok ? .ok(()) : .failed }
    return HistoryModel.Entry(
      id: request.number, client: request.client, call: request.callMicroseconds,
      return: replyTime ?? sent.details.abandonedMicroseconds, input: entry.steps, outcome: outcome)
  }

  /// Whether a client gave up on a write and sent an equal one, in a scenario that does not say that this is a retry. Two
  /// successful replies may then stand for one effect or for two, so the late one proves nothing.
  private func mayBeRetriedWrite(_ sent: Sent, _ entry: ProjectHistoryEntry) -> Bool {
    guard !mergesRetries, sent.details.abandonedMicroseconds != nil, !Self.isRead(entry.steps) else {
      return false
    }
    return requests.contains {
      $0 !== sent && $0.client == sent.client && $0.details.body == sent.details.body
    }
  }

  private func wait(_ milliseconds: Int) throws {
    try trial.advance(milliseconds: milliseconds)
    if trial.judgesAfterAnswer() { try checkHistory() }
  }

  private func unansweredRequest(of client: Int) -> Sent? {
    while pool.clients.count < client { pool.addClient() }
    return pool.operation(of: client - 1).flatMap { $0.attempts[0].isAnswered ? nil : $0 }
  }

  private func isFree(_ client: Int) -> Bool {
    guard let waiting = unansweredRequest(of: client) else { return true }
    return trial.nowMicroseconds - waiting.attempts[0].callMicroseconds >= Self.timeoutMicroseconds
  }

  /// Returns the request's target; nil if the workload sends nothing.
  private func send(from client: Int, to node: Int, isFinal: Bool) throws -> Int? {
    let turn = trial.turn(turns, in: plan.name, from: client, to: node, isFinal: isFinal)
    guard let call = try code.request(in: turn) else { return nil }
    send(call.body, from: client, to: call.node)
    return call.node
  }

  /// Sends a request. Its client gives up on the previous one.
  package func send(_ body: [UInt8], from client: Int, to node: Int) {
    unansweredRequest(of: client)?.details.abandonedMicroseconds = trial.nowMicroseconds
    let sent = pool.open(Request(body: body), by: client - 1)
    requests.append(sent)
    let request = pool.send(encoded: body, to: node, for: sent, afterMicroseconds: 0)
    // The workload's code knows requests by their numbers, so nothing else may send any.
    precondition(request.number == requests.count)
  }

  /// Waits for the reply to the last request, and throws if it is required and does not come.
  package func awaitReply(withinMilliseconds limit: Int, requiredBy requirement: Requirement?) throws {
    guard let request = requests.last?.attempts.first else { return }
    let start = trial.nowMilliseconds
    let isAnswered = try trial.advance(until: { request.isAnswered }, withinMilliseconds: limit)
    if isAnswered { trial.endWait(since: start, of: limit) }
    if let requirement {
      try require(
        isAnswered, requirement, "n\(request.node) must answer within \(limit) ms, but it did not.",
        in: request)
    }
    try wait(1)
  }
}
