import Checkers
import LabKit
import Runner
import WeekSupport
import Workloads

/// Clients who deposit, withdraw and ask how much there is, at any node, while the judge watches what is written to the event
/// store and what the post sends.
final class AccountClients {
  /// What clients do.
  struct Habits {
    var restMilliseconds = 0...60
    /// Accounts that they share.
    var accounts = 6
    /// The largest amount in cents, but for those around the least that gets a letter.
    var mostCents = 2_000
    /// Of a hundred commands, so many are of an amount around the least that gets a letter.
    var largePercent = 25
    /// Of a hundred withdrawals, so many are of all there is, or of one cent more.
    var allPercent = 25
    /// Of a hundred commands, so many withdraw.
    var withdrawsPercent = 50
    /// Of a hundred things they do, so many are queries.
    var asksPercent = 40
  }

  static let store = NodeID.eventStore.number
  static let post = NodeID.postOffice.number
  static let services = 3...4
  private static let clientCount = 6
  private static let largeStoreEvents = 6_000
  /// Longer than a message takes without faults.
  private static let deliveryMilliseconds: Int = 11

  /// Something that a client wants, until it is told.
  private struct Wish {
    let body: AccountRequest
    var requests: [Asked] = []
  }

  /// With what the node had told before, of this account or of all, and the account's version then.
  private typealias Asked = OldSentRequest<(known: Int, version: Int)>

  /// What a node has told in its present life.
  private struct Told {
    var boot = 0
    var versions: [String: Int] = [:]
    var position = 0
  }

  /// What an operator has asked for.
  private struct Rebuild {
    let request: OldSentRequest<Text>
    /// How many events there were then.
    let position: Int
    /// How many the node has read since, from the first.
    var read: Int { progress.position }
    var progress: RebuildProgress
  }

  let trial: Trial
  let run: ServiceRun
  var habits = Habits()
  /// Whether clients never retry a request that a crash left unanswered.
  var abandonsRequests: Bool = false
  /// Whether a node has answered a query before its rebuild had read all events.
  private(set) var hasQueryDuringRebuild: Bool = false
  private var operatorRequests: OperatorRequests = OperatorRequests()
  /// Whether no message is lost or late and nobody falls but where the judge waits for it.
  let isCalm: Bool
  private var rules = AccountRules(leastLetterCents: Letter.leastCents)
  private var wishes: [Int: Wish] = [:]
  private var nextAtMilliseconds: [Int: Int] = [:]
  /// The last version of each account that a client knows of.
  private var known: [Int: [String: Int]] = [:]
  private var commandCount = 0
  private var told: [Int: Told] = [:]
  private var startedAtMilliseconds: [Int: Int] = [:]
  private var rebuilds: [Rebuild] = []
  private var reads = ReadAgain()
  /// It is not thrown where it is observed, for a smaller run may give a stale answer for a good reason.
  private var staleAnswer: Violation?
  /// When nodes asked the post for letters first, in a life.
  private var lettersAskedFor: [String: Int] = [:]
  /// By node, the pages of all events that the store has just served.
  private var recentPages: [Int: [(page: Range<Int>, milliseconds: Int)]] = [:]
  /// The attempts that their client no longer waits for, by their numbers.
  private var superseded: [Int: (body: AccountRequest, asked: Asked)] = [:]
  /// The commands that were acknowledged as done, oldest first.
  private var doneCommands: [AccountRequest] = []
  /// Whether queries must be fresh, which they need not be during faults.
  var checksFreshness: Bool
  /// Whether the run ends with an audit. The first scenarios have none, because they come before snapshots.
  var isAudited: Bool
  private let accountNames: [String]

  init(_ trial: Trial, isCalm: Bool) {
    self.trial = trial
    self.isCalm = isCalm
    (checksFreshness, isAudited) = (isCalm, !isCalm)
    accountNames = Swarm(trial).similarNames("accounts", (1...6).map { "a\($0)" })
    run = ServiceRun(
      trial, service: Self.services.lowerBound, client: Self.clientCount + 1,
      answerMilliseconds: AccountBounds.answerMilliseconds, answered: .serviceAnswersInTime)
    trial.observesOnlyNews = true
    trial.observe = { [unowned self] microseconds, record in try observe(record, microseconds / 1_000) }
    trial.register(self)
    if isCalm { trial.cancelHandOver() }
  }

  // MARK: Watching

