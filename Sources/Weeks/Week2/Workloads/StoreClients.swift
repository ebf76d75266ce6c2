import Checkers
import LabKit
import Runner
import Workloads

/// Clients of a store without a leader. They read, and pass on with what they write what they have read; they leave a history
/// of each key.
final class StoreClients: ClientWorkload {
  private struct Client {
    var writes = 0
    /// For each key the last read that was answered, and its context.
    var contexts: [Int: (read: Int, context: CausalContext)] = [:]
    var answer = StoreAnswer.none
  }

  let pool: ClientPool<StoreOperation>
  let checker: StoreChecker
  var behaviour: StoreBehaviour
  private var clients: [Client]
  /// Whom the clients ask.
  var reachable: [Int]
  /// How many operations have succeeded.
  private(set) var succeeded = 0
  private var isClosing = false
  /// Knows the members, which change only in 2F.
  let viewService: ViewService
  /// What the random phases and the audit may require of the store.
  let level: StoreLevel
  /// The rules that this scenario tests beyond its level.
  let topics: Set<StoreTopic>
  /// Keys outside the histories, which the audit reads too.
  var manyKeys: ManyKeys?
  /// Whether `diskKeys` are collected in every seed, and not only in some.
  var recordsDiskKeys: Bool = false
  /// The keys under which nodes have persisted something.
  var diskKeys: Set<String> = []
  /// How many writes `writeBackgroundKeys` has sent.
  var backgroundWrites: Int = 0
  private let values: StoreValues

  init(
    _ trial: Trial, _ behaviour: StoreBehaviour = StoreBehaviour(), level: StoreLevel = .quorums,
    topics: Set<StoreTopic> = []
  ) {
    self.level = level
    self.topics = topics
    viewService = ViewService(trial)
    values = topics.contains(.unusualValues) ? StoreValues(Swarm(trial)) : .unique
    let count = behaviour.clients + behaviour.oneTimeClients
    pool = ClientPool(trial, clients: count, timeoutMilliseconds: StoreBounds.answerMilliseconds)
    for index in 0..<behaviour.oneTimeClients { pool.restsUntil[behaviour.clients + index] = 100 * index }
    self.behaviour = behaviour
    let keys =
      topics.contains(.unusualKeys)
      ? Swarm(trial).storeKeys(count: behaviour.keys) : (0..<behaviour.keys).map(Self.key)
    checker = StoreChecker(trial, keys: keys, behaviour.concurrency, viewService)
    clients = Array(repeating: Client(), count: count)
    reachable = Array(trial.nodes)
  }

  /// The keys that clients do not choose at random.
  var restingKeys: Range<Int> { (behaviour.busyKeys ?? behaviour.keys)..<behaviour.keys }

  static func key(_ number: Int) -> String { "cart\(number)" }

  /// What a key is called in this seed.
  func name(of key: Int) -> String { key < histories.count ? histories[key].key : Self.key(key) }

  var histories: [VersionHistory] { checker.histories }

  /// How many replicas a key has.
  var replicas: Int { checker.replicas }

  /// How many replicas of every key can still run. In 2F, a lost node is replaced.
  var survivingReplicas: Int { level == .membership ? replicas : replicas - trial.lostNodes.count }

  func quorums(of key: Int) -> (write: Int, read: Int) {
    let (write, read) = behaviour.quorums[key % behaviour.quorums.count]
    return (min(write, replicas), min(read, replicas))
  }

  // MARK: At random

  /// Lets the clients work until so many more operations have succeeded.
  func work(untilSucceeded count: Int, withinMilliseconds limit: Int = 15_000) throws {
    let goal = succeeded + count
    let isDone = try work(until: { succeeded >= goal }, withinMilliseconds: limit)
    guard !isDone else { return }
    throw checker.tooFewSuccesses(
      count - goal + succeeded, of: count, withinMilliseconds: limit, waiting: pool.openOperations)
  }

  /// Like `work(until:withinMilliseconds:)`, for a condition that depends on the time.
  func work(polling condition: () throws -> Bool, withinMilliseconds limit: Int) throws -> Bool {
    try trial.driveClients(until: condition, withinMilliseconds: limit) {
      try step(until: trial.nowMilliseconds + trial.moment(before: $0))
    }
  }

