import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Clients of a key-value service: each keeps one operation open, asks again until it is answered, and leaves a history.
final class KeyValueClients {
  private struct Open {
    var place: Int
    var request: KeyValueRequest
    var deadlineMilliseconds: Int
    /// The newest request, as long as it waits for an answer.
    var newest: Int?
    var requests = 1
    /// When the client asks again, if it has no answer by then.
    var retryMilliseconds: Int
    /// Whether the client may do without it, should it be told that it will not take effect.
    var isDispensable = false
  }

  private struct Client {
    var session: UInt64
    var sequence = 0
    var node: Int
    var open: Open?
    var restsUntilMilliseconds = 0
  }

  /// A request that some node was handed, and what its client knows by now.
  private struct Attempt {
    let copy: Copy
    let isRead: Bool
    /// Whether the node took itself for the leader: others may leave it to the client to ask again elsewhere.
    let isToLeader: Bool
    let sentMicroseconds: Int

    var sentMilliseconds: Int { sentMicroseconds / 1_000 }
    var place: Int { copy.place }
    var node: Int { copy.node }
    var boot: Int { copy.boot }
  }

  /// An operation in the hands of a node. A node that is asked for it again may give all the answer that it owes to one.
  private struct Copy: Hashable {
    let place: Int
    let node: Int
    let boot: Int
  }

  let cluster: RaftCluster
  private var trial: Trial { cluster.trial }
  /// What the clients did, kept by the trial so that it outlives a failure.
  private var operations: [Operation<KeyValueInput, KeyValueOutput>] {
    _read { yield trial.clientOperations }
    _modify { yield &trial.clientOperations }
  }
  private var behaviour: ClientBehaviour
  private var clients: [Client] = []
  private var attempts: [Int: Attempt] = [:]
  /// When each copy was last answered.
  private var answersMilliseconds: [Copy: Int] = [:]
  private var repeats: [(milliseconds: Int, request: KeyValueRequest, node: Int, place: Int)] = []
  /// The writes that a node has said it did not take in, and that were not asked for again.
  private var refusals: [(copy: Copy, command: UInt64)] = []
  private var responders: [KeyValueResponder] = []
  private var unusedReplies = UnusedReplies()
  private var boots: [Int] { trial.boots }
  /// By operation, how often it was sent.
  private var sendCounts: [Int: Int] = [:]
  /// The writes that were acknowledged, oldest first.
  private var completedWrites: [(request: KeyValueRequest, place: Int)] = []
  /// The read that a node answered soonest, of those that were sent only once.
  private var fastestRead: (microseconds: Int, place: Int, node: Int)?
  private var nextSession: UInt64 = 1
  /// No new operations are begun.
  var isClosing = false
  private(set) var answered = 0
  /// How long each write took that was answered by the first node asked, in microseconds.
  private(set) var writeMicroseconds: [Int] = []

  init(_ cluster: RaftCluster, _ behaviour: ClientBehaviour = ClientBehaviour()) {
    self.cluster = cluster
    self.behaviour = behaviour
    cluster.trial.register(self)
    for _ in 0..<behaviour.clients {
      clients.append(Client(session: newSession(), node: cluster.trial.choices.next(in: cluster.trial.nodes)))
    }
  }

  private func newSession() -> UInt64 {
    defer { nextSession += 1 }
    return nextSession
  }

  // MARK: Running

  /// Lets the clients of a script continue with another behaviour.
  func resume(with behaviour: ClientBehaviour) {
    (self.behaviour, isClosing) = (behaviour, false)
    while clients.count < behaviour.clients {
      clients.append(Client(session: newSession(), node: trial.choices.next(in: trial.nodes)))
    }
    limitPatience(of: clients.indices, toMilliseconds: behaviour.patienceMilliseconds)
  }

  private func limitPatience(of numbers: some Collection<Int>, toMilliseconds limit: Int) {
    for number in numbers where clients[number].open?.retryMilliseconds ?? 0 > trial.nowMilliseconds + limit {
      clients[number].open?.retryMilliseconds = trial.nowMilliseconds + limit
    }
  }

  /// Lets the clients work for a time.
  func work(milliseconds: Int) throws {
    try trial.driveClients(milliseconds: milliseconds) { try step(within: $0 - trial.nowMilliseconds) }
  }

