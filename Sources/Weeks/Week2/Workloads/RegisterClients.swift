import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Clients that use each key of a store as one register, in its linearizable mode. They leave a history that is checked by
/// `Linearizability`.
final class RegisterClients: ClientWorkload {
  enum Kind { case get, put }

  /// An operation's details are its index in the history.
  let pool: ClientPool<Int>
  let checker: RegisterChecker
  /// How many keys the random requests use.
  let keys: Int
  /// How many puts each client has made.
  private var writeCounts: [Int]
  private var writes = 0

  /// What the keys are called. Scripts use both, even if random requests use only the first.
  let names: [String]
  private let values: StoreValues
  private let deletionsPartsPerMillion: Int
  /// By client and key, the context of the last get; nil if puts pass none.
  private var contexts: [[String: CausalContext]]?

  init(_ trial: Trial, clients: Int, keys: Int) {
    let swarm = Swarm(trial)
    self.keys = keys
    names = swarm.storeKeys(count: 2)
    values = StoreValues(swarm)
    deletionsPartsPerMillion = swarm.shape("deletions", 0, or: 200_000, 500_000)
    contexts = swarm.shapeHas("contexts") ? Array(repeating: [:], count: clients) : nil
    checker = RegisterChecker(trial)
    pool = ClientPool(trial, clients: clients, timeoutMilliseconds: StoreBounds.answerMilliseconds)
    writeCounts = Array(repeating: 0, count: clients)
  }

  // MARK: At random

  func idle(withinMilliseconds limit: Int) throws {
    let rests = pool.clients.filter { pool.operation(of: $0) == nil }.map { pool.restsUntil[$0] }
    try trial.idle(untilMilliseconds: rests.min() ?? .max, withinMilliseconds: limit)
  }

  func takeTurn(_ number: Int) {
    let up = trial.nodes.filter { trial.isUp[$0] }
    guard !up.isEmpty else { return }
    pool.rest(number, milliseconds: 0...40)
    let kind = trial.choices.chance(partsPerMillion: 500_000) ? Kind.get : .put
    let key = trial.choices.next(in: 0...(keys - 1))
    let node = trial.choices.element(of: up)
    guard trial.takesRequest(about: ["client \(number)", "key \(key)"]) else { return }
    trial.note(operation: kind == .get ? "linearizable-get" : "linearizable-put")
    send(kind, key, by: number, through: node)
  }

  /// Injects or ends one random fault.
  func disturb() {
    switch trial.choices.next(in: 0...4) {
    case 0: trial.crash(trial.choices.element(of: Array(trial.nodes)))
    case 1:
      let shuffled = trial.choices.shuffled(Array(trial.nodes))
      let cut = trial.choices.next(in: 1...(trial.nodeCount - 1))
      trial.partition([Array(shuffled[..<cut]), Array(shuffled[cut...])])
    case 2: trial.slow(trial.choices.element(of: Array(trial.nodes)))
    case 3: trial.boot(trial.nodes.filter { !trial.isUp[$0] })
    default: trial.heal()
    }
  }

  // MARK: Requirements

  /// Requires that an operation succeeds in time, also while other clients' puts of the key are pending on the same node.
  func requireSuccess(
    _ kind: Kind, _ key: Int, through node: Int, besidePuts count: Int = 0, _ why: @autoclosure () -> Text
  ) throws {
    for client in 0..<count { send(.put, key, by: client + 1, through: node) }
    let start = trial.nowMilliseconds
    let (request, succeeded) = try perform(kind, key, through: node)
    let elapsed = trial.nowMilliseconds - start
    try checker.requireSuccess(
      succeeded, of: kind, names[key], afterMilliseconds: elapsed, in: request, when: why())
  }

  /// Requires that an operation does not succeed.
  func forbid(_ kind: Kind, _ key: Int, through node: Int, _ why: @autoclosure () -> Text) throws {
    let (request, succeeded) = try perform(kind, key, through: node)
    if succeeded { throw checker.unexpectedSuccess(of: kind, names[key], in: request, when: why()) }
  }

  private func perform(_ kind: Kind, _ key: Int, through node: Int) throws -> (
    request: SentRequest, succeeded: Bool
  ) {
    let operation = send(kind, key, by: 0, through: node)
    _ = try awaitReply(to: operation)
    return (operation.attempts[0], trial.clientOperations[operation.details].output != nil)
  }

