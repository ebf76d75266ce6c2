import Checkers
import LabKit
import Runner
import Workloads

/// Compares the replies of the account service with the events in the store and the letters that were mailed.
final class AccountChecker: ReplyChecker, ServiceChecker {
  /// What a node has reported since it started.
  private struct Reported {
    var boot: Int
    var versions: [String: Int] = [:]
    var position: Int = 0
  }

  /// What was known when a request was sent.
  private struct Before {
    /// The account's version, or the position of all events, that the node had reported.
    let reported: Int
    /// The account's version in the store.
    let version: Int
  }

  let trial: Trial
  /// Whether no message is lost or late, and nodes crash only while the clients wait.
  let isFaultFree: Bool
  var rules = AccountRules(leastLetterCents: Letter.leastCents)
  var rebuilds: RebuildChecker
  /// Whether queries must be fresh, which they need not be during faults.
  var checksFreshness: Bool
  /// Whether rebuilds must finish, which they need not if their node may crash.
  var checksRebuilds: Bool
  /// Whether a node has answered a query before its rebuild had read all events.
  private(set) var hasQueryDuringRebuild: Bool = false
  private let prober: Prober
  private var reads = ReadAgain()
  private var reported: [Int: Reported] = [:]
  /// By request number.
  private var before: [Int: Before] = [:]
  private var startMilliseconds: [Int: Int] = [:]
  /// When each incarnation first requested each letter.
  private var letterRequests: [String: Int] = [:]
  /// It is not thrown as an invariant, because a shrunk run may give a stale answer for a good reason.
  private var staleAnswer: Violation?

  init(_ trial: Trial, isFaultFree: Bool) {
    self.trial = trial
    self.isFaultFree = isFaultFree
    checksFreshness = isFaultFree
    checksRebuilds = isFaultFree
    rebuilds = RebuildChecker(
      trial,
      limitMilliseconds: isFaultFree
        ? AccountBounds.rebuildMilliseconds : AccountBounds.settleMilliseconds + 1_000)
    prober = Prober(
      trial, client: AccountClients.clientCount + 1, timeoutMilliseconds: AccountBounds.answerMilliseconds)
  }

  // MARK: The store and the post office

  func checkProvidedNodes(_ event: TraceEvent) throws {
    switch event.kind {
    case .started: startMilliseconds[event.node] = event.milliseconds
    case .output(let body) where event.node == AccountClients.post:
      let output = try PostNews(wireBytes: body)
      try blaming([output.sender.number, event.node]) { try check(output, at: event.milliseconds) }
    case .output(let body) where event.node == AccountClients.store:
      let output = try EventStoreNews(wireBytes: body)
      try blaming([output.node, event.node]) { try check(output, at: event.milliseconds) }
    default: break
    }
  }

  private func check(_ output: EventStoreNews, at milliseconds: Int) throws {
    let node = output.node
    let boot = trial.boots[node]
    switch output {
    case .appended(let event, _):
      try rules.noteAppended(
        event.record.command, account: event.account, cents: event.record.centsBySchema2, time: milliseconds)
      reads.note(event.account, upTo: event.version, by: node, boot: boot)
    case .read(let account, let version, let count, _):
      try reads.judge(account, after: version, by: node, boot: boot, isJudged: isFaultFree)
      reads.note(account, upTo: version + count, by: node, boot: boot)
    case .readAll(let position, let count, _):
      rebuilds.note(position..<position + count, readBy: node, at: milliseconds)
      try reads.judge(nil, after: position, by: node, boot: boot, isJudged: isFaultFree)
      reads.note(nil, upTo: position + count, by: node, boot: boot)
    }
  }