  /// Lets the clients work until so many more operations are answered.
  func work(untilAnswered count: Int, withinMilliseconds limit: Int = RaftBounds.progressSeconds * 1_000)
    throws
  {
    let goal = answered + count
    let isDone = try trial.driveClients(until: { answered >= goal }, withinMilliseconds: limit) {
      try step(within: $0 - trial.nowMilliseconds)
    }
    guard !isDone else { return }
    let oldest = clients.compactMap(\.open?.place).min()
    throw Violation(
      .noProgressClientsGetNoReplies.headed("No progress: too few operations complete"),
      expected: oldest.map { "a result for \(operations[$0].requestText)" },
      seen: """
        Only \(count - goal + answered) of \(count) operations completed within \(limit / 1_000) s \
        without faults. Nodes: \(cluster.describe(Array(trial.nodes)))
        """,
      subjects: oldest.map(subjects(of:)) ?? [], nodes: cluster.leaderFirst(trial.nodes),
      witnesses: oldest.map { [operations[$0].witness] } ?? [])
  }

  private func step(within limit: Int) throws {
    for number in clients.indices { begin(number) }
    let due = repeats.filter { $0.milliseconds <= trial.nowMilliseconds }
    repeats.removeAll { $0.milliseconds <= trial.nowMilliseconds }
    for copy in due { send(copy.request, to: copy.node, place: copy.place) }
    let next =
      repeats.map(\.milliseconds)
      + clients.map { $0.open?.retryMilliseconds ?? (isClosing ? .max : $0.restsUntilMilliseconds) }
    try trial.idle(untilMilliseconds: next.min() ?? .max, withinMilliseconds: limit)
    try hearAnswers()
  }

  /// Ends every operation that is open, reads every key, and judges the history.
  func close() throws {
    try trial.handOverIfPlanned()
    isClosing = true
    try finish(clients.indices)
    for key in 0..<behaviour.keys { try perform(.get(Self.key(key)), by: key % clients.count) }
    try judgeWaiting()
    try judge()
    try cluster.requireOutputs()
  }

  /// Lets one client do one operation, and waits for its answer.
  func perform(_ operation: KeyValueOperation, by number: Int) throws {
    open(operation, by: number)
    try finish([number])
  }

  /// A client gives up after some seconds, so a script of puts would otherwise pass without any of them completing.
  func requireCompletedPut() throws {
    let puts = operations.filter { if case .put = $0.input { true } else { false } }
    guard let first = puts.first, puts.allSatisfy({ $0.output == nil }) else { return }
    throw Violation(
      .noProgressOperationNeverCompletes,
      seen: "No put completed in this run, although the first one was sent to the leader before any fault.",
      subjects: subjects(of: first.id), nodes: cluster.leaderFirst(trial.nodes), witnesses: [first.witness])
  }

  /// Begins no new operations, and requires the open ones to complete. Their clients do not give up.
  func finishAll() throws {
    isClosing = true
    for number in clients.indices { clients[number].open?.deadlineMilliseconds = .max }
    try finish(clients.indices)
  }

  /// Sends the oldest acknowledged write again, the latest compare-and-set, and the latest few of any kind.
  func repeatCompletedWrites(at node: Int) throws {
    let swaps = completedWrites.filter {
      if case .compareAndSet = $0.request.operation { true } else { false }
    }
    let sent = (completedWrites.prefix(1) + swaps.suffix(1) + completedWrites.suffix(4)).map {
      send($0.request, to: node, place: $0.place)
    }
    _ = try trial.advance(until: { sent.allSatisfy { trial.replies[$0] != nil } }, withinMilliseconds: 1_000)
    try hearAnswers()
  }

  private func finish(_ numbers: some Collection<Int>) throws {
    // Only an operation that its client retries has to complete.
    limitPatience(of: numbers, toMilliseconds: RaftBounds.progressSeconds * 1_000 / 3)
    var awaited: Int? { numbers.lazy.compactMap { self.clients[$0].open?.place }.first }
    let end = trial.nowMilliseconds + trial.timeLimit(RaftBounds.progressSeconds * 1_000)
    while awaited != nil, trial.nowMilliseconds < end { try step(within: 50) }
    if let place = awaited {
      throw Violation(
        .noProgressOperationNeverCompletes,
        seen: """
          After \(RaftBounds.progressSeconds) s without faults, \(describe(place)) has still not completed. \
          Nodes: \(cluster.describe(Array(trial.nodes)))
          """,
        subjects: subjects(of: place), nodes: cluster.leaderFirst(trial.nodes),
        witnesses: [operations[place].witness])
    }
  }

