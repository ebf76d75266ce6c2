import Checkers
import LabKit
import Runner
import Workloads

/// Clients of a key-value service. Each retries its operation until it has a result, or gives up and starts a new session.
final class KeyValueClients: ClientWorkload {
  typealias Call = ClientOperation<KeyValueCall>

  private struct Client {
    var session: UInt64
    var sequence: Int = 0
    /// The node that it asks next.
    var node: Int
  }

  static let progressMilliseconds: Int = RaftBounds.progressSeconds * 1_000

  let cluster: RaftCluster
  let pool: ClientPool<KeyValueCall>
  let checker: KeyValueChecker
  /// Whether clients begin operations by themselves.
  var startsOperations: Bool = true
  private(set) var behaviour: ClientBehaviour
  /// How many operations have a result.
  private(set) var answered: Int = 0
  /// The writes that were acknowledged, oldest first.
  private(set) var completedWrites: [Call] = []
  private var clients: [Client] = []
  /// The requests that the network is going to deliver once more.
  private var duplicates: [(milliseconds: Int, call: Call, node: Int)] = []
  /// What some client last saw of each key, so that comparisons sometimes succeed.
  private var lastSeen: [String: String?] = [:]
  private var nextSession: UInt64 = 1

  init(_ trial: Trial, _ behaviour: ClientBehaviour, checking extraChecks: Set<ExtraCheck> = []) {
    self.behaviour = behaviour
    cluster = RaftCluster(trial, in: .keyValueService, checking: extraChecks)
    pool = ClientPool(trial, clients: 0, order: .byRequest)
    checker = KeyValueChecker(cluster.checker, pool: pool)
    pool.losesReply = { [unowned self] in
      self.trial.choices.chance(partsPerMillion: self.behaviour.lostAnswersPartsPerMillion)
    }
    adopt(behaviour)
  }

  static func key(_ number: Int) -> String { "k\(number)" }

  /// Lets the clients continue with a behaviour, and adds those that it needs.
  func adopt(_ behaviour: ClientBehaviour) {
    self.behaviour = behaviour
    startsOperations = true
    while clients.count < behaviour.clients {
      clients.append(Client(session: newSession(), node: trial.choices.next(in: trial.nodes)))
      pool.addClient()
    }
    retry(pool.openOperations, withinMilliseconds: behaviour.patienceMilliseconds)
  }

  // MARK: Turns

  func step(until end: Int) throws {
    for client in pool.clients {
      if let call = pool.operation(of: client) {
        retryIfDue(call, of: client)
      } else if startsOperations, pool.isReady(client) {
        takeTurn(client)
      }
    }
    let due = duplicates.filter { $0.milliseconds <= trial.nowMilliseconds }
    duplicates.removeAll { $0.milliseconds <= trial.nowMilliseconds }
    for duplicate in due { send(duplicate.call, to: duplicate.node) }
    var wake = duplicates.map(\.milliseconds).min() ?? .max
    for client in pool.clients {
      let nextTurn = startsOperations ? pool.restsUntil[client] : .max
      wake = min(wake, pool.operation(of: client)?.details.retryMilliseconds ?? nextTurn)
    }
    try trial.idle(untilMilliseconds: wake, withinMilliseconds: end - trial.nowMilliseconds)
    try handleEvents()
  }

  func takeTurn(_ client: Int) {
    let operation = drawOperation()
    if behaviour.startsAnywhere { turn(client, to: trial.choices.next(in: trial.nodes)) }
    guard trial.takesRequest(about: ["client \(client)", operation.input.key]) else {
      pool.restsUntil[client] =
        trial.nowMilliseconds + max(1, trial.choices.next(in: behaviour.restMilliseconds))
      return
    }
    if client < behaviour.oneShotClients { startSession(of: client) }
    open(operation, by: client).details.isDispensable = true
  }

  private func drawOperation() -> KeyValueOperation {
    var key = Self.key(trial.choices.next(in: 0...(behaviour.keys - 1)))
    if !behaviour.coldKeys.isEmpty, trial.choices.chance(partsPerMillion: 200_000) {
      key = trial.choices.element(of: behaviour.coldKeys)
    }
    var value = "\(checker.history.count)"
    if behaviour.hasOddValues {
      value = trial.choices.element(of: [value, value, "", value + "=;: |", value + "é값"])
    }
    return switch trial.choices.element(of: behaviour.mix) {
    case .get: .get(key)
    case .put: .put(key, value)
    case .append: .append(key, ",\(value)")
    case .compareAndSet: .compareAndSet(key, expected: lastSeen[key] ?? nil, new: value)
    case .delete: .delete(key)
    }
  }

  /// Lets a client ask a node next.
  func turn(_ client: Int, to node: Int) { clients[client].node = node }

  /// Lets a client begin an operation.
  @discardableResult
  func open(_ operation: KeyValueOperation, by client: Int) -> Call {
    trial.note(operation: operation.kindName)
    clients[client].sequence += 1
    let request = KeyValueRequest(
      session: clients[client].session, sequence: clients[client].sequence, operation: operation)
    let call = pool.open(
      checker.record(request, at: trial.nextInstant), by: client, number: Int(request.session))
    call.details.deadlineMilliseconds = trial.nowMilliseconds + behaviour.longestOperationMilliseconds
    attempt(call, of: client)
    return call
  }