  func takeTurn(_ number: Int) {
    let up = reachable.filter { trial.isUp[$0] }
    guard !up.isEmpty, behaviour.busyKeys != 0 else { return }
    pool.rest(number, milliseconds: behaviour.restMilliseconds)
    let node = behaviour.usesOneCoordinator ? up[0] : up[trial.choices.next(in: 0...(up.count - 1))]
    let key = trial.choices.next(in: 0...((behaviour.busyKeys ?? behaviour.keys) - 1))
    let writes = trial.choices.chance(partsPerMillion: 500_000)
    let isBlind = trial.choices.chance(partsPerMillion: behaviour.blindPartsPerMillion)
    let isDeletion = trial.choices.chance(partsPerMillion: behaviour.deletionsPartsPerMillion)
    let quorum = behaviour.drawsQuorumSizes ? trial.choices.next(in: 1...replicas) : nil
    if behaviour.drawsQuorumKinds { behaviour.isSloppy = trial.choices.chance(partsPerMillion: 500_000) }
    guard trial.takesRequest(about: ["client \(number)", name(of: key)]) else { return }
    // A client reads a key before its first write.
    if writes, isBlind || clients[number].contexts[key] != nil {
      openWrite(key, by: number, through: node, quorum: quorum, deletes: isDeletion, passesContext: !isBlind)
      if number >= behaviour.clients { pool.restsUntil[number] = .max }
    } else {
      openRead(key, by: number, through: node, quorum: quorum ?? quorums(of: key).read)
    }
  }

  // MARK: One by one

  /// Reads a key and waits for the answer.
  ///
  /// `knowsEverything`: the answer must know of all that was acknowledged before, whatever its quorum.
  @discardableResult
  func read(
    _ key: Int, by client: Int = 0, through node: Int, quorum: Int? = nil, knowsEverything: Bool = false
  ) throws -> StoreAnswer {
    openRead(
      key, by: client, through: node, quorum: quorum ?? quorums(of: key).read,
      knowsEverything: knowsEverything)
    return try awaitAnswer(to: client)
  }

  /// Writes a key, with the context of the client's last read of it, and waits for the answer.
  @discardableResult
  func write(
    _ key: Int, by client: Int = 0, through node: Int, quorum: Int? = nil, deletes: Bool = false
  ) throws -> StoreAnswer {
    openWrite(key, by: client, through: node, quorum: quorum, deletes: deletes)
    return try awaitAnswer(to: client)
  }

  private func awaitAnswer(to client: Int) throws -> StoreAnswer {
    while let operation = pool.operation(of: client) { _ = try awaitReply(to: operation) }
    return clients[client].answer
  }

  // MARK: Requirements

  /// Requires that a read succeeds in time, through any node in reach if none is named.
  ///
  /// `nodes`: how many are in reach, if not all.
  func requireRead(
    _ key: Int, by client: Int, through node: Int? = nil, quorum: Int? = nil, nodes: Int? = nil
  ) throws {
    let node = node ?? trial.choices.element(of: reachable)
    let quorum = quorum ?? quorums(of: key).read
    try requireSuccess(
      of: checker.reading(key, node, quorum, isSloppy: behaviour.isSloppy), nodes: nodes ?? replicas
    ) {
      try read(key, by: client, through: node, quorum: quorum)
    }
  }

  /// Requires that a write succeeds in time, through any node in reach if none is named.
  func requireWrite(
    _ key: Int, by client: Int, through node: Int? = nil, quorum: Int? = nil, deletes: Bool = false,
    nodes: Int? = nil
  ) throws {
    let node = node ?? trial.choices.element(of: reachable)
    let quorum = quorum ?? quorums(of: key).write
    try requireSuccess(
      of: checker.writing(key, node, quorum, isSloppy: behaviour.isSloppy), nodes: nodes ?? replicas
    ) {
      try write(key, by: client, through: node, quorum: quorum, deletes: deletes)
    }
  }

  /// Sends one node three writes and a read of a key together. With the topic `concurrentRequests`, all must succeed.
  func sendConcurrentRequests(_ key: Int, through node: Int) throws {
    for client in clients.indices.prefix(4) {
      if client == 1 {
        openRead(key, by: client, through: node, quorum: min(quorums(of: key).read, survivingReplicas))
      } else {
        openWrite(key, by: client, through: node, quorum: min(quorums(of: key).write, survivingReplicas))
      }
    }
    let operations = pool.openOperations
    try settle()
    guard topics.contains(.concurrentRequests) else { return }
    for operation in operations {
      try checker.requireSuccess(
        clients[operation.details.sender].answer, of: operation, oneOf: operations.count)
    }
  }