  private func observe(_ record: TraceRecord, _ milliseconds: Int) throws {
    if case .started(let node, _) = record { startedAtMilliseconds[node] = milliseconds }
    if case .replied(_, let client, let request, true, let body) = record {
      try hear(body, to: request, client)
    }
    guard case .output(let node, let body) = record else { return }
    var nodes = Array(Self.services)
    do {
      if node == Self.post {
        let news = try PostNews(wireBytes: body)
        nodes = [news.sender.number]
        try note(news, milliseconds)
      } else if node == Self.store {
        let news = try EventStoreNews(wireBytes: body)
        nodes = [news.node.number]
        try note(news, milliseconds)
      }
    } catch var violation as Violation {
      violation.nodes = nodes.map { NodeID($0) } + [NodeID(node)]
      throw violation
    }
  }

  private func note(_ news: EventStoreNews, _ milliseconds: Int) throws {
    let boot = trial.boots[news.node.number]
    switch news {
    case .appended(let event, let node):
      try rules.noteAppended(
        event.record.command, account: event.account, cents: event.record.centsBySchema2, time: milliseconds)
      reads.note(event.account, upTo: event.version, by: node.number, boot: boot)
    case .read(let account, let version, let count, let node):
      try reads.judge(account, after: version, by: node.number, boot: boot, isJudged: isCalm)
      reads.note(account, upTo: version + count, by: node.number, boot: boot)
    case .readAll(let position, let count, let node):
      noteRebuilt(node.number, position..<position + count, at: milliseconds)
      try reads.judge(nil, after: position, by: node.number, boot: boot, isJudged: isCalm)
      reads.note(nil, upTo: position + count, by: node.number, boot: boot)
    }
  }

  private func note(_ news: PostNews, _ milliseconds: Int) throws {
    if news.isNew { try rules.noteLetter(account: news.letter.account, version: news.letter.version) }
    guard isCalm else { return }
    let ask =
      "\(news.sender) \(trial.boots[news.sender.number]) \(news.letter.account)/\(news.letter.version)"
    guard let first = lettersAskedFor[ask] else { return lettersAskedFor[ask] = milliseconds }
    // Some ask when an event is written, and once more when they read it.
    guard milliseconds - first > AccountBounds.freshMilliseconds else { return }
    throw Violation(
      .replayDoesNotResendLetters,
      seen: """
        \(news.sender) requested the \(news.letter.text) again, \(milliseconds - first) ms after the post \
        office had mailed and acknowledged it.
        """,
      subjects: [Subject(.request, news.letter.id), Subject(.account, news.letter.account)])
  }

  // MARK: Clients

  private var anyAccount: String { accountNames[trial.choices.next(in: 1...habits.accounts) - 1] }

  /// The store holds so many events of schema 1 already, of the accounts that clients share.
  func fill(events: Int) {
    var entries: [EventStoreRequest.Entry] = []
    for _ in 0..<events {
      let account = anyAccount
      var dollars = trial.choices.next(in: 1...300)
      if trial.choices.chance(partsPerMillion: 400_000) {
        dollars = -min(dollars, rules.balance(of: account) / 100)
      }
      guard dollars != 0 else { continue }
      rules.noteOld(account: account, cents: dollars * 100, time: trial.nowMilliseconds)
      entries.append(
        .init(
          account: account, record: EventRecord(schema: 1, kind: "changed", amount: dollars, command: "")))
    }
    trial.arrange(EventStoreRequest(events: entries), at: Self.store, client: Self.clientCount + 1)
  }

  /// Starts the nodes on a store that takes a projection longer to read than a command may wait. The command's account has
  /// only the last event, so a node that keeps commands apart from queries answers at once.
  func requireCommandsWithoutProjection() throws {
    let accounts = (0..<Self.largeStoreEvents).map { "b\($0 % 100)" } + ["a1"]
    let entries = accounts.map { account in
      rules.noteOld(account: account, cents: 100, time: trial.nowMilliseconds)
      return EventStoreRequest.Entry(
        account: account, record: EventRecord(schema: 1, kind: "changed", amount: 1, command: ""))
    }
    trial.arrange(EventStoreRequest(events: entries), at: Self.store, client: Self.clientCount + 1)
    try trial.start()
    try trial.always {
      rules.expect(.init(id: "c1", account: "a1", cents: -100))
      wishes[1] = Wish(body: .command(.withdraw(cents: 100), account: "a1", id: "c1"))
      let node = trial.choices.next(in: Self.services)
      ask(1, node)
      let limit = AccountBounds.answerMilliseconds
      guard try !trial.advance(until: { wishes.isEmpty }, withinMilliseconds: limit) else { return }
      throw Violation(
        .commandsDoNotWaitForTheProjection,
        seen: """
          A command must be answered within \(limit) ms. n\(node) did not answer a withdrawal from an \
          account with one event, in a store with \(Self.largeStoreEvents) events of other accounts.
          """,
        subjects: [Subject(.request, "c1"), Subject(.account, "a1")], nodes: [NodeID(node)])
    }
  }