  /// Lets one client ask once, and leaves it at that: whether it is answered does not matter, but a lie does.
  func tryOnce(_ operation: KeyValueOperation, by number: Int, withinMilliseconds limit: Int) throws {
    open(operation, by: number)
    let end = trial.nowMilliseconds + limit
    clients[number].open?.retryMilliseconds = .max
    while clients[number].open?.newest != nil, trial.nowMilliseconds < end {
      try trial.idle(untilMilliseconds: end)
      try hearAnswers()
    }
    if clients[number].open != nil { giveUp(number) }
  }

  /// Lets a client ask that node next.
  func turn(_ number: Int, to node: Int) { clients[number].node = node }

  func isResting(_ number: Int) -> Bool { clients[number].open == nil }

  /// A client of its own asks for something, and its answer is lost.
  func whisper(_ operation: KeyValueOperation, to node: Int) -> KeyValueRequest {
    let request = KeyValueRequest(session: newSession(), sequence: 1, operation: operation)
    operations.append(
      Operation(
        id: operations.count, client: Int(request.session), call: trial.nowMicroseconds,
        input: operation.input))
    cluster.expect(request.command.id)
    _ = trial.request(
      request, to: node, client: Int(request.session), afterMicroseconds: 1, isStep: false)
    return request
  }

  /// That client asks again, until it is answered.
  func repeatAloud(_ request: KeyValueRequest, to node: Int) throws {
    guard let place = operations.firstIndex(where: { $0.client == Int(request.session) }) else { return }
    clients.append(Client(session: request.session, sequence: 1, node: node))
    clients[clients.count - 1].open = Open(
      place: place, request: request, deadlineMilliseconds: .max, newest: ask(request, node, place: place),
      retryMilliseconds: trial.nowMilliseconds + behaviour.patienceMilliseconds)
    defer { clients.removeLast() }
    try finish([clients.count - 1])
  }

  // MARK: Asking

  private static func key(_ number: Int) -> String { "k\(number)" }

  private func begin(_ number: Int) {
    if var current = clients[number].open {
      guard trial.nowMilliseconds >= current.retryMilliseconds else { return }
      if trial.nowMilliseconds >= current.deadlineMilliseconds {
        giveUp(number)
        return
      }
      // Whoever did not answer in time is perhaps no more.
      if current.newest != nil { clients[number].node = clients[number].node % trial.nodeCount + 1 }
      current.newest = ask(current.request, clients[number].node, place: current.place)
      current.requests += 1
      current.retryMilliseconds = trial.nowMilliseconds + behaviour.patienceMilliseconds
      clients[number].open = current
    } else if !isClosing, trial.nowMilliseconds >= clients[number].restsUntilMilliseconds {
      let operation = draw(number)
      if behaviour.startsAnywhere { turn(number, to: trial.choices.next(in: trial.nodes)) }
      guard trial.takesRequest(about: ["client \(number)", operation.input.key]) else { return rest(number) }
      if number < behaviour.oneShotClients {
        clients[number].session = newSession()
        clients[number].sequence = 0
      }
      open(operation, by: number)
      clients[number].open?.isDispensable = true
    }
  }

  private func rest(_ number: Int) {
    clients[number].restsUntilMilliseconds =
      trial.nowMilliseconds + max(1, trial.choices.next(in: behaviour.restMilliseconds))
  }

  private func draw(_ number: Int) -> KeyValueOperation {
    var key = Self.key(trial.choices.next(in: 0...(behaviour.keys - 1)))
    if !behaviour.coldKeys.isEmpty, trial.choices.chance(partsPerMillion: 200_000) {
      key = trial.choices.element(of: behaviour.coldKeys)
    }
    var word = "\(operations.count)"
    if behaviour.hasOddValues {
      word = trial.choices.element(of: [word, word, "", word + "=;: |", word + "é값"])
    }
    return switch trial.choices.element(of: behaviour.mix) {
    case .get: .get(key)
    case .put: .put(key, word)
    case .append: .append(key, ",\(word)")
    case .compareAndSet: .compareAndSet(key, expected: lastSeen[key] ?? nil, new: word)
    case .delete: .delete(key)
    }
  }

  /// What some client last saw of each key, so that comparisons succeed now and then.
  private var lastSeen: [String: String?] = [:]