  /// Requires that a node, asked alone and strictly, answers and knows of all that was acknowledged.
  func requireVersions(of key: Int, at node: Int) throws -> [StoreVersion] {
    trial.isolateToProbe(node)
    let answer = try requireSuccess(of: checker.probing(key, at: node), nodes: 1) {
      try read(key, through: node, quorum: 1, knowsEverything: true)
    }
    trial.heal()
    guard case .found(let versions) = answer else { return [] }
    return versions
  }

  /// Requires a read not to succeed, because only so many nodes are reachable.
  func forbidRead(_ key: Int, by client: Int, through node: Int, quorum: Int, nodes: Int) throws {
    let answer = try read(key, by: client, through: node, quorum: quorum)
    try checker.requireFailure(
      answer, of: checker.reading(key, node, quorum, isSloppy: behaviour.isSloppy), nodes: nodes)
  }

  /// Requires a write not to succeed, because only so many nodes are reachable.
  func forbidWrite(_ key: Int, by client: Int, through node: Int, quorum: Int, nodes: Int) throws {
    let answer = try write(key, by: client, through: node, quorum: quorum)
    try checker.requireFailure(
      answer, of: checker.writing(key, node, quorum, isSloppy: behaviour.isSloppy), nodes: nodes)
  }

  @discardableResult
  private func requireSuccess(
    of request: @autoclosure () -> Text, nodes: Int, _ perform: () throws -> StoreAnswer
  ) throws -> StoreAnswer {
    let start = trial.nowMilliseconds
    let answer = try perform()
    try checker.requireSuccess(
      answer, of: request(), afterMilliseconds: trial.nowMilliseconds - start, nodes: nodes)
    return answer
  }

  // MARK: Asking

  /// Reads a key and does not wait for the answer. The client has nothing else open.
  func openRead(
    _ key: Int, by client: Int, through node: Int, quorum: Int, knowsEverything: Bool = false
  ) {
    let isSloppy = behaviour.isSloppy && !knowsEverything
    trial.note(operation: isSloppy ? "sloppy-get" : "get")
    let body = StoreRequest.get(name(of: key), isSloppy ? .sloppy(quorum) : .strict(quorum))
    let strictReplicas = isSloppy ? 0 : quorum
    let overlaps = knowsEverything ? nil : strictReplicas
    send(StoreOperation(kind: .read(overlaps: overlaps), key: key, body: body, sender: client), through: node)
  }

  /// The request that a client is waiting for.
  func pendingRequest(of client: Int) -> SentRequest? { pool.operation(of: client)?.attempts.last }

  /// Writes a key and does not wait for the answer.
  func openWrite(
    _ key: Int, by client: Int, through node: Int, quorum: Int? = nil, deletes: Bool = false,
    passesContext: Bool = true
  ) {
    trial.note(operation: (behaviour.isSloppy ? "sloppy-" : "") + (deletes ? "delete" : "put"))
    clients[client].writes += 1
    let write = WriteID(client: client + 1, number: clients[client].writes)
    let version = StoreVersion(write, deletes ? nil : values.value("v\(write)", &trial.choices))
    let known = passesContext ? clients[client].contexts[key] : nil
    let quorum = quorum ?? quorums(of: key).write
    let place = histories[key].writes.count
    checker.histories[key].writes.append(
      VersionHistory.Write(
        name: "\(write)", value: version.value, client: client + 1, context: known?.read, quorum: quorum,
        callMicroseconds: trial.nextInstant))
    checker.histories[key].writes[place].isSloppy = behaviour.isSloppy
    let body = StoreRequest.put(
      name(of: key), version, known?.context ?? .none, behaviour.isSloppy ? .sloppy(quorum) : .strict(quorum))
    send(StoreOperation(kind: .write(place), key: key, body: body, sender: client), through: node)
  }

  private func send(_ details: StoreOperation, through node: Int) {
    checker.latest = pool.begin(details, sending: details.body, to: node, by: details.sender)
    if case .write(let index) = details.kind {
      checker.histories[details.key].writes[index].node = NodeID(node)
    }
  }