  func work(milliseconds: Int, untilOneFalls: Bool = false) throws {
    try trial.driveClients(
      milliseconds: milliseconds, while: { !untilOneFalls || Self.services.allSatisfy({ trial.isUp[$0] }) }
    ) { end in
      for client in 1...Self.clientCount
      where wishes[client] == nil && trial.nowMilliseconds >= nextAtMilliseconds[client] ?? 0 {
        begin(client)
      }
      try step(milliseconds: trial.moment(before: end))
    }
  }

  /// Waits until nobody wants anything.
  func rest(withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while let (client, wish) = wishes.min(by: { $0.key < $1.key }) {
      guard trial.nowMilliseconds < end else { throw unanswered(wish, client, limit) }
      try step(milliseconds: 10)
    }
    if let staleAnswer { throw staleAnswer }
  }

  private func begin(_ client: Int) {
    nextAtMilliseconds[client] = trial.nowMilliseconds + trial.choices.next(in: habits.restMilliseconds)
    let account = anyAccount
    let (choice, kind) = (trial.choices.next(in: 0...99), trial.choices.next(in: 0...99))
    let amount = amount(of: account, isWithdrawal: kind < habits.withdrawsPercent)
    guard trial.takesRequest(about: ["client \(client)", account]) else { return }
    let swarm = Swarm(trial)
    let repeats = !isCalm && swarm.shapeHas("repeated-commands") && kind % 5 == 0
    let body: AccountRequest
    if choice < habits.asksPercent {
      let version =
        swarm.shapeHas("latest-versions") ? rules.version(of: account) : known[client]?[account] ?? 0
      body = kind < 70 ? .balance(account: account, atLeastVersion: version) : .total
    } else if repeats, choice % 2 == 0, !doneCommands.isEmpty {
      body = trial.choices.element(of: doneCommands)
    } else {
      body = newCommand(changing: account, by: amount)
    }
    trial.note(operation: choice < habits.asksPercent ? "query" : amount < 0 ? "withdraw" : "deposit")
    wishes[client] = Wish(body: body)
    ask(client, trial.choices.element(of: Array(Self.services)))
    // An impatient client sends the same request to both nodes.
    if repeats { askAnother(client, than: wishes[client]?.requests.last) }
  }

  private func newCommand(changing account: String, by cents: Int) -> AccountRequest {
    commandCount += 1
    let id = "c\(commandCount)"
    rules.expect(.init(id: id, account: account, cents: cents))
    return .command(cents < 0 ? .withdraw(cents: -cents) : .deposit(cents: cents), account: account, id: id)
  }

  /// Sends requests to a node, as many at a time as there are clients, and waits for the replies.
  private func perform(_ bodies: [AccountRequest], at node: Int) throws {
    let limit = isCalm ? AccountBounds.answerMilliseconds : AccountBounds.settleMilliseconds
    for (index, body) in bodies.enumerated() {
      let client = index % Self.clientCount + 1
      wishes[client] = Wish(body: body)
      ask(client, node)
      if client == Self.clientCount || index == bodies.count - 1 { try rest(withinMilliseconds: limit) }
    }
  }

  /// Retries acknowledged commands at each node, which must reply with their original versions.
  func retryDoneCommands() throws {
    let old = trial.sample(doneCommands, each: 2)
    for node in Self.services { try perform(old, at: node) }
  }

  /// Tests each node's idea of a balance to the cent, with a withdrawal of one cent too much and one of everything.
  func withdrawEverything() throws {
    for node in trial.choices.shuffled(Array(Self.services)) {
      let account = anyAccount
      try perform([newCommand(changing: account, by: Letter.leastCents)], at: node)
      for excess in [1, 0] {
        try perform(
          [newCommand(changing: account, by: -max(1, rules.balance(of: account) + excess))], at: node)
      }
    }
  }

  /// Writes an event, and asks for the totals after a pause. Only a projection that advances by itself has the event then.
  func requireFreshTotalsAfterPause() throws {
    try perform([newCommand(changing: anyAccount, by: 1)], at: trial.choices.next(in: Self.services))
    try step(milliseconds: AccountBounds.freshMilliseconds + 10)
    for node in Self.services { try perform([.total], at: node) }
  }