  func open(_ operation: KeyValueOperation, by number: Int) {
    trial.note(operation: operation.kindName)
    clients[number].sequence += 1
    let request = KeyValueRequest(
      session: clients[number].session, sequence: clients[number].sequence, operation: operation)
    let place = operations.count
    operations.append(
      Operation(
        id: place, client: Int(request.session), call: trial.nextInstant, input: operation.input))
    clients[number].open = Open(
      place: place, request: request,
      deadlineMilliseconds: trial.nowMilliseconds + behaviour.longestOperationMilliseconds,
      newest: ask(request, clients[number].node, place: place),
      retryMilliseconds: trial.nowMilliseconds + behaviour.patienceMilliseconds)
  }

  private func ask(_ request: KeyValueRequest, _ node: Int, place: Int) -> Int {
    if trial.choices.chance(partsPerMillion: behaviour.repeatedRequestsPartsPerMillion) {
      let later = trial.nowMilliseconds + trial.choices.next(in: 0...1_000)
      let other = trial.choices.chance(partsPerMillion: 500_000) ? node : trial.choices.next(in: trial.nodes)
      repeats.append((later, request, other, place))
    }
    return send(request, to: node, place: place)
  }

  @discardableResult
  private func send(_ request: KeyValueRequest, to node: Int, place: Int) -> Int {
    cluster.expect(request.command.id)
    // What may be left out is an operation as a whole.
    let attempt = trial.request(
      request, to: node, client: Int(request.session), afterMicroseconds: 1, isStep: false)
    sendCounts[place, default: 0] += 1
    var isRead = false
    if case .get = request.operation { isRead = true }
    attempts[attempt] = Attempt(
      copy: Copy(place: place, node: node, boot: boots[node]), isRead: isRead,
      isToLeader: cluster.isLeader(node), sentMicroseconds: trial.nowMicroseconds)
    return attempt
  }

  /// The operation's client will never know. It may take effect at any later time, so that the session is at its end.
  private func giveUp(_ number: Int) {
    guard let current = clients[number].open else { return }
    operations[current.place].return = trial.nowMicroseconds
    clients[number].open = nil
    clients[number].session = newSession()
    clients[number].sequence = 0
    clients[number].restsUntilMilliseconds = trial.nowMilliseconds + 1
  }

  // MARK: Hearing

  func hearAnswers() throws {
    for attempt in attempts.keys.sorted() {
      guard let reply = trial.replies[attempt], let known = attempts.removeValue(forKey: attempt) else {
        continue
      }
      answersMilliseconds[known.copy] = trial.nowMilliseconds
      let answer = try KeyValueReply(wireBytes: reply.body)
      guard let number = clients.firstIndex(where: { $0.open?.place == known.place }) else {
        try trial.always { try judgeLate(answer, known) }
        keepUnused(answer, to: known, at: reply.timeMicroseconds)
        continue
      }
      if trial.choices.chance(partsPerMillion: behaviour.lostAnswersPartsPerMillion) {
        keepUnused(answer, to: known, at: reply.timeMicroseconds)
        continue
      }
      try trial.always { try hear(answer, at: reply.timeMicroseconds, attempt, known, number) }
    }
  }

  private func keepUnused(_ answer: KeyValueReply, to known: Attempt, at time: Int) {
    guard let output = answer.output(of: operations[known.place].input) else { return }
    unusedReplies.add(output, to: known.place, atMicroseconds: time)
  }

