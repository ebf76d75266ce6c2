import Checkers
import LabKit
import Runner
import Workloads

/// What a client was told, as far as it concerns the one who asked.
enum StoreAnswer: Equatable {
  case found([StoreVersion])
  case stored
  case failed
  case unknown
  /// The node fell before it answered.
  case none

  /// How a request that had to succeed in time went wrong; nil if it did not.
  func failure(afterMilliseconds elapsed: Int) -> Text? {
    switch self {
    case .found, .stored: elapsed <= StoreBounds.successMilliseconds ? nil : "it took \(elapsed) ms"
    case .failed: "the reply was \"failed\""
    case .unknown: "the reply was \"unknown\""
    case .none: "the node crashed before replying"
    }
  }
}

/// Clients of a store without a leader. They read, and pass on with what they write what they have read; they leave a history
/// of each key.
final class StoreClients: OldWorkload {
  typealias Open = OldSentRequest<Details>

  struct Details {
    enum Kind {
      /// `overlaps`: how many replicas answer it; nil if it must know everything.
      case read(overlaps: Int?)
      case write(Int)
    }

    let kind: Kind
    let key: Int
    /// The request as it was sent.
    let body: StoreRequest
    let sender: Int
  }

  private struct Client {
    var writes = 0
    /// For each key the last read that was answered, and its context.
    var contexts: [Int: (read: Int, context: CausalContext)] = [:]
    var answer = StoreAnswer.none
  }

  let pool: OldClientPool<Details>
  var behaviour: StoreBehaviour
  private(set) var histories: [VersionHistory]
  private var clients: [Client]
  /// Whom the clients ask.
  var reachable: [Int]
  /// How many operations have succeeded.
  private(set) var succeeded = 0
  private var isClosing = false
  /// What a client asked for last.
  private var latest: Open?
  /// While replicas are probed for read repair, the read that had to repair them.
  var repairingRead: Int?
  /// Knows the members, which change only in 2F.
  let viewService: ViewService
  /// What the driver may require of the store.
  let level: StoreLevel
  /// Keys outside the histories, which the audit reads too.
  var manyKeys: ManyKeys?
  /// The keys under which nodes have persisted something since `recordDiskKeys`.
  var diskKeys: Set<String> = []
  /// How many writes `writeBackgroundKeys` has sent.
  var backgroundWrites: Int = 0
  private let values: StoreValues

  init(_ trial: Trial, _ behaviour: StoreBehaviour = StoreBehaviour(), level: StoreLevel = .quorums) {
    self.level = level
    viewService = ViewService(trial)
    values = StoreValues(Swarm(trial))
    let count = behaviour.clients + behaviour.oneTimeClients
    pool = OldClientPool(trial, clients: count, timeoutMilliseconds: StoreBounds.answerMilliseconds)
    for index in 0..<behaviour.oneTimeClients { pool.restsUntil[behaviour.clients + index] = 100 * index }
    self.behaviour = behaviour
    histories = Swarm(trial).storeKeys(count: behaviour.keys).map(VersionHistory.init)
    clients = Array(repeating: Client(), count: count)
    reachable = Array(trial.nodes)
  }

  /// Boots all nodes, and makes these clients the run's driver.
  func start() throws {
    trial.register(self)
    if Swarm(trial).shape("disk-keys", false, or: false, true) { recordDiskKeys() }
    try trial.start()
  }

  /// The keys that clients do not choose at random.
  var restingKeys: Range<Int> { (behaviour.busyKeys ?? behaviour.keys)..<behaviour.keys }

  static func key(_ number: Int) -> String { "cart\(number)" }

  /// What a key is called in this seed.
  func name(of key: Int) -> String { key < histories.count ? histories[key].key : Self.key(key) }

  private func shown(_ key: Int) -> String { StoreWords.key(name(of: key)) }