  /// By how many cents a command is to change the balance.
  private func amount(of account: String, isWithdrawal: Bool) -> Int {
    let (choice, small) = (trial.choices.next(in: 0...99), trial.choices.next(in: 1...habits.mostCents))
    let around = trial.choices.element(of: [-1, 0, 0, small])
    if isWithdrawal, choice >= 100 - habits.allPercent {
      let balance = rules.balance(of: account)
      return -max(1, balance + (small % 2))
    }
    let cents = choice < habits.largePercent ? Letter.leastCents + around : small
    return isWithdrawal ? -cents : cents
  }

  private func ask(_ client: Int, _ node: Int) {
    guard let body = wishes[client]?.body, trial.isUp[node] else { return }
    if told[node]?.boot != trial.boots[node] { told[node] = Told(boot: trial.boots[node]) }
    let account =
      switch body {
      case .command(_, let account, _), .balance(let account, _): account
      case .total, .rebuild: ""
      }
    let known =
      if case .total = body { told[node]?.position } else { told[node]?.versions[account] }
    wishes[client]?.requests.append(
      trial.send(body, to: node, client: client, (known ?? 0, rules.version(of: account))))
  }

  private func step(milliseconds: Int) throws {
    try lookAfterWishes()
    try trial.pass(milliseconds: milliseconds)
    if let staleAnswer { throw staleAnswer }
    try lookAfterWishes()
    try judgeRebuilds()
  }

  /// The first answer to a wish is judged where it stands in the trace, by the events that were written until then.
  private func hear(_ reply: [UInt8], to request: Int, _ client: Int) throws {
    if let (body, asked) = superseded.removeValue(forKey: request) {
      return try checkResult(AccountReply(wireBytes: reply), to: body, asked)
    }
    guard let wish = wishes[client], let asked = wish.requests.first(where: { $0.number == request }) else {
      return
    }
    wishes[client] = nil
    for other in wish.requests where other !== asked { superseded[other.number] = (wish.body, other) }
    try judge(AccountReply(wireBytes: reply), to: wish, asked, client)
  }

  private func lookAfterWishes() throws {
    for client in 1...Self.clientCount {
      guard let wish = wishes[client] else { continue }
      if let last = wish.requests.last, !trial.isInterrupted(last) {
        guard trial.nowMilliseconds - last.sentMilliseconds > AccountBounds.answerMilliseconds else {
          continue
        }
        if isCalm { throw unanswered(wish, client, AccountBounds.answerMilliseconds) }
        // Somebody who waits in vain turns to the other.
        askAnother(client, than: last)
      } else if abandonsRequests, !wish.requests.isEmpty {
        wishes[client] = nil
        for attempt in wish.requests { superseded[attempt.number] = (wish.body, attempt) }
      } else {
        askAnother(client, than: wish.requests.last)
      }
    }
  }

  /// Asks the other node, or the same in another life.
  private func askAnother(_ client: Int, than last: Asked?) {
    let up = Self.services.filter { trial.isUp[$0] && ($0 != last?.node || trial.boots[$0] != last?.boot) }
    guard !up.isEmpty else { return }
    ask(client, trial.choices.element(of: up))
  }

  private func unanswered(_ wish: Wish, _ client: Int, _ limit: Int) -> Violation {
    let node = wish.requests.last?.node ?? Self.services.lowerBound
    return Violation(
      .serviceAnswersInTime,
      seen:
        "n\(node) did not answer the request \"\(wish.body.words)\" from client \(client) within \(limit) ms.",
      subjects: wish.body.subjects, nodes: [NodeID(node)], witnesses: wish.requests.suffix(1).map(\.witness))
  }

  // MARK: Judging

  private func judge(_ reply: AccountReply, to wish: Wish, _ asked: Asked, _ client: Int) throws {
    try checkResult(reply, to: wish.body, asked)
    switch (wish.body, reply) {
    case (.command(_, let account, _), .done(let version)):
      known[client, default: [:]][account] = version
      doneCommands.append(wish.body)
    case (.command(.withdraw, _, let id), .insufficient):
      if wish.requests.count == 1 { try demand(rules.checkNotApplied(id), asked.node) }
    case (.balance(let account, _), .balance(_, let version)):
      known[client, default: [:]][account] = max(version, known[client]?[account] ?? 0)
      note(asked) { $0.versions[account] = max(version, $0.versions[account] ?? 0) }
      judgeFreshness(
        version, rules.version(of: account, at: freshMilliseconds(asked)), of: account, asked)
    case (.total, .total(_, let position)):
      note(asked) { $0.position = max(position, $0.position) }
      judgeFreshness(
        position, rules.position(at: freshMilliseconds(asked)), of: nil, asked)
    default:
      throw Violation(
        .answerFitsTheRequest,
        seen: """
          n\(asked.node) answered the request \"\(wish.body.words)\" with \(ServiceWords.quoted(reply)), \
          which is not a valid reply to it.
          """,
        subjects: wish.body.subjects, nodes: [NodeID(asked.node)])
    }
  }