  private func hear(
    _ answer: KeyValueReply, at time: Int, _ attempt: Int, _ known: Attempt, _ number: Int
  ) throws {
    guard var current = clients[number].open else { return }
    func askAgainSoon(_ node: Int?) {
      clients[number].node = node ?? trial.choices.next(in: trial.nodes)
      current.newest = nil
      current.retryMilliseconds = trial.nowMilliseconds + trial.choices.next(in: 5...40)
      clients[number].open = current
    }
    switch answer {
    case .notLeader(let hint):
      guard current.newest == attempt else { return }
      let hinted = hint.flatMap { trial.nodes.contains($0.number) ? $0.number : nil }
      let isOnlyCopy = sendCounts[known.place] == 1 && !repeats.contains { $0.place == known.place }
      if current.isDispensable, isOnlyCopy, trial.choices.chance(partsPerMillion: 600_000) {
        // The client takes the node at its word, and wants something else.
        giveUp(number)
        operations[known.place].outcome = .failed
        if !known.isRead { refusals.append((known.copy, current.request.command.id)) }
        clients[number].node = hinted ?? trial.choices.next(in: trial.nodes)
        return
      }
      askAgainSoon(hinted)
    case .unknown:
      guard current.newest == attempt else { return }
      askAgainSoon(nil)
    case .stale:
      throw Violation(
        .staleOnlyForOlderOperations,
        seen:
          """
          n\(known.node) replied `.stale` to \(describe(known.place)), although it is the latest operation \
          of that session.
          """,
        subjects: subjects(of: known.place), nodes: [NodeID(known.node)],
        witnesses: [operations[known.place].witness])
    case .value, .done, .swapped:
      guard let output = answer.output(of: operations[known.place].input) else {
        throw Violation(
          .replyTypeMatchesRequest,
          seen:
            """
            n\(known.node) replied \(answer.words) to \(describe(known.place)), which is the wrong type of \
            reply for that operation.
            """,
          subjects: subjects(of: known.place), nodes: [NodeID(known.node)],
          witnesses: [operations[known.place].witness])
      }
      operations[known.place].outcome = .ok(output)
      operations[known.place].return = max(time, operations[known.place].call)
      answered += 1
      // If the reply is read late, the node's status may have changed since.
      if trial.nowMicroseconds - time < 1_000 {
        responders.append(
          KeyValueResponder(
            operation: known.place, node: known.node,
            leaderTerm: cluster.isLeader(known.node) ? cluster.term(known.node) : nil,
            commitIndex: cluster.commitIndex(known.node), restoredIndex: cluster.restoredTo[known.node]))
      }
      let latency = time - operations[known.place].call
      if current.requests == 1, !known.isRead { writeMicroseconds.append(latency) }
      if !known.isRead { completedWrites.append((current.request, known.place)) }
      if known.isRead, sendCounts[known.place] == 1, latency < fastestRead?.microseconds ?? .max {
        fastestRead = (latency, known.place, known.node)
      }
      if trial.judgesAfterAnswer() { try judge() }
      if case .value(let value) = output { lastSeen[operations[known.place].input.key] = value }
      clients[number].open = nil
      clients[number].restsUntilMilliseconds =
        trial.nowMilliseconds + trial.choices.next(in: behaviour.restMilliseconds)
    }
  }

  /// An answer to an operation that its client has put behind it. Nobody waits for it, yet it may not be a lie.
  private func judgeLate(_ answer: KeyValueReply, _ known: Attempt) throws {
    guard !known.isRead, let first = operations[known.place].output else { return }
    switch answer {
    case .notLeader, .unknown, .stale: return
    case .value, .done, .swapped:
      guard answer.output(of: operations[known.place].input) != first else { return }
      throw Violation(
        .retryGetsSameReply,
        seen:
          """
          \(describe(known.place)) had already completed, but n\(known.node) replied \(answer.words) to a \
          duplicate of it. A duplicate of a completed operation must get the original reply or `.stale`.
          """,
        subjects: subjects(of: known.place), nodes: [NodeID(known.node)],
        witnesses: [operations[known.place].witness])
    }
  }

  private static let maxWaitMilliseconds: Int = 2 * RaftBounds.longestElectionTimeoutMilliseconds + 1_000

  /// The requests that a leader received and has not answered, although it has not crashed since.
  private var waitingAtLeaders: [Attempt] {
    attempts.sorted { $0.key < $1.key }.map(\.value).filter {
      $0.isToLeader && answersMilliseconds[$0.copy] ?? -1 < $0.sentMilliseconds && boots[$0.node] == $0.boot
        && trial.isUp[$0.node]
    }
  }

  /// Gives the last requests of a run their time, and requires their replies too.
  func awaitOverdueReplies() throws {
    _ = try trial.advance(
      until: {
        try hearAnswers()
        return waitingAtLeaders.isEmpty
      }, withinMilliseconds: Self.maxWaitMilliseconds + 1)
    try judgeWaiting()
  }

  /// Requires every read so far to have taken at least one round trip.
  func requireReadsToTake(milliseconds: Int) throws {
    guard let (microseconds, place, node) = fastestRead, microseconds < milliseconds * 1_000 else { return }
    throw Violation(
      .readsConfirmLeadership,
      seen: """
        A round trip takes \(milliseconds) ms here, but n\(node) answered \(describe(place)) after \
        \(microseconds / 1_000) ms. No majority can have confirmed the leader after that read arrived.
        """,
      subjects: subjects(of: place), nodes: [NodeID(node)], witnesses: [operations[place].witness])
  }