  /// Reads a put whose coordinator crashed, through that node and then from the others alone. Once a get has returned a
  /// write, every later one must.
  func requireHalfWrittenPut(_ key: Int) throws {
    let holders = trial.choices.shuffled(try locate(key))
    // A deletion shows only over an earlier value, and a crash right after the first write leaves the fewest copies.
    let overwrites = Swarm(trial).shape("overwrites", false, or: true, true, true)
    if overwrites {
      _ = try perform(.put, key, through: holders[0])
      try trial.pass(milliseconds: 100)
    }
    let strike = trial.planCrash(of: holders[0]) { hit, _ in
      overwrites ? hit.afterFirstWrite : 0...hit.effects.count
    }
    let isInterrupted = try !perform(.put, key, through: holders[0]).succeeded && trial.hits(of: strike) > 0
    trial.unwatch(strike)
    trial.boot(trial.nodes.filter { !trial.isUp[$0] })
    for pair in [holders.prefix(2), holders.suffix(2)] {
      trial.isolate(trial.nodes.filter { !pair.contains($0) })
      try requireSuccess(.get, key, through: holders[1], "two of the key's three replicas are reachable")
      if isInterrupted, trial.clientOperations.last?.output == .value("v\(writes)") { trial.reachSituation() }
      if Swarm(trial).shapeHas("restart-after-write-back") {
        try trial.always { try trial.restartForAudit(holders) }
      }
      trial.heal()
    }
  }

  /// Cuts all links as soon as a replica persists a put, until the put has its reply. Then reads from each majority.
  func putWithPartitionBetweenRounds(_ key: Int) throws {
    let holders = trial.choices.shuffled(try locate(key))
    let watches = holders.map { holder in
      trial.watch(Watch(.persisted, on: holder)) { [unowned trial] _, _ in trial.isolate(Array(trial.nodes)) }
    }
    _ = try perform(.put, key, through: trial.choices.next(in: trial.nodes))
    for watch in watches { trial.unwatch(watch) }
    for (index, holder) in holders.enumerated() {
      trial.isolate([holders[(index + 1) % holders.count]])
      _ = try perform(.get, key, through: holder)
    }
    trial.heal()
    try checker.checkHistory()
  }

  /// Requires a get through a replica to succeed although the replica that answers it first crashes right afterwards.
  func requireGet(_ key: Int, through node: Int, despiteCrashOf first: Int) throws {
    let slower = LinkProfile(delayMicroseconds: 30_000...40_000)
    for other in trial.nodes where other != node && other != first {
      trial.command(.setLink(from: other, to: node, slower))
    }
    let strike = trial.planCrash(of: first, at: .sent, peer: node) { hit, _ in
      hit.effects.count...hit.effects.count
    }
    try requireSuccess(.get, key, through: node, "two of the key's three replicas are reachable")
    if trial.hits(of: strike) > 0 { trial.reachSituation() }
    trial.setAllLinks(LinkProfile())
    try trial.endCrashes()
  }

  /// The nodes that hold a key's replicas.
  func locate(_ key: Int) throws -> [Int] {
    let request = trial.send(StoreRequest.locate(names[key]), to: 1, client: writeCounts.count + 1)
    guard case .replicas(let nodes)? = try request.awaitReply(withinMilliseconds: 10) as StoreReply?,
      nodes.count == min(StoreBounds.replicas, trial.nodeCount)
    else { throw NotExercised("n1 did not report the replicas of a key") }
    return nodes.map(\.number)
  }

  // MARK: Requests and replies

  @discardableResult
  private func send(_ kind: Kind, _ key: Int, by number: Int, through node: Int) -> ClientOperation<Int> {
    let name = names[key]
    let body: StoreRequest
    let input: KeyValueInput
    switch kind {
    case .get:
      body = .get(name, .linearizable)
      input = .get(name)
    case .put:
      writes += 1
      writeCounts[number] += 1
      let deletes =
        deletionsPartsPerMillion > 0 && trial.choices.chance(partsPerMillion: deletionsPartsPerMillion)
      let value = deletes ? nil : values.value("v\(writes)", &trial.choices)
      // Numbers that increase across all clients would happen to work as timestamps.
      let version = StoreVersion(WriteID(client: number + 1, number: writeCounts[number]), value)
      body = .put(name, version, contexts?[number][name] ?? .none, .linearizable)
      input = value.map { .put(name, $0) } ?? .delete(name)
    }
    let operation = pool.begin(trial.clientOperations.count, sending: body, to: node, by: number)
    trial.clientOperations.append(
      Operation(id: operation.details, client: number + 1, call: trial.nextInstant, input: input))
    return operation
  }

  func receive(_ reply: StoreReply, to attempt: Attempt<Int>) -> AfterReply {
    if case .found(_, let context) = reply {
      contexts?[attempt.request.client - 1][trial.clientOperations[attempt.details].input.key] = context
    }
    return .close
  }

  func retry(interrupted operation: ClientOperation<Int>) {
    pool.close(operation)
    checker.end(operation.details, .unknown, at: trial.nowMicroseconds)
  }
}