  /// Checks what must hold of every reply, also of one that comes too late for its client.
  private func checkResult(_ reply: AccountReply, to body: AccountRequest, _ asked: Asked) throws {
    switch (body, reply) {
    case (.command(_, _, let id), .done(let version)):
      try demand(rules.checkDone(id, version: version), asked.node)
    case (.command(.withdraw, _, let id), .insufficient):
      try demand(rules.checkInsufficient(id, sinceVersion: asked.version), asked.node)
    case (.balance(let account, let wanted), .balance(let cents, let version)):
      try demand(
        rules.checkBalance(account, cents: cents, version: version, wanted: wanted, known: asked.known),
        asked.node)
    case (.total, .total(let cents, let position)):
      try demand(rules.checkTotal(cents: cents, position: position, known: asked.known), asked.node)
    default: return
    }
  }

  /// Keeps what a node has told, if it still lives.
  private func note(_ asked: Asked, _ change: (inout Told) -> Void) {
    guard var told = told[asked.node], told.boot == asked.boot else { return }
    if rebuilds.contains(where: { $0.request.node == asked.node }) { hasQueryDuringRebuild = true }
    change(&told)
    self.told[asked.node] = told
  }

  /// What is older has to be part of the answer.
  private func freshMilliseconds(_ asked: Asked) -> Int {
    asked.sentMilliseconds - AccountBounds.freshMilliseconds
  }

  private func judgeFreshness(
    _ number: Int, _ least: Int, of account: String?, _ asked: Asked
  ) {
    // Who has just started may still read what it has missed.
    let start = startedAtMilliseconds[asked.node] ?? 0
    guard checksFreshness, staleAnswer == nil, number < least, start <= freshMilliseconds(asked) else {
      return
    }
    staleAnswer = Violation(
      .queryResultsAreFresh,
      seen: account.map {
        """
        n\(asked.node) answered a query for \($0) with stale data, at version \(number). The store had \
        reached version \(least) at least \(AccountBounds.freshMilliseconds) ms before the query.
        """
      } ?? """
        n\(asked.node) answered a query for all accounts with stale data, at position \(number). The store \
        had reached position \(least) at least \(AccountBounds.freshMilliseconds) ms before the query.
        """,
      subjects: account.map { [Subject(.account, $0)] } ?? [], nodes: [NodeID(asked.node)],
      witnesses: [asked.witness])
  }

  private func demand(_ verdict: Verdict, _ node: Int) throws { try run.demand(verdict, nodes: [node]) }

  // MARK: Rebuilds

  /// An operator lets a node make anew what it answers queries from.
  func rebuild(_ node: Int) {
    guard trial.isUp[node], trial.takes(.request) else { return }
    let body = AccountRequest.rebuild
    let request = trial.send(body, to: node, client: Self.clientCount + 2, body.words)
    trial.note(operation: "rebuild")
    reads.allowAll(node)
    // Elsewhere a fall may take it.
    guard isCalm else { return }
    operatorRequests.add(request)
    let inFlight = (recentPages[node] ?? []).filter {
      trial.nowMilliseconds - $0.milliseconds <= Self.deliveryMilliseconds
    }
    rebuilds.append(
      Rebuild(
        request: request, position: rules.position, progress: RebuildProgress(inFlight: inFlight.map(\.page)))
    )
  }

  /// A node has read events of all accounts.
  private func noteRebuilt(_ node: Int, _ page: Range<Int>, at milliseconds: Int) {
    recentPages[node]?.removeAll { milliseconds - $0.milliseconds > Self.deliveryMilliseconds }
    recentPages[node, default: []].append((page, milliseconds))
    for place in rebuilds.indices where rebuilds[place].request.node == node {
      rebuilds[place].progress.add(page)
    }
    rebuilds.removeAll { $0.request.node == node && $0.read >= $0.position }
  }

