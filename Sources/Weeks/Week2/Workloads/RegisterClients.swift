import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Clients that use each key of a store as one register, in its linearizable mode. They leave a history that is judged by
/// `Linearizability`.
final class RegisterClients: OldWorkload {
  enum Kind { case get, put }

  /// A request, with the index of its operation in the history.
  typealias Open = OldSentRequest<Int>

  let pool: OldClientPool<Int>
  private let keys: Int
  /// How many puts each client has made.
  private var writeCounts: [Int]
  private var writes = 0
  /// What a client asked for last.
  private var latest: Violation.Witness?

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
    pool = OldClientPool(trial, clients: clients, timeoutMilliseconds: StoreBounds.answerMilliseconds)
    writeCounts = Array(repeating: 0, count: clients)
  }

  // MARK: At random

  func idle(withinMilliseconds limit: Int) throws {
    let rests = pool.restsUntil.indices.filter { !pool.isWaiting[$0] }.map { pool.restsUntil[$0] }
    try trial.idle(untilMilliseconds: rests.min() ?? .max, withinMilliseconds: limit)
  }

  func begin(_ number: Int) {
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

  /// A node falls, or some cannot reach each other any more, or all is well again.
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

  // MARK: Demands

  /// Demands that an operation succeeds in time, also while other clients' puts of the key are pending on the same node.
  func demand(
    _ kind: Kind, _ key: Int, through node: Int, besidePuts count: Int = 0, _ why: @autoclosure () -> Text
  ) throws {
    for client in 0..<count { send(.put, key, by: client + 1, through: node) }
    let start = trial.nowMilliseconds
    let succeeded = try perform(kind, key, through: node)
    let elapsed = trial.nowMilliseconds - start
    guard !succeeded || elapsed > StoreBounds.successMilliseconds else { return }
    let outcome: Text = succeeded ? "it took \(elapsed) ms" : "it did not succeed"
    throw Violation(
      .majorityAvailable,
      seen:
        """
        A linearizable \(kind) of \(StoreWords.key(names[key])) through n\(node) must succeed within \
        \(StoreBounds.successMilliseconds) ms when \(why()), but \(outcome).
        """,
      subjects: [Subject(.key, names[key])], nodes: [NodeID(node)],
      witnesses: [latest].compactMap(\.self))
  }

  /// Demands that an operation does not succeed.
  func forbid(_ kind: Kind, _ key: Int, through node: Int, _ why: @autoclosure () -> Text) throws {
    guard try perform(kind, key, through: node) else { return }
    throw Violation(
      .majorityRequired,
      seen: """
        A linearizable \(kind) of \(StoreWords.key(names[key])) through n\(node) must not succeed when \(why()), \
        but it did.
        """,
      subjects: [Subject(.key, names[key])], nodes: [NodeID(node)],
      witnesses: [latest].compactMap(\.self))
  }

  private func perform(_ kind: Kind, _ key: Int, through node: Int) throws -> Bool {
    let place = trial.clientOperations.count
    send(kind, key, by: 0, through: node)
    try wait { $0.details == place }
    return trial.clientOperations.indices.contains(place) && trial.clientOperations[place].output != nil
  }

  /// Reads a put that fell with its node, through that node, and then from the others alone: whoever tells of a write sees to it
  /// that everybody after him will.
  func demandHalfWritten(_ key: Int) throws {
    let holders = trial.choices.shuffled(try locate(key))
    // A deletion shows only over an earlier value, and a crash right after the first write leaves the fewest copies.
    let overwrites = trial.isComposed
    if overwrites {
      _ = try perform(.put, key, through: holders[0])
      try trial.pass(milliseconds: 100)
    }
    let strike = trial.strike(holders[0], occurrence: 1) { hit, _ in
      overwrites ? hit.afterFirstWrite : 0...hit.effects.count
    }
    let isInterrupted = try !perform(.put, key, through: holders[0]) && trial.hits(of: strike) > 0
    trial.unwatch(strike)
    trial.boot(trial.nodes.filter { !trial.isUp[$0] })
    for pair in [holders.prefix(2), holders.suffix(2)] {
      trial.isolate(trial.nodes.filter { !pair.contains($0) })
      try demand(.get, key, through: holders[1], "two of the key's three replicas are reachable")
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
    try judge()
  }

  /// Requires a get through a replica to succeed although the replica that answers it first crashes right afterwards.
  func requireGet(_ key: Int, through node: Int, despiteCrashOf first: Int) throws {
    let slower = LinkProfile(delayMicroseconds: 30_000...40_000)
    for other in trial.nodes where other != node && other != first {
      trial.command(.setLink(from: other, to: node, slower))
    }
    let strike = trial.strike(first, at: .sent, to: node, occurrence: 1) { hit, _ in
      hit.effects.count...hit.effects.count
    }
    try demand(.get, key, through: node, "two of the key's three replicas are reachable")
    if trial.hits(of: strike) > 0 { trial.reachSituation() }
    trial.setAllLinks(LinkProfile())
    try trial.endCrashes(planned: [strike])
  }

  /// The nodes that hold a key's replicas.
  func locate(_ key: Int) throws -> [Int] {
    let number = trial.request(
      StoreRequest.locate(names[key]), to: 1, client: writeCounts.count + 1, isStep: false)
    guard try trial.advance(until: { trial.replies[number] != nil }, withinMilliseconds: 10),
      let reply = trial.replies[number],
      case .replicas(let nodes) = try StoreReply(wireBytes: reply.body),
      nodes.count == min(StoreBounds.replicas, trial.nodeCount)
    else { throw NotExercised("n1 did not report the replicas of a key") }
    return nodes.map(\.number)
  }

  // MARK: Asking and hearing

  private func send(_ kind: Kind, _ key: Int, by number: Int, through node: Int) {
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
      // Numbers that increase across all clients would happen to work as timestamps.
      let writeNumber = trial.isExtended || trial.isComposed ? writeCounts[number] : writes
      let deletes = trial.isComposed && trial.choices.chance(partsPerMillion: deletionsPartsPerMillion)
      let value = deletes ? nil : values.value("v\(writes)", &trial.choices)
      let version = StoreVersion(WriteID(client: number + 1, number: writeNumber), value)
      body = .put(name, version, contexts?[number][name] ?? .none, .linearizable)
      input = value.map { .put(name, $0) } ?? .delete(name)
    }
    let open = pool.send(body, to: node, by: number, trial.clientOperations.count)
    latest = open.witness
    trial.clientOperations.append(
      Operation(id: open.details, client: open.client, call: open.callMicroseconds, input: input))
  }

  func lose(_ open: Open) { end(open, .unknown) }

  func timeOut(_ open: Open) throws {
    throw violation(
      .requestAnswered, in: open,
      seen: """
        n\(open.node) must reply to a request within \(StoreBounds.answerMilliseconds) ms unless it \
        crashes. It did not crash and has not replied.
        """)
  }

  /// A violation in the handling of a request.
  private func violation(_ requirement: Requirement, in open: Open, seen: Text) -> Violation {
    let key = Subject(.key, trial.clientOperations[open.details].input.key)
    return Violation(
      requirement, seen: seen, subjects: [key], nodes: [NodeID(open.node)], witnesses: [open.witness])
  }

  func take(_ reply: StoreReply, at time: Int, to open: Open) throws {
    switch (reply, trial.clientOperations[open.details].input) {
    case (.found(let versions, let context), .get(let key)) where versions.count <= 1:
      contexts?[open.client - 1][key] = context
      end(open, .ok(.value(versions.first?.value)), at: time)
      if trial.judgesAfterAnswer() { try judge() }
    case (.stored, .put), (.stored, .delete): end(open, .ok(.done), at: time)
    case (.failed, _): end(open, .failed, at: time)
    case (.unknown, .put), (.unknown, .delete): end(open, .unknown, at: time)
    case (.found(let versions, _), .get(let key)):
      throw violation(
        .singleVersion, in: open,
        seen:
          """
          A linearizable get must return at most one version, but n\(open.node) returned \(versions.count) \
          for key \(key): \(versions.prefix(4).map { "\($0.write)" }.joined(separator: ", ")).
          """)
    default:
      throw violation(
        .replyFitsRequest, in: open,
        seen:
          """
          n\(open.node) replied \"\(StoreWords.words(reply))\", which is not a valid reply to this \
          linearizable request.
          """)
    }
  }

  private func end(_ open: Open, _ outcome: Checkers.Outcome<KeyValueOutput>, at time: Int? = nil) {
    trial.clientOperations[open.details].outcome = outcome
    trial.clientOperations[open.details].return = max(
      time ?? trial.nowMicroseconds, open.callMicroseconds)
  }

  // MARK: Judging

  func judge() throws {
    let history: KeyValueHistory
    do { history = try KeyValueHistory(trial.clientOperations) } catch {
      throw LabError("the client history is invalid: \(error)")
    }
    try trial.require(Linearizability(KeyValueModel()).check(history).citing(.linearizableKeys))
  }
}
