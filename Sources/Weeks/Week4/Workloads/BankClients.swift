import Checkers
import LabKit
import Runner
import Workloads

/// A bank's clients. Each has one request in flight, which it repeats at the same node until that replies.
final class BankClients: ClientWorkload {
  private struct Client {
    var latest: ClientOperation<BankEntry>?
    var turns: Int = 0
    var actsOnce: Bool = false
    /// The choices of its current turn. Each turn has its own, so that shrinking can remove one without changing the others.
    var choices: RandomStream = RandomStream(seed: 0)
  }

  /// The handout promises that a retry comes at most so long after a lost reply.
  static let maxRetryMilliseconds: Int = 8_000

  let pool: ClientPool<BankEntry>
  let checker: BankChecker
  var habits: BankHabits = BankHabits()
  var lastNote: Int = 0
  /// One run in so many ends by checking that an account's home takes part. Nil for none.
  var homeCheckPeriod: Int? = 4
  private var clients: [Client]
  /// How long after a lost reply a client may retry.
  private let retryDelays: ClosedRange<Int>

  /// - Parameter isCalm: Whether there are no faults, so that each request must be answered in time.
  init(_ trial: Trial, clients: Int = 8, isCalm: Bool = false, level: IsolationLevel = .snapshotIsolation) {
    pool = ClientPool(
      trial, clients: clients, timeoutMilliseconds: isCalm ? BankBounds.answerMilliseconds : nil)
    checker = BankChecker(trial, isCalm: isCalm, level: level)
    self.clients = Array(repeating: Client(), count: clients)
    retryDelays = 500...Swarm(trial).shape("retry-delay", 3_000, or: Self.maxRetryMilliseconds)
  }

  /// Whether a node has crashed with a request unanswered, and is still down.
  var hasInterruptedRequest: Bool {
    pool.openOperations.contains { operation in
      guard operation.details.reply == nil, let latest = operation.attempts.last else { return false }
      return !trial.isUp[latest.node] && latest.boot == trial.boots[latest.node]
    }
  }

  /// Adds clients that all send a request at once, and never another one.
  func addOneTimeClients(_ count: Int) {
    for _ in 0..<count {
      pool.addClient()
      clients.append(Client(actsOnce: true))
    }
  }

  func step(until end: Int) throws {
    giveTurns()
    let wake = pool.clients.filter { pool.operation(of: $0) == nil }.map { pool.restsUntil[$0] }.min() ?? .max
    try trial.idle(untilMilliseconds: wake, withinMilliseconds: end - trial.nowMilliseconds)
    try handleEvents()
    if trial.handOver != nil, habits.repeatsPercent > 0 { try retryPendingRequest() }
  }

  func takeTurn(_ client: Int) {
    let operation = drawOperation(of: client)
    let node = clients[client].choices.next(in: habits.coordinators)
    rest(client)
    if trial.takesRequest(about: ["client \(client)", "client \(client) turn \(clients[client].turns)"]) {
      ask(operation, node, by: client)
    }
  }

  /// Begins a client's turn, and returns what it wants.
  func drawOperation(of client: Int) -> BankOperation {
    clients[client].turns += 1
    clients[client].choices = RandomStream(
      seed: Mixing.combine(Mixing.combine(trial.seed, UInt64(client)), UInt64(clients[client].turns)))
    return habits.operation(&clients[client].choices, ledger: checker.ledger, lastNote: &lastNote)
  }

  /// Lets a client that waits for nothing send a request.
  @discardableResult
  func ask(_ request: BankOperation, _ node: Int, by client: Int) -> BankEntry {
    let number = (clients[client].latest?.details.number ?? 0) + 1
    let entry = BankEntry(client: client + 1, number: number, request, to: node, call: trial.nowMicroseconds)
    checker.entries.append(entry)
    let operation = pool.open(entry, by: client)
    clients[client].latest = operation
    send(operation)
    if clients[client].choices.next(in: 0...99) < habits.repeatsPercent { send(operation) }
    return entry
  }