  private func judgeRebuilds() throws {
    try operatorRequests.requireAnswers(withinMilliseconds: AccountBounds.answerMilliseconds, in: trial)
    rebuilds.removeAll { trial.isInterrupted($0.request) }
    guard let late = rebuilds.first(where: { $0.read < $0.position }),
      trial.nowMilliseconds - late.request.sentMilliseconds > AccountBounds.rebuildMilliseconds
    else { return }
    throw Violation(
      .rebuildRereadsAllEvents,
      seen: """
        n\(late.request.node) was asked to rebuild \(AccountBounds.rebuildMilliseconds) ms ago, when the store \
        held \(late.position) events. Since then it has read only the first \(late.read) of them.
        """,
      nodes: [NodeID(late.request.node)])
  }

  // MARK: The end

  /// Lets faults end, and all that clients want be done; then each node is asked for everything, before a fall and after it.
  func closeInCalm() throws {
    let limit = isCalm ? AccountBounds.answerMilliseconds : AccountBounds.settleMilliseconds
    let letterLimit = isCalm ? AccountBounds.letterMilliseconds : AccountBounds.settleMilliseconds
    try trial.handOverIfPlanned()
    try trial.always {
      try run.endFaults()
      let end = trial.nowMilliseconds + trial.timeLimit(letterLimit)
      try rest(withinMilliseconds: limit)
      try demandEnd(before: end)
      // After a long outage, a node may still be backing off from the store.
      if trial.isExtended { try trial.pass(milliseconds: max(0, end - trial.nowMilliseconds)) }
      // A fall would excuse them.
      while rebuilds.contains(where: { $0.read < $0.position }) { try step(milliseconds: 100) }
      if isCalm, trial.isComposed { try requireFreshTotalsAfterPause() }
      try lookAtAll(untilMilliseconds: isCalm ? 0 : end)
      for node in Self.services { trial.crash(node) }
      try run.raiseTheFallen()
      try lookAtAll()
      // Somebody asked both nodes and was answered by one: the other may have written an event since.
      try demandEnd(before: trial.nowMilliseconds + letterLimit)
    }
  }

  /// Demands that all is done in time that events ask for.
  func demandEnd(before end: Int) throws {
    while trial.nowMilliseconds < end {
      if case .holds = rules.checkEnd() { return }
      try trial.advance(milliseconds: 50)
    }
    try run.demand(rules.checkEnd(), nodes: Array(Self.services))
  }

  /// - Parameter deadline: Until then, a node may still be backing off from the store.
  func lookAtAll(untilMilliseconds deadline: Int = 0) throws {
    for node in Self.services {
      for account in accountNames.prefix(habits.accounts) {
        let version = rules.version(of: account)
        let reply: AccountReply = try run.ask(
          AccountRequest.balance(account: account, atLeastVersion: version), node, untilMilliseconds: deadline
        )
        guard case .balance(let cents, let told) = reply else { throw misfit(node, reply) }
        try demand(
          rules.checkBalance(account, cents: cents, version: told, wanted: version, known: 0), node)
      }
      let reply: AccountReply = try run.ask(AccountRequest.total, node, untilMilliseconds: deadline)
      guard case .total(let cents, let position) = reply else { throw misfit(node, reply) }
      try demand(rules.checkTotal(cents: cents, position: position, known: 0), node)
    }
  }

  private func misfit(_ node: Int, _ reply: AccountReply) -> Violation {
    Violation(
      .answerFitsTheRequest,
      seen:
        "n\(node) answered a balance query with \(ServiceWords.quoted(reply)), which is not a valid reply to it.",
      nodes: [NodeID(node)])
  }
}

extension EventStoreNews {
  /// Who wrote or read.
  fileprivate var node: NodeID {
    switch self {
    case .appended(_, let node), .read(_, _, _, let node), .readAll(_, _, let node): node
    }
  }
}

extension EventRecord {
  /// By how many cents it changes a balance; nil if it is none that is written now.
  fileprivate var centsBySchema2: Int? {
    guard schema == 2, amount > 0 else { return nil }
    return kind == "deposited" ? amount : kind == "withdrawn" ? -amount : nil
  }
}

extension AccountRequest {
  /// What is asked for, after "asked to".
  fileprivate var words: Text {
    switch self {
    case .command(let command, let account, let id):
      "\(command.text) cents, account \(account), command \(id)"
    case .balance(let account, let version): "get the balance of \(account) at version \(version) or later"
    case .total: "get the total of all accounts"
    case .rebuild: "rebuild"
    }
  }
}
