import LabKit
import Runner
import Workloads

/// Clients that deposit, withdraw and query at either of two nodes, and turn to the other one if they get no reply.
final class AccountClients: ClientWorkload {
  /// What the clients do.
  struct Mix {
    var restMilliseconds: ClosedRange<Int> = 0...60
    /// How many accounts they share.
    var accounts: Int = 6
    /// The largest amount, apart from those around the smallest that needs a letter.
    var maxCents: Int = 2_000
    /// The percentage of commands with an amount around the smallest that needs a letter.
    var largePercent: Int = 25
    /// The percentage of withdrawals that take the whole balance, or one cent more.
    var allPercent: Int = 25
    /// The percentage of commands that withdraw.
    var withdrawalPercent: Int = 50
    /// The percentage of requests that are queries.
    var queryPercent: Int = 40
  }

  static let store: Int = NodeID.eventStore.number
  static let post: Int = NodeID.postOffice.number
  static let services: ClosedRange<Int> = 3...4
  static let clientCount: Int = 6
  static let maxAccounts: Int = 200

  let pool: ClientPool<AccountRequest>
  let checker: AccountChecker
  var mix = Mix()
  /// Whether clients never retry a request that a crash left unanswered.
  var abandonsRequests: Bool = false
  /// Whether the run ends with an audit. The first scenarios have none, because they come before snapshots.
  var isAudited: Bool
  /// Whether the run has a long outage, after which a node may still be backing off from the store.
  var hasLongOutage: Bool
  /// The commands that were acknowledged as done, oldest first.
  private(set) var doneCommands: [AccountRequest] = []
  /// By client and account, the latest version that it has seen.
  private var knownVersions: [[String: Int]] = Array(repeating: [:], count: clientCount)
  private var commandCount: Int = 0
  private let accountNames: [String]

  init(_ trial: Trial, isFaultFree: Bool) {
    pool = ClientPool(trial, clients: Self.clientCount, timeoutMilliseconds: AccountBounds.answerMilliseconds)
    checker = AccountChecker(trial, isFaultFree: isFaultFree)
    isAudited = !isFaultFree
    hasLongOutage = trial.hasLastingFaults
    accountNames =
      Swarm(trial).similarNames("accounts", (1...6).map { "a\($0)" })
      + (7...Self.maxAccounts).map { "d\($0)" }
    if isFaultFree { trial.cancelHandOver() }
  }

  var invariants: [Invariant] { [repliesInTraceOrder, Invariant(.outcomes, checker.checkProvidedNodes)] }

  var accounts: ArraySlice<String> { accountNames.prefix(mix.accounts) }

  var anyAccount: String { accountNames[trial.choices.next(in: 1...mix.accounts) - 1] }

  func step(until end: Int) throws {
    giveTurns()
    try pass(milliseconds: trial.moment(before: end))
  }

  func takeTurn(_ client: Int) {
    pool.rest(client, milliseconds: mix.restMilliseconds)
    let account = anyAccount
    let choice = trial.choices.next(in: 0...99)
    let kind = trial.choices.next(in: 0...99)
    let cents = drawAmount(for: account, isWithdrawal: kind < mix.withdrawalPercent)
    guard trial.takesRequest(about: ["client \(client + 1)", account]) else { return }
    let swarm = Swarm(trial)
    let repeats = !checker.isFaultFree && swarm.shapeHas("repeated-commands") && kind % 5 == 0
    let request: AccountRequest
    if choice < mix.queryPercent {
      let version =
        swarm.shapeHas("latest-versions")
        ? checker.rules.version(of: account) : knownVersions[client][account] ?? 0
      request = kind < 70 ? .balance(account: account, atLeastVersion: version) : .total
      trial.note(operation: "query")
    } else {
      let isOld = repeats && choice % 2 == 0 && !doneCommands.isEmpty
      request = isOld ? trial.choices.element(of: doneCommands) : newCommand(changing: account, by: cents)
      trial.note(operation: cents < 0 ? "withdraw" : "deposit")
    }
    let operation = pool.open(request, by: client)
    attempt(operation, at: trial.choices.element(of: Array(Self.services)))
    // An impatient client sends the same request to both nodes.
    if repeats { attemptElsewhere(operation) }
  }

  func newCommand(changing account: String, by cents: Int) -> AccountRequest {
    commandCount += 1
    let id = "c\(commandCount)"
    checker.rules.expect(.init(id: id, account: account, cents: cents))
    return .command(cents < 0 ? .withdraw(cents: -cents) : .deposit(cents: cents), account: account, id: id)
  }

  /// By how many cents a command is to change the balance.
  private func drawAmount(for account: String, isWithdrawal: Bool) -> Int {
    let choice = trial.choices.next(in: 0...99)
    let small = trial.choices.next(in: 1...mix.maxCents)
    let offset = trial.choices.element(of: [-1, 0, 0, small])
    if isWithdrawal, choice >= 100 - mix.allPercent {
      return -max(1, checker.rules.balance(of: account) + small % 2)
    }
    let cents = choice < mix.largePercent ? Letter.leastCents + offset : small
    return isWithdrawal ? -cents : cents
  }

  /// Sends an operation to a node, unless that is down.
  func attempt(_ operation: ClientOperation<AccountRequest>, at node: Int) {
    guard trial.isUp[node] else { return }
    checker.record(pool.send(operation.details, to: node, for: operation), asking: operation.details)
  }

  /// Sends it to the other node, or to the same one if that has restarted.
  private func attemptElsewhere(_ operation: ClientOperation<AccountRequest>) {
    let last = operation.attempts.last
    let others = Self.services.filter {
      trial.isUp[$0] && ($0 != last?.node || trial.boots[$0] != last?.boot)
    }
    if !others.isEmpty { attempt(operation, at: trial.choices.element(of: others)) }
  }

  func retry(interrupted operation: ClientOperation<AccountRequest>) {
    if abandonsRequests, !operation.attempts.isEmpty {
      pool.close(operation)
    } else {
      attemptElsewhere(operation)
    }
  }

  func retry(overdue attempt: Attempt<AccountRequest>) { attemptElsewhere(attempt.operation) }

  func receive(_ reply: AccountReply, to attempt: Attempt<AccountRequest>) -> AfterReply {
    guard let client = attempt.operation.client else { return .close }
    switch (attempt.details, reply) {
    case (.command(_, let account, _), .done(let version)):
      knownVersions[client][account] = version
      doneCommands.append(attempt.details)
    case (.balance(let account, _), .balance(_, let version)):
      knownVersions[client][account] = max(version, knownVersions[client][account] ?? 0)
    default: break
    }
    return .close
  }

  /// Lets time pass. No client gets a turn.
  func pass(milliseconds: Int) throws {
    try handleEvents()
    try trial.pass(milliseconds: milliseconds)
    try checker.requireFreshAnswers()
    try handleEvents()
    try checker.rebuilds.requireProgress()
  }

  /// Requires every open operation to end in time.
  func settle(withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while let operation = pool.clients.lazy.compactMap(pool.operation).first {
      guard trial.nowMilliseconds < end else {
        throw checker.unanswered(operation, withinMilliseconds: limit)
      }
      try pass(milliseconds: 10)
    }
    try checker.requireFreshAnswers()
  }

  /// An operator asks a node to rebuild its projection.
  func rebuild(_ node: Int) {
    guard trial.isUp[node], trial.takes(.request) else { return }
    let request = trial.send(
      AccountRequest.rebuild, to: node, client: Self.clientCount + 2, afterMicroseconds: 1)
    trial.note(operation: "rebuild")
    checker.record(rebuild: request)
  }
}