  private func check(_ output: PostNews, at milliseconds: Int) throws {
    let letter = output.letter
    if output.isNew { try rules.noteLetter(account: letter.account, version: letter.version) }
    guard isFaultFree else { return }
    let key = "\(output.sender) \(trial.boots[output.sender.number]) \(letter.account)/\(letter.version)"
    guard let first = letterRequests[key] else {
      letterRequests[key] = milliseconds
      return
    }
    // A design may request a letter when it writes the event, and once more when it reads it.
    try require(
      milliseconds - first <= AccountBounds.freshMilliseconds, .replayDoesNotResendLetters,
      """
      \(output.sender) requested the \(letter.text) again, \(milliseconds - first) ms after the post \
      office had mailed and acknowledged it.
      """, about: [Subject(.request, letter.id), Subject(.account, letter.account)])
  }

  // MARK: Replies

  /// Records an attempt that was just sent.
  func record(_ attempt: SentRequest, asking request: AccountRequest) {
    if reported[attempt.node]?.boot != attempt.boot { reported[attempt.node] = Reported(boot: attempt.boot) }
    switch request {
    case .command(_, let account, _), .balance(let account, _):
      before[attempt.number] = Before(
        reported: reported[attempt.node]?.versions[account] ?? 0, version: rules.version(of: account))
    case .total, .rebuild:
      before[attempt.number] = Before(reported: reported[attempt.node]?.position ?? 0, version: 0)
    }
  }

  func record(rebuild request: SentRequest) {
    reads.allowAll(request.node)
    if checksRebuilds { rebuilds.add(request, eventCount: rules.position) }
  }

  func check(_ reply: AccountReply, to attempt: Attempt<AccountRequest>) throws {
    let request = attempt.request
    let nodes = [attempt.node]
    guard let before = before.removeValue(forKey: request.number) else { preconditionFailure() }
    // An answer must include every event that is older than this.
    let freshMilliseconds = request.sentMilliseconds - AccountBounds.freshMilliseconds
    switch (attempt.details, reply) {
    case (.command(_, _, let id), .done(let version)):
      try require(rules.checkDone(id, version: version), at: nodes)
    case (.command(.withdraw, _, let id), .insufficient):
      try require(rules.checkInsufficient(id, sinceVersion: before.version), at: nodes)
      if !attempt.isLate, attempt.operation.attempts.count == 1 {
        try require(rules.checkNotApplied(id), at: nodes)
      }
    case (.balance(let account, let wanted), .balance(let cents, let version)):
      try require(
        rules.checkBalance(account, cents: cents, version: version, wanted: wanted, known: before.reported),
        at: nodes)
      guard !attempt.isLate else { return }
      noteReport(to: request) { $0.versions[account] = max(version, $0.versions[account] ?? 0) }
      checkFreshness(
        version, atLeast: rules.version(of: account, at: freshMilliseconds), of: account, request)
    case (.total, .total(let cents, let position)):
      try require(rules.checkTotal(cents: cents, position: position, known: before.reported), at: nodes)
      guard !attempt.isLate else { return }
      noteReport(to: request) { $0.position = max(position, $0.position) }
      checkFreshness(position, atLeast: rules.position(at: freshMilliseconds), of: nil, request)
    default:
      throw invalidReply(
        ServiceWords.quoted(reply), to: ServiceWords.action(attempt.details), at: attempt.node,
        about: attempt.details.subjects)
    }
  }

  func check(overdue attempt: Attempt<AccountRequest>) throws {
    if isFaultFree {
      throw unanswered(attempt.operation, withinMilliseconds: AccountBounds.answerMilliseconds)
    }
  }

  func unanswered(_ operation: ClientOperation<AccountRequest>, withinMilliseconds limit: Int) -> Violation {
    let node = operation.attempts.last?.node ?? AccountClients.services.lowerBound
    return violation(
      .serviceAnswersInTime,
      "n\(node) did not answer the request \"\(ServiceWords.action(operation.details))\" from client \(operation.clientNumber) within \(limit) ms.",
      about: operation.details.subjects, at: [node], in: operation.attempts.last)
  }