  /// Sends a request in a session of its own, whose client does not get the reply.
  func sendAndLoseReply(_ operation: KeyValueOperation, to node: Int) -> Call {
    let request = KeyValueRequest(session: newSession(), sequence: 1, operation: operation)
    let call = pool.open(
      checker.record(request, at: trial.nowMicroseconds), by: nil, number: Int(request.session))
    send(call, to: node)
    pool.close(call)
    return call
  }

  /// Lets the client of such a request retry it until it has a result.
  func retry(_ call: Call, at node: Int) throws {
    let lost = call.details
    clients.append(Client(session: lost.request.session, sequence: 1, node: node))
    let client = pool.addClient()
    attempt(pool.open(lost, by: client, number: Int(lost.request.session)), of: client)
    try finish([client])
    pool.removeLastClient()
    clients.removeLast()
  }

  // MARK: Attempts

  /// A client cannot tell that its node has crashed. It retries when its own timeout ends.
  func retry(interrupted operation: Call) {}

  private func retryIfDue(_ call: Call, of client: Int) {
    guard trial.nowMilliseconds >= call.details.retryMilliseconds else { return }
    guard trial.nowMilliseconds < call.details.deadlineMilliseconds else { return giveUp(call, of: client) }
    // A node that has not replied in time may be down.
    if call.details.latest != nil { clients[client].node = clients[client].node % trial.nodeCount + 1 }
    attempt(call, of: client)
  }

  private func retry(_ calls: [Call], withinMilliseconds limit: Int) {
    for call in calls {
      call.details.retryMilliseconds = min(call.details.retryMilliseconds, trial.nowMilliseconds + limit)
    }
  }

  private func attempt(_ call: Call, of client: Int) {
    let node = clients[client].node
    if trial.choices.chance(partsPerMillion: behaviour.repeatedRequestsPartsPerMillion) {
      let later = trial.nowMilliseconds + trial.choices.next(in: 0...1_000)
      let other = trial.choices.chance(partsPerMillion: 500_000) ? node : trial.choices.next(in: trial.nodes)
      duplicates.append((later, call, other))
    }
    call.details.latest = send(call, to: node)
    call.details.tries += 1
    call.details.retryMilliseconds = trial.nowMilliseconds + behaviour.patienceMilliseconds
  }

  @discardableResult
  func send(_ call: Call, to node: Int) -> SentRequest {
    let request = pool.send(call.details.request, to: node, for: call)
    checker.record(request, for: call.details)
    return request
  }

  /// The operation may still take effect at any later time, so its session cannot be used again.
  func giveUp(_ call: Call, of client: Int) {
    checker.recordGivingUp(on: call.details)
    pool.close(call)
    startSession(of: client)
    pool.restsUntil[client] = trial.nowMilliseconds + 1
  }

  private func startSession(of client: Int) {
    clients[client].session = newSession()
    clients[client].sequence = 0
  }

  private func newSession() -> UInt64 {
    defer { nextSession += 1 }
    return nextSession
  }

  // MARK: Replies

  func receive(_ reply: KeyValueReply, to attempt: Attempt<KeyValueCall>) -> AfterReply {
    let call = attempt.operation
    guard let client = call.client else { return .close }
    switch reply {
    case .notLeader(let hint):
      guard call.details.latest === attempt.request else { return .keepWaiting }
      let hinted = hint.flatMap { trial.nodes.contains($0.number) ? $0.number : nil }
      let isOnlyCopy = call.attempts.count == 1 && !duplicates.contains { $0.call === call }
      guard call.details.isDispensable, isOnlyCopy, trial.choices.chance(partsPerMillion: 600_000) else {
        return retrySoon(call, of: client, at: hinted)
      }
      // The client trusts the refusal, and goes on with another operation.
      giveUp(call, of: client)
      checker.recordRefusal(attempt)
      clients[client].node = hinted ?? trial.choices.next(in: trial.nodes)
    case .unknown:
      return call.details.latest === attempt.request ? retrySoon(call, of: client, at: nil) : .keepWaiting
    case .value, .done, .swapped, .stale:
      answered += 1
      if !call.details.isRead { completedWrites.append(call) }
      let entry = checker.history[call.details.index]
      if case .value(let value) = entry.output { lastSeen[entry.input.key] = value }
      pool.rest(client, milliseconds: behaviour.restMilliseconds)
    }
    return .close
  }

  private func retrySoon(_ call: Call, of client: Int, at node: Int?) -> AfterReply {
    clients[client].node = node ?? trial.choices.next(in: trial.nodes)
    call.details.latest = nil
    call.details.retryMilliseconds = trial.nowMilliseconds + trial.choices.next(in: 5...40)
    return .keepWaiting
  }

  /// Requires the open operations of some clients to end in time.
  func finish(_ waiting: some Collection<Int>) throws {
    // Only an operation that its client retries has to complete.
    retry(waiting.compactMap(pool.operation), withinMilliseconds: Self.progressMilliseconds / 3)
    let end = trial.nowMilliseconds + trial.timeLimit(Self.progressMilliseconds)
    while let call = waiting.lazy.compactMap(pool.operation).first {
      guard trial.nowMilliseconds < end else { throw checker.neverCompleted(call.details) }
      try step(until: trial.nowMilliseconds + 50)
    }
  }
}