  /// How many replicas a key has.
  var replicas: Int { min(StoreBounds.replicas, trial.nodeCount) }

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
    let isDone = try trial.driveClients(until: { succeeded >= goal }, withinMilliseconds: limit) {
      try step(within: $0 - trial.nowMilliseconds)
    }
    guard !isDone else { return }
    let oldest = pool.inFlight.min { ($0.callMicroseconds, $0.client) < ($1.callMicroseconds, $1.client) }
    throw violation(
      .requestsSucceed, in: oldest ?? latest,
      seen: """
        \(count) requests must succeed within a fault-free period of \(limit / 1_000) s, but only \
        \(count - goal + succeeded) did.
        """)
  }

  /// Lets the clients work until a condition holds, or for so long; whether it does.
  func work(until condition: () throws -> Bool, withinMilliseconds limit: Int) throws -> Bool {
    // The condition may rest on the time.
    try trial.driveClients(until: condition, withinMilliseconds: limit) {
      try step(within: trial.moment(before: $0))
    }
  }

  func begin(_ number: Int) {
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
    // Who has never read a key reads it first.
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
    try wait { $0.sender == client }
    return clients[client].answer
  }

  // MARK: Demands

  /// Demands that an operation succeeds in time: so many of the key's replicas, or of all nodes where the quorum is sloppy,
  /// are in reach.
  private func demand(_ words: @autoclosure () -> Text, nodes: Int, _ operation: () throws -> StoreAnswer)
    throws
  {
    let start = trial.nowMilliseconds
    let answer = try operation()
    guard let outcome = answer.failure(afterMilliseconds: trial.nowMilliseconds - start) else { return }
    throw violation(
      isLatestSloppy ? .sloppyQuorumAvailable : .quorumAvailable, in: latest,
      seen: """
        \(words()) must succeed within \(StoreBounds.successMilliseconds) ms when it can reach \
        \(inReach(nodes)), but \(outcome).
        """)
  }

  /// Demands that an operation does not succeed: only so many are in reach.
  private func forbid(_ words: @autoclosure () -> Text, nodes: Int, _ operation: () throws -> StoreAnswer)
    throws
  {
    switch try operation() {
    case .failed, .unknown, .none: return
    case .found, .stored:
      throw violation(
        isLatestSloppy ? .sloppyQuorumRequired : .quorumRequired, in: latest,
        seen: "\(words()) must not succeed when it can reach only \(inReach(nodes)), but it did.")
    }
  }

  /// A probe of one replica is strict, even if the clients use sloppy quorums.
  private var isLatestSloppy: Bool {
    switch latest?.body {
    case .get(_, .sloppy), .put(_, _, _, .sloppy): true
    default: false
    }
  }

  private func inReach(_ nodes: Int) -> Text {
    isLatestSloppy ? "\(nodes) of the cluster's nodes" : "\(nodes) of the key's replicas"
  }

  /// Demands that a read succeeds in time, through any node in reach if none is named.
  ///
  /// `nodes`: how many are in reach, if not all.
  func demandRead(
    _ key: Int, by client: Int, through node: Int? = nil, quorum: Int? = nil, nodes: Int? = nil
  ) throws {
    let node = node ?? trial.choices.element(of: reachable)
    let quorum = quorum ?? quorums(of: key).read
    try demand(reading(key, node, quorum), nodes: nodes ?? replicas) {
      try read(key, by: client, through: node, quorum: quorum)
    }
  }

  /// Demands that a write succeeds in time, through any node in reach if none is named.
  func demandWrite(
    _ key: Int, by client: Int, through node: Int? = nil, quorum: Int? = nil, deletes: Bool = false,
    nodes: Int? = nil
  ) throws {
    let node = node ?? trial.choices.element(of: reachable)
    let quorum = quorum ?? quorums(of: key).write
    try demand(writing(key, node, quorum), nodes: nodes ?? replicas) {
      try write(key, by: client, through: node, quorum: quorum, deletes: deletes)
    }
  }

  /// Requires three writes and a read of a key to succeed although they are pending on one node together.
  func requireConcurrentRequests(_ key: Int, through node: Int) throws {
    for client in clients.indices.prefix(4) {
      if client == 1 {
        openRead(key, by: client, through: node, quorum: min(quorums(of: key).read, survivingReplicas))
      } else {
        openWrite(key, by: client, through: node, quorum: min(quorums(of: key).write, survivingReplicas))
      }
    }
    let requests = pool.inFlight
    try settle()
    for request in requests {
      let end = trial.replies[request.number]?.timeMicroseconds ?? trial.nowMicroseconds
      let elapsed = (end - request.callMicroseconds) / 1_000
      guard let outcome = clients[request.sender].answer.failure(afterMilliseconds: elapsed) else { continue }
      throw violation(
        .requestsSucceed, in: request,
        seen: """
          \(requests.count) requests for \(shown(key)) reached n\(node) together, and a quorum was reachable. \
          The request \"\(StoreWords.words(request.body))\" must succeed within \
          \(StoreBounds.successMilliseconds) ms, but \(outcome).
          """)
    }
  }

  /// Demands that a node, asked alone and strictly, answers, and by default that it knows of all that was acknowledged.
  func demandKnowledge(of key: Int, at node: Int, knowsEverything: Bool = true) throws -> [StoreVersion] {
    var found: [StoreVersion] = []
    trial.isolateToProbe(node)
    try demand("A read of \(shown(key)) with R = 1 through its replica n\(node)", nodes: 1) {
      let answer = try read(key, through: node, quorum: 1, knowsEverything: knowsEverything)
      if case .found(let versions) = answer { found = versions }
      return answer
    }
    trial.heal()
    return found
  }

  func forbidRead(_ key: Int, by client: Int, through node: Int, quorum: Int, nodes: Int) throws {
    try forbid(reading(key, node, quorum), nodes: nodes) {
      try read(key, by: client, through: node, quorum: quorum)
    }
  }

  func forbidWrite(_ key: Int, by client: Int, through node: Int, quorum: Int, nodes: Int) throws {
    try forbid(writing(key, node, quorum), nodes: nodes) {
      try write(key, by: client, through: node, quorum: quorum)
    }
  }

  private func reading(_ key: Int, _ node: Int, _ quorum: Int) -> Text {
    behaviour.isSloppy
      ? "A sloppy-quorum read of \(shown(key)) through n\(node) with R = \(quorum)"
      : "A strict-quorum read of \(shown(key)) through n\(node) with R = \(quorum)"
  }

  private func writing(_ key: Int, _ node: Int, _ quorum: Int) -> Text {
    behaviour.isSloppy
      ? "A sloppy-quorum write of \(shown(key)) through n\(node) with W = \(quorum)"
      : "A strict-quorum write of \(shown(key)) through n\(node) with W = \(quorum)"
  }

  // MARK: Asking

  /// Reads a key and does not wait for the answer. The client has nothing else open.
  func openRead(
    _ key: Int, by client: Int, through node: Int, quorum: Int, knowsEverything: Bool = false
  ) {
    let isSloppy = behaviour.isSloppy && !knowsEverything
    trial.note(operation: isSloppy ? "sloppy-get" : "get")
    let body = StoreRequest.get(name(of: key), isSloppy ? .sloppy(quorum) : .strict(quorum))
    let overlaps = knowsEverything ? nil : isSloppy ? 0 : quorum
    send(Details(kind: .read(overlaps: overlaps), key: key, body: body, sender: client), through: node)
  }

  /// The number of the request that a client is waiting for.
  func pendingRequest(of client: Int) -> Int? { pool.request(of: client)?.number }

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
    histories[key].writes.append(
      VersionHistory.Write(
        name: "\(write)", value: version.value, client: client + 1, context: known?.read, quorum: quorum,
        callMicroseconds: trial.nextInstant))
    histories[key].writes[place].isSloppy = behaviour.isSloppy
    let body = StoreRequest.put(
      name(of: key), version, known?.context ?? .none, behaviour.isSloppy ? .sloppy(quorum) : .strict(quorum))
    send(Details(kind: .write(place), key: key, body: body, sender: client), through: node)
  }

  private func send(_ details: Details, through node: Int) {
    latest = pool.send(details.body, to: node, by: details.sender, details)
    if case .write(let index) = details.kind { histories[details.key].writes[index].node = NodeID(node) }
  }

  /// A violation in the handling of a request, if there is one to point at.
  private func violation(_ requirement: Requirement, in request: Open?, seen: Text) -> Violation {
    guard let request else { return Violation(requirement, seen: seen) }
    return Violation(
      requirement, seen: seen, subjects: request.body.subjects, nodes: [NodeID(request.node)],
      witnesses: [request.witness])
  }

  // MARK: Hearing

  func timeOut(_ open: Open) throws {
    try trial.always {
      throw violation(
        .requestAnswered, in: open,
        seen: """
          n\(open.node) must reply to a request for \(shown(open.key)) within \
          \(StoreBounds.answerMilliseconds) ms, even if only to report a failure. It did not crash and has \
          not replied.
          """)
    }
  }

  func take(_ reply: StoreReply, at time: Int, to open: Open) throws {
    let number = open.sender
    switch (reply, open.kind) {
    case (.found(let versions, let context), .read(let overlaps)):
      succeeded += 1
      clients[number].answer = .found(versions)
      clients[number].contexts[open.key] = (histories[open.key].reads.count, context)
      var read = VersionHistory.Read(
        client: number + 1, node: NodeID(open.node), quorum: overlaps,
        callMicroseconds: open.callMicroseconds, returnMicroseconds: time,
        found: versions.map { VersionHistory.Version(name: "\($0.write)", value: $0.value) })
      read.repairedBy = repairingRead
      histories[open.key].reads.append(read)
      if trial.judgesAfterAnswer() { try judge() }
    case (.failed, .read): clients[number].answer = .failed
    case (.stored, .write(let place)):
      succeeded += 1
      clients[number].answer = .stored
      histories[open.key].writes[place].acknowledgedMicroseconds = time
    case (.failed, .write(let place)):
      clients[number].answer = .failed
      histories[open.key].writes[place].hasFailed = !histories[open.key].writes[place].isRepeated
    case (.unknown, .write):
      lose(open)
      clients[number].answer = .unknown
    default:
      throw violation(
        .replyFitsRequest, in: open,
        seen:
          """
          n\(open.node) replied \"\(StoreWords.words(reply))\", which is not a valid reply to the request \
          \"\(StoreWords.words(open.body))\".
          """)
    }
  }

  /// The outcome of an operation is not known. Some clients send a write again.
  func lose(_ open: Open) {
    clients[open.sender].answer = .none
    guard case .write(let place) = open.kind, !isClosing,
      trial.choices.chance(partsPerMillion: behaviour.repeatsPartsPerMillion)
    else { return }
    let up = reachable.filter { trial.isUp[$0] }
    guard
      let node = trial.isComposed ? trial.choices.shuffled(up).first : up.first(where: { $0 != open.node })
    else { return }
    histories[open.key].writes[place].isRepeated = true
    send(open.details, through: node)
  }

  // MARK: The end

  /// Lets every operation end that is open.
  func settle() throws {
    isClosing = true
    defer { isClosing = false }
    try drain()
  }

  /// Ends every operation that is open, reads every key through every node, and judges the histories. All nodes are up and
  /// reach each other.
  func close() throws {
    try settle()
    for key in 0..<behaviour.keys {
      for node in reachable where trial.isUp[node] {
        try demandRead(key, by: 0, through: node, nodes: survivingReplicas)
      }
    }
    try judge()
  }

  /// Faults end; requests succeed again, and the histories are judged.
  func closeInCalm() throws {
    try trial.always {
      try endFaults()
      try work(untilSucceeded: 20)
      try close()
    }
  }

  /// Judges what the clients were told so far.
  func judge() throws {
    let checker = checker(behaviour.concurrency)
    for history in histories {
      try trial.require(checker.check(history))
    }
  }

  /// Stops requiring the sloppy writes that may have been stored only on nodes that had already left.
  func excuseSloppyWrites(acknowledgedSince microseconds: Int, maxQuorum: Int) {
    for key in histories.indices {
      for (index, write) in histories[key].writes.enumerated()
      where write.isSloppy && write.quorum <= maxQuorum
        && write.acknowledgedMicroseconds ?? .max >= microseconds
      {
        histories[key].writes[index].mayBeLost = true
      }
    }
  }

  /// A checker that knows the membership changes so far.
  func checker(_ concurrency: VersionedStore.Concurrency) -> VersionedStore {
    var checker = VersionedStore(concurrency, replicas: replicas)
    checker.changes = viewService.changes
    return checker
  }

  // MARK: Nodes that fall

  private var strikes: [Int] = []

  /// Lets a node fall in the midst of a handler that asks for such an effect: after any number of its effects, or after one
  /// of `counts`.
  func strike(
    _ node: Int, at event: Watch.Event = .persisted, occurrence: Int,
    after counts: @escaping (_ hit: WatchHit, _ effect: Int?) -> ClosedRange<Int> = { hit, _ in
      0...hit.effects.count
    }
  ) {
    strikes.append(trial.strike(node, at: event, occurrence: occurrence, after: counts))
  }

  /// Crashes a node right after its next reply to a client.
  func strikeAfterReplying(_ node: Int) {
    strike(node, at: .replied, occurrence: 1) { hit, effect in
      let count = (effect ?? hit.effects.count - 1) + 1
      return count...count
    }
  }

  /// Lets each of some nodes fall where it has said or written something and has more to write.
  func strikeHalfway(_ nodes: some Sequence<Int>) { strikes += nodes.map(trial.strikeHalfway) }

  func endStrikes() {
    for strike in strikes { trial.unwatch(strike) }
    strikes = []
  }

  /// Boots the nodes that have fallen. Whoever was to fall and has not does not any more.
  func raiseTheFallen() throws {
    endStrikes()
    trial.boot(reachable.filter { !trial.isUp[$0] })
    try trial.advance(milliseconds: 1)
  }

  /// No more faults: every node runs, and they reach each other.
  func endFaults() throws {
    try trial.endFaults(restart: raiseTheFallen)
    keepAllUp()
  }

  /// In a smaller run a boot may be left out, or a node may have been told to fall just before the fallen were raised.
  func keepAllUp() {
    for node in reachable where !trial.isUp[node] { trial.commandAlways(.boot(node: node)) }
  }

  // MARK: Where keys are

  /// The nodes that hold a key's replicas, by the word of one node.
  func locate(_ key: String, askingNode node: Int) throws -> [Int] {
    try hear(location: key, askLocation(of: key, node), from: node)
  }

  /// The nodes that hold the replicas of each key, by the word of each node.
  func locate(_ keys: [String], askingNodes nodes: [Int]) throws -> [Int: [[Int]]] {
    let asked = nodes.map { node in (node, keys.map { ($0, askLocation(of: $0, node)) }) }
    var lists: [Int: [[Int]]] = [:]
    for (node, requests) in asked {
      lists[node] = try requests.map { try hear(location: $0, $1, from: node) }
    }
    return lists
  }

  private func askLocation(of key: String, _ node: Int) -> Int {
    trial.request(StoreRequest.locate(key), to: node, client: clients.count + 1, isStep: false)
  }

  private func hear(location key: String, _ request: Int, from node: Int) throws -> [Int] {
    guard try trial.advance(until: { trial.replies[request] != nil }, withinMilliseconds: 10),
      let reply = trial.replies[request]
    else { throw NotExercised("n\(node) did not reply") }
    guard case .replicas(let nodes) = try StoreReply(wireBytes: reply.body) else {
      throw Violation(
        .locateReply,
        seen:
          "n\(node) must answer a `locate` request for \(key) with `replicas`, but it sent a different reply.",
        subjects: [Subject(.key, key)], nodes: [NodeID(node)])
    }
    let numbers = nodes.map(\.number)
    guard numbers.count == replicas, Set(numbers).count == replicas, numbers.allSatisfy(trial.nodes.contains)
    else {
      throw Violation(
        .distinctReplicas,
        seen:
          """
          \(key) must have \(replicas) replicas on distinct nodes of the cluster, but n\(node) reports \
          \(numbers.map { "n\($0)" }).
          """,
        subjects: [Subject(.key, key)], nodes: [NodeID(node)])
    }
    return numbers
  }
}