  /// Waits for the reply to a command whose account has one event, in a store with many others.
  func requireAnswer(to command: ClientOperation<AccountRequest>, at node: Int, besideEvents count: Int)
    throws
  {
    let limit = AccountBounds.answerMilliseconds
    try require(
      trial.advance(until: { !command.isOpen }, withinMilliseconds: limit),
      .commandsDoNotWaitForTheProjection,
      """
      A command must be answered within \(limit) ms. n\(node) did not answer a withdrawal from an \
      account with one event, in a store with \(count) events of other accounts.
      """, about: command.details.subjects, at: [node])
  }

  func requireFreshAnswers() throws { if let staleAnswer { throw staleAnswer } }

  /// Keeps what a node has reported, unless it has restarted since the request.
  private func noteReport(to request: SentRequest, _ change: (inout Reported) -> Void) {
    guard var state = reported[request.node], state.boot == request.boot else { return }
    if rebuilds.isRebuilding(request.node) { hasQueryDuringRebuild = true }
    change(&state)
    reported[request.node] = state
  }

  private func checkFreshness(
    _ number: Int, atLeast minimum: Int, of account: String?, _ request: SentRequest
  ) {
    // A node that has just started may still be reading what it has missed.
    let hasCaughtUp =
      startMilliseconds[request.node] ?? 0 <= request.sentMilliseconds - AccountBounds.freshMilliseconds
    guard checksFreshness, staleAnswer == nil, number < minimum, hasCaughtUp else { return }
    let seen: Text =
      if let account {
        """
        n\(request.node) answered a query for \(account) with stale data, at version \(number). The store had \
        reached version \(minimum) at least \(AccountBounds.freshMilliseconds) ms before the query.
        """
      } else {
        """
        n\(request.node) answered a query for all accounts with stale data, at position \(number). The store \
        had reached position \(minimum) at least \(AccountBounds.freshMilliseconds) ms before the query.
        """
      }
    staleAnswer = violation(
      .queryResultsAreFresh, seen, about: account.map { [Subject(.account, $0)] } ?? [], in: request)
  }

  // MARK: Goals

  /// Requires every letter that the events call for to be mailed before a millisecond.
  func requireLetters(before end: Int) throws {
    while trial.nowMilliseconds < end, rules.checkEnd() != .holds { try trial.advance(milliseconds: 50) }
    try require(rules.checkEnd(), at: Array(AccountClients.services))
  }

  /// Asks each node for every balance and for the total. Until `deadline`, a node may still be backing off from the store.
  func requireCorrectProjections(of accounts: ArraySlice<String>, untilMilliseconds deadline: Int = 0) throws
  {
    for node in AccountClients.services {
      for account in accounts {
        let wanted = rules.version(of: account)
        let reply: AccountReply = try prober.ask(
          AccountRequest.balance(account: account, atLeastVersion: wanted), at: node,
          untilMilliseconds: deadline)
        guard case .balance(let cents, let version) = reply else { throw invalidBalance(reply, at: node) }
        try require(
          rules.checkBalance(account, cents: cents, version: version, wanted: wanted, known: 0), at: [node])
      }
      let reply: AccountReply = try prober.ask(AccountRequest.total, at: node, untilMilliseconds: deadline)
      guard case .total(let cents, let position) = reply else { throw invalidBalance(reply, at: node) }
      try require(rules.checkTotal(cents: cents, position: position, known: 0), at: [node])
    }
  }

  private func invalidBalance(_ reply: AccountReply, at node: Int) -> Violation {
    violation(
      .answerFitsTheRequest,
      "n\(node) answered a balance query with \(ServiceWords.quoted(reply)), which is not a valid reply to it.",
      at: [node])
  }
}

extension EventStoreNews {
  /// The node that wrote or read.
  fileprivate var node: Int {
    switch self {
    case .appended(_, let node), .read(_, _, _, let node), .readAll(_, _, let node): node.number
    }
  }
}

extension EventRecord {
  /// By how many cents it changes a balance; nil unless it is a valid event of schema 2.
  fileprivate var centsBySchema2: Int? {
    guard schema == 2, amount > 0 else { return nil }
    switch kind {
    case "deposited": return amount
    case "withdrawn": return -amount
    default: return nil
    }
  }
}