  /// Sometimes a client acts as if the first reply to a write had been lost.
  func receive(_ reply: BankReply, to attempt: Attempt<BankEntry>) -> AfterReply {
    let entry = attempt.details
    let client = entry.client - 1
    let mayRepeat = !entry.wasRepeated && reply.isDone(of: entry.operation)
    guard mayRepeat, clients[client].choices.next(in: 0...99) < habits.repeatsPercent else {
      rest(client)
      return .close
    }
    entry.wasRepeated = true
    attempt.operation.abandonAttempts()
    if clients[client].choices.chance(partsPerMillion: 300_000) {
      // Other clients get much done meanwhile.
      entry.repeatsAtMilliseconds =
        trial.nowMilliseconds + clients[client].choices.next(in: retryDelays)
    } else {
      send(attempt.operation)
    }
    return .keepWaiting
  }

  func retry(interrupted operation: ClientOperation<BankEntry>) {
    guard trial.nowMilliseconds >= operation.details.repeatsAtMilliseconds ?? 0 else { return }
    operation.details.repeatsAtMilliseconds = nil
    send(operation)
  }

  /// Lets a client retry its latest request, if that changed something.
  func retryLatestWrite(of client: Int) {
    guard let operation = clients[client].latest,
      operation.details.reply?.isDone(of: operation.details.operation) == true
    else { return }
    operation.details.wasRepeated = true
    pool.reopen(operation)
    send(operation)
  }

  /// Lets every waiting client get its reply.
  func settle() throws {
    try trial.always {
      var end = trial.nowMilliseconds + BankBounds.settleMilliseconds
      while let waiting = pool.clients.lazy.compactMap(pool.operation).first {
        // The time that a client takes before its retry does not count against the bank.
        if let again = pool.openOperations.compactMap(\.details.repeatsAtMilliseconds).max() {
          end = max(end, again + BankBounds.answerMilliseconds)
        }
        guard trial.nowMilliseconds < end else { throw checker.unanswered(waiting) }
        try trial.idle(withinMilliseconds: end - trial.nowMilliseconds)
        try handleEvents()
      }
    }
  }

  /// Sends a request while no other is in flight, and returns its reply. A restarted node may abort it until it has learned
  /// the outcome of an earlier transaction, so the client asks again.
  func serve(_ operation: BankOperation, at node: Int? = nil, by client: Int = 0) throws -> BankReply? {
    let end = trial.nowMilliseconds + trial.timeLimit(BankBounds.settleMilliseconds)
    while true {
      let entry = ask(operation, node ?? trial.choices.next(in: trial.nodes), by: client)
      entry.isAlone = true
      try settle()
      guard entry.reply == .aborted else { return entry.reply }
      try trial.advance(milliseconds: 500)
      guard trial.nowMilliseconds < end else { throw checker.alwaysAborted(entry) }
    }
  }

  /// Sometimes lets an impatient client retry while its node is still working on the request.
  private func retryPendingRequest() throws {
    let client = trial.choices.next(in: 0...clients.count - 1)
    guard trial.chance(percent: 15), let operation = pool.operation(of: client),
      operation.awaitedAttempts.count(where: { !$0.isInterrupted }) == 1
    else { return }
    // The retry must not cross a reply: the handout does not say what follows an `.aborted`.
    try trial.pass(milliseconds: 0)
    try handleEvents()
    guard operation.isOpen, operation.details.repeatsAtMilliseconds == nil else { return }
    send(operation, afterMicroseconds: 0)
    try trial.pass(milliseconds: 0)
  }

  private func rest(_ client: Int) {
    pool.restsUntil[client] =
      clients[client].actsOnce
      ? .max : trial.nowMilliseconds + clients[client].choices.next(in: habits.restMilliseconds)
  }

  /// Makes an attempt, unless the coordinator is down.
  private func send(_ operation: ClientOperation<BankEntry>, afterMicroseconds delay: Int = 1) {
    let entry = operation.details
    guard trial.isUp[entry.coordinator] else { return }
    switch entry.operation {
    case .transfer: trial.note(operation: "transfer")
    case .readAll: trial.note(operation: "read-all")
    case .withdrawLinked: trial.note(operation: "withdraw-linked")
    case .transaction: trial.note(operation: "transaction")
    }
    let request = BankRequest(client: entry.client, number: entry.number, entry.operation)
    pool.send(request, to: entry.coordinator, for: operation, afterMicroseconds: delay)
  }
}