  /// Whoever led and lives through the calm owes an answer to everyone whom it has let wait.
  private func judgeWaiting() throws {
    let now = trial.nowMilliseconds
    for attempt in waitingAtLeaders where now - attempt.sentMilliseconds > Self.maxWaitMilliseconds {
      throw Violation(
        .everyClientGetsReply,
        seen:
          """
          n\(attempt.node) received \(describe(attempt.place)) \(now - attempt.sentMilliseconds) ms ago and \
          has not crashed, but never replied. If it cannot know the outcome, it must reply `.unknown`.
          """,
        subjects: subjects(of: attempt.place), nodes: [NodeID(attempt.node)],
        witnesses: [.event(node: NodeID(attempt.node), microseconds: attempt.sentMicroseconds + 1)])
    }
  }

  /// The clients that wait at a node for an answer.
  func waiting(at node: Int) -> Int {
    attempts.values.count { $0.node == node && $0.boot == boots[node] }
  }

  /// The operations that wait at a node for a reply, oldest first.
  func unanswered(at node: Int) -> [Operation<KeyValueInput, KeyValueOutput>] {
    Set(attempts.values.filter { $0.node == node && $0.boot == boots[node] }.map(\.place)).sorted().map {
      operations[$0]
    }
  }

  // MARK: Judging

  /// The id of each operation's log command. A session numbers its operations from 1.
  private var commandIDs: [UInt64] {
    var sequences: [Int: Int] = [:]
    return operations.map { operation in
      let sequence = sequences[operation.client, default: 0] + 1
      sequences[operation.client] = sequence
      // The id depends only on the session and the sequence number.
      return KeyValueRequest(session: UInt64(operation.client), sequence: sequence, operation: .get(""))
        .command.id
    }
  }

  private func subjects(of place: Int) -> [Subject] {
    [Subject(.request, Command(id: commandIDs[place])), Subject(.key, operations[place].input.key)]
  }

  /// Adds what the committed log shows about a history that is not linearizable.
  private func explained(_ violation: Violation) -> Violation {
    let violation = violation.citing(.linearizableService)
    guard let log = cluster.committedCommands else { return violation }
    let ids = Dictionary(zip(commandIDs, operations.indices)) { first, _ in first }
    let entries = log.map { (term: $0.term, operation: $0.command.flatMap { ids[$0] }) }
    return KeyValueDiagnosis(operations: operations, log: entries, responders: responders).explain(violation)
  }

  private func describe(_ place: Int) -> Text {
    let operation = operations[place]
    return
      "\(KeyValueModel().describe(operation.input, returning: operation.output)) of session \(operation.client)"
  }

  /// Judges the history so far.
  func judge() throws {
    let (all, contradictedWrite) = unusedReplies.completing(operations)
    let complete = OverlappingOperations(all)
    let verdict = try Self.check(complete.operations)
    // A history without the unused replies is easier to read, so its own violation comes first.
    try report(verdict == .holds || all == operations ? verdict : Self.check(operations))
    if let index = contradictedWrite {
      let violation = Violation(
        .retryGetsSameReply, seen: "Two attempts at \(describe(index)) got different results.",
        subjects: subjects(of: index), witnesses: [operations[index].witness])
      try trial.require(.violated(violation))
    }
    guard case .violated(let violation) = verdict else { return }
    operations = complete.operations
    try trial.require(Verdict.violated(complete.restoringClients(in: violation)).citing(.linearizableService))
  }

  private static func check(_ operations: [UnusedReplies.Entry]) throws -> Verdict {
    let history: KeyValueHistory
    do { history = try KeyValueHistory(operations) } catch {
      throw LabError("the client history is not valid: \(error)")
    }
    return Linearizability(KeyValueModel()).check(history)
  }

  private func report(_ verdict: Verdict) throws {
    switch verdict {
    case .holds: if let brokenRefusal { try trial.always { throw brokenRefusal } }
    case .violated(let violation): try trial.always { throw brokenRefusal ?? explained(violation) }
    case .undecided(let reason): throw Undecided(reason)
    }
  }

  /// A write that was refused and applied all the same. The checker leaves it out of the history, and tells only of those
  /// who saw its effect.
  private var brokenRefusal: Violation? {
    for (copy, command) in refusals {
      guard let index = cluster.indices[command] else { continue }
      let operation = operations[copy.place]
      return Violation(
        .rejectedRequestHasNoEffect,
        seen:
          """
          n\(copy.node) replied `.notLeader` to \(KeyValueModel().describe(operation.input)) of session \
          \(operation.client), and the client never retried it. The operation was still applied at index \
          \(index).
          """,
        subjects: subjects(of: copy.place) + [Subject(.entry, index)], nodes: [NodeID(copy.node)],
        witnesses: [operation.witness])
    }
    return nil
  }
}