  // MARK: Replies

  func receive(_ reply: StoreReply, to attempt: Attempt<StoreOperation>) -> AfterReply {
    let client = attempt.details.sender
    switch reply {
    case .found(let versions, let context):
      succeeded += 1
      clients[client].answer = .found(versions)
      clients[client].contexts[attempt.details.key] = (
        histories[attempt.details.key].reads.count - 1, context
      )
    case .stored:
      succeeded += 1
      clients[client].answer = .stored
    case .unknown:
      retry(interrupted: attempt.operation)
      clients[client].answer = .unknown
    default: clients[client].answer = .failed
    }
    return .close
  }

  /// The outcome of an operation is not known. Some clients send a write again.
  func retry(interrupted operation: ClientOperation<StoreOperation>) {
    let details = operation.details
    pool.close(operation)
    clients[details.sender].answer = .none
    guard case .write(let place) = details.kind, !isClosing,
      trial.choices.chance(partsPerMillion: behaviour.repeatsPartsPerMillion)
    else { return }
    let up = reachable.filter { trial.isUp[$0] }
    guard
      let node = Swarm(trial).shapeHas("retries-through-any-node")
        ? trial.choices.shuffled(up).first : up.first(where: { $0 != operation.attempts.last?.node })
    else { return }
    checker.histories[details.key].writes[place].isRepeated = true
    send(details, through: node)
  }

  // MARK: The end

  /// Lets every operation end that is open.
  func settle() throws {
    isClosing = true
    defer { isClosing = false }
    try drain()
  }

  /// Ends every operation that is open, reads every key through every node, and checks the histories. All nodes are up and
  /// reach each other.
  func close() throws {
    try settle()
    for key in 0..<behaviour.keys {
      for node in reachable where trial.isUp[node] {
        try requireRead(key, by: 0, through: node, nodes: survivingReplicas)
      }
    }
    try checker.checkHistories()
  }

  /// Faults end; requests succeed again, and the histories are checked.
  func closeInCalm() throws {
    try trial.always {
      try repairCluster()
      try work(untilSucceeded: 20)
      try close()
    }
  }

  // MARK: Crashes

  /// Crashes a node right after its next reply to a client.
  func planCrashAfterReply(_ node: Int) {
    trial.planCrash(of: node, at: .replied) { hit, effect in
      let count = (effect ?? hit.effects.count - 1) + 1
      return count...count
    }
  }

  /// Cancels the planned crashes, and restarts the reachable nodes that are down.
  func restartCrashedMembers() throws {
    trial.cancelPlannedCrashes()
    trial.boot(reachable.filter { !trial.isUp[$0] })
    try trial.advance(milliseconds: 1)
  }

  /// No more faults: every node runs, and they reach each other.
  func repairCluster() throws {
    trial.healNetwork()
    try restartCrashedMembers()
    keepAllUp()
  }

  /// In a smaller run a boot may be left out, or a crash may have been due just before the restarts.
  func keepAllUp() {
    for node in reachable where !trial.isUp[node] { trial.commandAlways(.boot(node: node)) }
  }

  // MARK: Where keys are

  /// The nodes that hold a key's replicas, by the word of one node.
  func locate(_ key: String, askingNode node: Int) throws -> [Int] {
    try awaitReplicas(of: key, askLocation(of: key, node))
  }

  /// The nodes that hold the replicas of each key, by the word of each node.
  func locate(_ keys: [String], askingNodes nodes: [Int]) throws -> [Int: [[Int]]] {
    let asked = nodes.map { node in (node, keys.map { ($0, askLocation(of: $0, node)) }) }
    var lists: [Int: [[Int]]] = [:]
    for (node, requests) in asked {
      lists[node] = try requests.map { try awaitReplicas(of: $0, $1) }
    }
    return lists
  }

  private func askLocation(of key: String, _ node: Int) -> SentRequest {
    trial.send(StoreRequest.locate(key), to: node, client: clients.count + 1)
  }

  private func awaitReplicas(of key: String, _ request: SentRequest) throws -> [Int] {
    guard let reply: StoreReply = try request.awaitReply(withinMilliseconds: 10) else {
      throw NotExercised("n\(request.node) did not reply")
    }
    return try checker.replicas(of: key, in: reply, from: request.node)
  }
}
