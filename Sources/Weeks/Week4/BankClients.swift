import Checkers
import LabKit
import Platform
import Runner
import WeekSupport
import Workloads

/// Clients of a bank, each with one request at a time under way, and a judge who knows what they were told.
final class BankClients {
  /// Something that a client wants done, and what came of it.
  struct Wish {
    let client: Int
    /// The number of its request, by which its client counts.
    let number: Int
    let operation: BankOperation
    let call: Int
    var `return`: Int?
    var reply: BankReply?
    /// Whether it was sent to a healthy bank while no other client was active.
    var isAlone: Bool = false
    /// The numbers under which it was sent.
    var copies: [Int] = []

    var name: String { "c\(client).\(number)" }
  }

  private struct Client {
    /// How many requests it has made.
    var count = 0
    /// The place of its wish, as long as it waits.
    var wish: Int?
    var request: BankRequest?
    var node = 1
    var boot = 0
    /// The same request, as often as it was handed in to this life of the node.
    var copies: [Int] = []
    /// The copies from before a crash. One that was still in flight reaches the restarted node, which may reply to it.
    var earlierCopies: [Int] = []
    var askedAtMilliseconds = 0
    /// When it asks once more for what it has been told, if it takes its time.
    var asksAgainAtMilliseconds: Int?
    var restsUntilMilliseconds = 0
    var turns = 0
    var actsOnce: Bool = false
    /// What it chooses in its present turn. It has nothing to do with other turns: a smaller run leaves some out, and those
    /// that remain are as before.
    var choices = RandomStream(seed: 0)
  }

  let trial: Trial
  let run: ServiceRun
  var habits: BankHabits = BankHabits()
  let isCalm: Bool
  let level: IsolationLevel
  private var clients: [Client]
  private(set) var wishes: [Wish] = []
  private(set) var ledger = BankLedger(
    accounts: AccountID.all.map(\.description), initialBalance: BankBounds.initialCents)
  /// Money that was paid out.
  private var withdrawn = 0
  /// The notes that were added to each account, in the order in which their clients heard of it.
  private var notes: [AccountID: [Int]] = [:]
  var lastNote = 0

  /// - Parameter isCalm: whether there are no faults, so that each request is answered in time.
  init(_ trial: Trial, clients: Int = 8, isCalm: Bool = false, level: IsolationLevel = .snapshotIsolation) {
    self.level = level
    self.trial = trial
    self.isCalm = isCalm
    self.clients = Array(repeating: Client(), count: clients)
    run = ServiceRun(
      trial, service: 1, client: 99, answerMilliseconds: BankBounds.answerMilliseconds,
      answered: .bankRequestAnswered)
    trial.register(self)
  }

  // MARK: Clients

  /// Lets clients ask for what they want, one thing after the other.
  func work(milliseconds: Int) throws {
    try trial.driveClients(milliseconds: milliseconds) { end in
      for number in clients.indices
      where clients[number].wish == nil && clients[number].restsUntilMilliseconds <= trial.nowMilliseconds {
        let operation = beginTurn(number)
        let node = clients[number].choices.next(in: habits.coordinators)
        rest(number)
        let turn = clients[number].turns
        if trial.takesRequest(about: ["client \(number)", "client \(number) turn \(turn)"]) {
          ask(operation, node, by: number)
        }
      }
      let wake = clients.filter { $0.wish == nil }.map(\.restsUntilMilliseconds).min() ?? .max
      try trial.idle(untilMilliseconds: wake, withinMilliseconds: end - trial.nowMilliseconds)
      try hear()
      if trial.isComposed, habits.repeatsPercent > 0 { try retryPendingRequest() }
    }
  }

  /// Sometimes lets an impatient client retry while its node is still working on the request.
  private func retryPendingRequest() throws {
    let number = trial.choices.next(in: 0...clients.count - 1)
    guard trial.chance(percent: 15), clients[number].copies.count == 1, clients[number].wish != nil else {
      return
    }
    // The retry must not cross a reply: the handout does not say what follows an `.aborted`.
    try trial.pass(milliseconds: 0)
    try hear()
    guard clients[number].wish != nil, clients[number].asksAgainAtMilliseconds == nil else { return }
    handIn(number, afterMicroseconds: 0)
    try trial.pass(milliseconds: 0)
  }

  /// Lets a client retry its latest request, if that changed something.
  func retryLatestWrite(of number: Int) {
    guard let wish = wishes.lastIndex(where: { $0.client == number + 1 }),
      wishes[wish].reply?.isDone(of: wishes[wish].operation) == true
    else { return }
    (clients[number].wish, clients[number].copies) = (wish, [])
    handIn(number)
  }

  /// What a client wants next.
  private func beginTurn(_ number: Int) -> BankOperation {
    clients[number].turns += 1
    var choices = RandomStream(
      seed: Mixing.combine(Mixing.combine(trial.seed, UInt64(number)), UInt64(clients[number].turns)))
    defer { clients[number].choices = choices }
    return habits.operation(&choices, ledger: ledger, lastNote: &lastNote)
  }

  /// Adds clients that all send a request at once, and never another one.
  func addOneTimeClients(_ count: Int) { clients += Array(repeating: Client(actsOnce: true), count: count) }

  /// Whether a node has crashed with a request unanswered, and is still down.
  var hasInterruptedRequest: Bool {
    clients.contains { client in
      client.wish.map { reply(to: $0) == nil } == true && !trial.isUp[client.node]
        && client.boot == trial.boots[client.node]
    }
  }

  private func rest(_ number: Int) {
    clients[number].restsUntilMilliseconds =
      clients[number].actsOnce
      ? .max : trial.nowMilliseconds + clients[number].choices.next(in: habits.restMilliseconds)
  }

  /// Lets a client that waits for nothing ask a node for something. Returns the place of its wish.
  @discardableResult
  func ask(_ operation: BankOperation, _ node: Int, by number: Int) -> Int {
    let wish = wishes.count
    clients[number].count += 1
    wishes.append(
      Wish(
        client: number + 1, number: clients[number].count, operation: operation, call: trial.nowMicroseconds))
    clients[number].wish = wish
    clients[number].request = BankRequest(client: number + 1, number: clients[number].count, operation)
    clients[number].node = node
    clients[number].boot = 0
    clients[number].copies = []
    handIn(number)
    if clients[number].choices.next(in: 0...99) < habits.repeatsPercent { handIn(number) }
    return wish
  }

  /// One client asks for something while no other does.
  func askAlone() throws {
    let number = trial.choices.next(in: 0...clients.count - 1)
    let (operation, isLinked) = (beginTurn(number), trial.choices.chance(partsPerMillion: 200_000))
    let (node, rest) = (trial.choices.next(in: trial.nodes), trial.choices.next(in: 50...300))
    guard trial.takes(.request) else { return }
    if isLinked, case .transfer(let cents, let from, let to) = operation, from != to {
      try askAlone(.withdrawLinked(cents: cents, from: from, linked: to), node, by: number)
    } else {
      try askAlone(operation, node, by: number)
    }
    try trial.advance(milliseconds: rest)
  }

  /// A client who is alone finds what was before.
  private func askAlone(_ operation: BankOperation, _ node: Int, by number: Int) throws {
    try trial.always {
      let expected = expectedReply(to: operation)
      let wish = ask(operation, node, by: number)
      wishes[wish].isAlone = true
      try settle()
      guard let reply = reply(to: wish), reply != expected else { return }
      if reply == .aborted {
        throw blocked(
          wishes[wish],
          "\(name(number)) asked n\(node) to \(operation.message) while no other request was in flight, but it was aborted."
        )
      }
      throw broken(
        .sequentialRequests,
        """
        With no other request in flight, a reply must reflect all earlier requests. \(name(number)) asked \
        to \(operation.message) and got \"\(reply.message)\", but the correct reply is \"\(expected.message)\".
        """,
        number, accounts: wrongAccounts(in: reply, expected: expected) ?? operation.accounts)
    }
  }

  /// Two clients transfer all that an account holds, at once; then the money is counted. No other client waits for anything.
  func spendTwice() throws {
    let accounts = trial.choices.shuffled(AccountID.all)
    let cents = ledger.balance(of: "\(accounts[0])")
    for number in 1...2 {
      let node = trial.choices.next(in: trial.nodes)
      if trial.takes(.request) {
        ask(.transfer(cents: cents, from: accounts[0], to: accounts[number]), node, by: number)
      }
    }
    try settle()
    if trial.takes(.request) { ask(.readAll, 1, by: 0) }
    try settle()
  }

  /// A node is asked for the same transfer first thing in two of its lives. In the second it cannot reach the accounts' home for
  /// a while, and hears copies of what that said to the first.
  func transferInTwoLives() throws {
    try run.endFaults()
    habits.repeatsPercent = 0
    try settle()
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    let (node, home) = (nodes[0], nodes[1])
    let accounts = AccountID.all.filter { $0.home.number == home }
    func restartAndAsk() throws {
      trial.crash(node)
      try run.raiseTheFallen()
      ask(.transfer(cents: 1, from: accounts[0], to: accounts[1]), node, by: 0)
    }
    let echoing = LinkProfile(delayMicroseconds: 1_000...60_000, duplicationPartsPerMillion: 1_000_000)
    trial.command(.setLink(from: home, to: node, echoing))
    try restartAndAsk()
    try settle()
    trial.command(.cut(from: node, to: home, true))
    try restartAndAsk()
    try trial.advance(milliseconds: 100)
  }

  /// Crashes the coordinator or a participant of a transfer when the coordinator writes or replies. The bank must be idle.
  func interruptTransfer() throws {
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    let accounts = nodes[1...2].compactMap { node in AccountID.all.first { $0.home.number == node } }
    let (coordinator, victim) = (nodes[0], nodes[trial.choices.next(in: 0...1)])
    let event = trial.choices.element(of: [Watch.Event.persisted, .replied])
    let occurrence = event == .persisted ? trial.choices.next(in: 1...2) : 1
    let watch = trial.watch(Watch(event, on: coordinator, occurrence: occurrence)) { [unowned trial] hit, _ in
      trial.applyFirst(victim == coordinator ? hit.afterFirstWrite.lowerBound : hit.effects.count)
      trial.crash(victim)
    }
    if trial.takes(.request) {
      ask(.transfer(cents: 1, from: accounts[0], to: accounts[1]), coordinator, by: 0)
    }
    try trial.advance(milliseconds: 1_000)
    trial.unwatch(watch)
    try hear()
  }

  /// Two clients withdraw at once, each from one of two accounts that are linked: as much as both hold together, or a little less.
  func withdraw(from pair: [AccountID]) throws {
    let most = pair.reduce(0) { $0 + ledger.balance(of: "\($1)") }
    for number in 0...1 {
      let (cents, node) = (trial.choices.next(in: most / 2 + 1...most), trial.choices.next(in: trial.nodes))
      let rest = trial.choices.next(in: 0...30)
      if trial.takes(.request) {
        if number == 1, clients[0].wish != nil, clients[0].copies.allSatisfy({ trial.replies[$0] == nil }) {
          trial.reachSituation()
        }
        ask(.withdrawLinked(cents: cents, from: pair[number], linked: pair[1 - number]), node, by: number)
      }
      try trial.advance(milliseconds: rest)
    }
    try settle()
    try trial.always {
      let cents = pair.map { ledger.balance(of: "\($0)") }
      if cents[0] + cents[1] < 0 {
        throw broken(
          .linkedAccountsNotOverdrawn,
          """
          Two concurrent withdrawals both succeeded. Together they leave \(pair[0]) with \(cents[0]) and \
          its linked account \(pair[1]) with \(cents[1]), which is a total below 0.
          """,
          1, accounts: pair)
      }
      // Whoever serves nobody is found here.
      try trial.advance(milliseconds: 200)
      try askAlone(.withdrawLinked(cents: 1, from: pair[0], linked: pair[1]), pair[0].home.number, by: 2)
    }
  }

  /// What a wish was answered; nil if nothing yet.
  func reply(to wish: Int) -> BankReply? { wishes[wish].reply }

  private func handIn(_ number: Int, afterMicroseconds delay: Int = 1) {
    let client = clients[number]
    guard let request = client.request, trial.isUp[client.node] else { return }
    switch request.operation {
    case .transfer: trial.note(operation: "transfer")
    case .readAll: trial.note(operation: "read-all")
    case .withdrawLinked: trial.note(operation: "withdraw-linked")
    default: trial.note(operation: "transaction")
    }
    clients[number].boot = trial.boots[client.node]
    clients[number].askedAtMilliseconds = trial.nowMilliseconds
    let copy = trial.request(
      request, to: client.node, client: number + 1, afterMicroseconds: delay, isStep: false)
    clients[number].copies.append(copy)
    if let wish = client.wish { wishes[wish].copies.append(copy) }
  }

  /// Takes in what was answered. Who has lost its node asks again when that is back.
  private func hear() throws {
    for (number, client) in clients.enumerated() {
      guard let wish = client.wish else { continue }
      if let again = client.asksAgainAtMilliseconds {
        guard trial.nowMilliseconds >= again else { continue }
        clients[number].asksAgainAtMilliseconds = nil
        handIn(number)
      } else if let answer = (client.earlierCopies + client.copies).compactMap({ trial.replies[$0] }).min(
        by: {
          $0.timeMicroseconds < $1.timeMicroseconds
        })
      {
        clients[number].earlierCopies = []
        try take(try BankReply(wireBytes: answer.body), at: answer.timeMicroseconds, wish, by: number)
      } else if !trial.isUp[client.node] || trial.boots[client.node] != client.boot {
        clients[number].earlierCopies += client.copies
        clients[number].copies = []
        handIn(number)
      } else if isCalm,
        trial.nowMilliseconds - client.askedAtMilliseconds > BankBounds.answerMilliseconds
      {
        try trial.always { throw unanswered(wishes[wish]) }
      }
    }
  }

  private func take(_ reply: BankReply, at time: Int, _ place: Int, by number: Int) throws {
    let wish = wishes[place]
    guard reply.fits(wish.operation) else {
      throw broken(
        .bankAnswerFitsRequest,
        """
        \(name(number)) asked to \(wish.operation.message) and got \"\(reply.message)\", which is not a valid reply to \
        that request.
        """, number, accounts: wish.operation.accounts)
    }
    if let first = wish.reply {
      try requireSameReply(reply, as: first, to: wish)
    } else {
      wishes[place].reply = reply
      wishes[place].return = time
      try trial.always { try judge(wish.operation, reply, number) }
      // As far as the client knows, nothing has come.
      if reply.isDone(of: wish.operation), clients[number].choices.next(in: 0...99) < habits.repeatsPercent {
        clients[number].copies = []
        // Meanwhile others may ask for much.
        guard clients[number].choices.chance(partsPerMillion: 300_000) else { return handIn(number) }
        clients[number].asksAgainAtMilliseconds =
          trial.nowMilliseconds + clients[number].choices.next(in: 500...(trial.isComposed ? 8_000 : 3_000))
        return
      }
    }
    clients[number].wish = nil
    rest(number)
  }

  // MARK: Judging

  private func judge(_ operation: BankOperation, _ reply: BankReply, _ number: Int) throws {
    switch (operation, reply) {
    case (.transfer(let cents, let from, let to), .done):
      ledger.add(-cents, to: "\(from)")
      ledger.add(cents, to: "\(to)")
    case (.withdrawLinked(let cents, let from, _), .done):
      ledger.add(-cents, to: "\(from)")
      withdrawn += cents
    case (.transfer(let cents, let from, _), .refused):
      let least = minBalance(of: from, for: number)
      guard least >= cents else { return }
      throw broken(
        .refusalNeedsInsufficientFunds,
        """
        \(name(number)) asked to transfer \(cents) cents from \(from) and was refused, although \
        \(from) held at least \(least) cents throughout the request.
        """,
        number, accounts: [from])
    case (.withdrawLinked(let cents, let from, let linked), .refused):
      let least = minBalance(of: from, for: number) + minBalance(of: linked, for: number)
      guard least >= cents else { return }
      throw broken(
        .refusalNeedsInsufficientFunds,
        """
        \(name(number)) asked to withdraw \(cents) cents and was refused, although \(from) and \(linked) \
        together held at least \(least) cents throughout the request.
        """,
        number, accounts: [from, linked])
    case (.readAll, .balances(let balances)): try judge(reading(balances), number)
    case (.transaction(let steps), .notes):
      for case .append(let note, let account) in steps { notes[account, default: []].append(note) }
    default: return
    }
  }

  /// The least that an account can have held during a client's request, whatever other clients did meanwhile.
  private func minBalance(of account: AccountID, for number: Int) -> Int {
    var least = ledger.balance(of: "\(account)")
    guard let place = clients[number].wish else { return least }
    for (other, wish) in wishes.enumerated()
    where other != place && wish.return ?? .max >= wishes[place].call {
      switch wish.operation {
      // What was paid in may have come too late; what was to be paid out may have been set aside.
      case .transfer(let cents, let from, account) where from != account && wish.reply == .done:
        least -= cents
      case .transfer(let cents, account, _) where wish.reply != .done: least -= cents
      case .withdrawLinked(let cents, account, _) where wish.reply != .done: least -= cents
      default: break
      }
    }
    return least
  }

  /// What whoever is alone must be told, if all that was answered has happened in the order of the answers.
  private func expectedReply(to operation: BankOperation) -> BankReply {
    switch operation {
    case .transfer(let cents, let from, _): return ledger.balance(of: "\(from)") < cents ? .refused : .done
    case .withdrawLinked(let cents, let from, let linked):
      return ledger.balance(of: "\(from)") + ledger.balance(of: "\(linked)") < cents ? .refused : .done
    case .readAll: return .balances(AccountID.all.map { ledger.balance(of: "\($0)") })
    case .transaction(let steps):
      var (notes, found) = (notes, [[Int]]())
      for step in steps {
        switch step {
        case .read(let account): found.append(notes[account] ?? [])
        case .append(let note, let account): notes[account, default: []].append(note)
        }
      }
      return .notes(found)
    }
  }

  private func reading(_ balances: [Int]) -> BankInvariant.Reading {
    BankInvariant.Reading(
      operation: 0,
      balances: Dictionary(uniqueKeysWithValues: zip(AccountID.all.map(\.description), balances)))
  }

  private func judge(_ reading: BankInvariant.Reading, _ number: Int) throws {
    let invariant = BankInvariant(
      accounts: Set(ledger.balances.keys), total: BankBounds.initialCents * BankBounds.accounts - withdrawn,
      allowsNegative: withdrawn > 0)
    guard let place = clients[number].wish else { return }
    let strays = ledger.check(reading, leavingOut: touched(since: wishes[place].call))
    // If the wrong accounts are known, the other balances are left out.
    let hasUnknownTotal = wishes.contains {
      if case .withdrawLinked = $0.operation { $0.return ?? .max >= wishes[place].call } else { false }
    }
    let verdict =
      hasUnknownTotal
      ? .holds : invariant.check([reading], reader: wishes[place].name, listsBalances: strays == .holds)
    switch (verdict, strays) {
    case (.violated(var violation), .violated(let strays)):
      violation.seen = [violation.seen, strays.seen].joined(by: " ")
      violation.subjects += strays.subjects.filter { !violation.subjects.contains($0) }
      try demand(.violated(violation), number)
    case (.violated(var violation), _):
      // Only an account with a concurrent request can be wrong.
      if violation.subjects.isEmpty, case .violated(let unsettled) = ledger.check(reading) {
        violation.subjects = unsettled.subjects
      }
      try demand(.violated(violation), number)
    case (_, .violated(let strays)):
      // An old count has the right sum as well.
      try demand(
        .violated(wishes[place].isAlone ? strays : strays.citing(.readsSeeAcknowledgedWrites)), number)
    default: return
    }
  }

  /// The accounts in which somebody had a part at a time or later.
  private func touched(since call: Int) -> Set<String> {
    var touched: Set<AccountID> = []
    for wish in wishes where wish.return ?? .max >= call {
      switch wish.operation {
      case .transfer(_, let from, let to): touched.formUnion([from, to])
      case .withdrawLinked(_, let from, _): touched.insert(from)
      case .readAll, .transaction: break
      }
    }
    return Set(touched.map(\.description))
  }

  /// What transactions have read and added is as the level promises.
  func judgeTransactions(_ level: IsolationLevel) throws {
    let transactions = wishes.enumerated().compactMap { place, wish -> Transaction<ListStep>? in
      guard case .transaction(let steps) = wish.operation else { return nil }
      var found: [[Int]]?
      if case .notes(let notes) = wish.reply { found = notes }
      var reads = 0
      return Transaction(
        id: place, client: wish.client, call: wish.call, return: wish.return,
        steps: steps.map { step in
          switch step {
          case .append(let note, let account): return .append("\(account)", note)
          case .read(let account):
            defer { reads += 1 }
            return .read("\(account)", found?[reads])
          }
        }, outcome: found != nil ? .committed : wish.reply == .aborted ? .aborted : .unknown)
    }
    let history: TransactionHistory<ListStep>
    do { history = try TransactionHistory(transactions) } catch {
      throw LabError("the clients' transaction history is invalid: \(error)")
    }
    let verdict = ListAppendIsolation(level).check(history)
    guard case .violated(let found) = verdict else { return try trial.require(verdict) }
    // The checker numbers transactions; pictures show whose request it was.
    let names = Dictionary(uniqueKeysWithValues: wishes.enumerated().map { ("T\($0)", $1.name) })
    let own: Requirement = level == .serializable ? .bankSerializability : .bankSnapshotIsolation
    // The source is the paper that defines this anomaly.
    var violation = found.citing(
      Requirement(
        own.id, stage: own.stage, title: own.title, source: found.requirement.source, sentence: own.sentence))
    violation.seen = found.seen.mappingValues { names[$0] ?? $0 }
    violation.expected = found.expected?.mappingValues { names[$0] ?? $0 }
    let values = Set(found.seen.values + found.subjects.map(\.name))
    violation.subjects = AccountID.all.filter { values.contains($0.description) }.prefix(4).map {
      Subject(.account, $0)
    }
    violation.nodes = nodes(storing: violation.subjects)
    try trial.always { throw violation }
  }

  func name(_ number: Int) -> String { "c\(number + 1)" }

  /// The accounts whose balances differ; nil unless both replies are balances.
  func wrongAccounts(in reply: BankReply, expected: BankReply) -> [AccountID]? {
    guard case .balances(let found) = reply, case .balances(let correct) = expected else { return nil }
    return AccountID.all.indices.filter { found[$0] != correct[$0] }.map { AccountID.all[$0] }
  }

  /// The home nodes of the accounts among the subjects.
  func nodes(storing subjects: [Subject]) -> [NodeID] {
    Set(AccountID.all.filter { subjects.contains(Subject(.account, $0)) }.map(\.home)).sorted()
  }

  func broken(_ requirement: Requirement, _ seen: Text, _ number: Int, accounts: [AccountID])
    -> Violation
  {
    let subjects = accounts.prefix(4).map { Subject(.account, $0) }
    let coordinator = NodeID(clients[number].node)
    return Violation(
      requirement, seen: seen, subjects: subjects,
      nodes: [coordinator] + nodes(storing: subjects).filter { $0 != coordinator })
  }

  private func unanswered(_ wish: Wish) -> Violation {
    let client = clients[wish.client - 1]
    let waited = trial.nowMilliseconds - client.askedAtMilliseconds
    let seen: Text =
      "\(name(wish.client - 1)) asked n\(client.node) to \(wish.operation.message) and has no reply after \(waited) ms."
    let faults: Text =
      isCalm ? "No faults were injected." : "The last fault was \(BankBounds.settleMilliseconds) ms ago."
    let idle: Text = "All nodes are running, and no other request is in flight."
    return blocked(wish, [seen, wish.isAlone ? idle : faults].joined(by: " "))
  }

  /// The violation for a request that hangs, or that aborts although it is alone.
  private func blocked(_ wish: Wish, _ seen: Text) -> Violation {
    var lastServed: [AccountID: Int] = [:]
    for served in wishes where served.reply != nil && served.reply != .aborted {
      for account in served.operation.accounts { lastServed[account] = served.call }
    }
    let locked = BankStatus.fieldNames.firstIndex(of: "locked") ?? 0
    let request = BlockedRequest(
      operation: wish.operation, coordinator: clients[wish.client - 1].node,
      lockCounts: Dictionary(uniqueKeysWithValues: trial.nodes.map { ($0, Int(trial.statuses[$0][locked])) }),
      lastServedMicroseconds: lastServed)
    return request.violation(of: wish.isAlone ? .idleBankServes : .bankRequestAnswered, seen: seen)
  }

  private func demand(_ verdict: Verdict, _ number: Int) throws {
    guard case .violated(var violation) = verdict else { return try trial.require(verdict) }
    let (homes, coordinator) = (nodes(storing: violation.subjects), NodeID(clients[number].node))
    violation.nodes = homes.contains(coordinator) ? homes : homes + [coordinator]
    try trial.require(.violated(violation))
  }

  // MARK: Ends

  /// Lets all who wait be answered.
  func settle() throws {
    try trial.always {
      var end = trial.nowMilliseconds + BankBounds.settleMilliseconds
      while let waiting = clients.first(where: { $0.wish != nil })?.wish {
        // The time that a client takes before its retry does not count against the bank.
        if let again = clients.compactMap(\.asksAgainAtMilliseconds).max() {
          end = max(end, again + BankBounds.answerMilliseconds)
        }
        guard trial.nowMilliseconds < end else { throw unanswered(wishes[waiting]) }
        try trial.idle(withinMilliseconds: end - trial.nowMilliseconds)
        try hear()
      }
    }
  }

  /// Lets faults end, and whoever waits be answered; then all that is in the accounts must be what clients were told, before and
  /// after everybody has fallen.
  func closeInCalm() throws {
    try trial.handOverIfPlanned()
    try trial.always {
      try run.endFaults()
      try settle()
      try trial.advance(milliseconds: 1_000)
      try readBack()
      if isCalm || !trial.isComposed {
        for node in trial.nodes { trial.crash(node) }
        try run.raiseTheFallen()
        try trial.advance(milliseconds: 1_000)
        try readBack()
      }
      try checkHistory()
    }
  }

  /// Reads all balances and notes, which must be what the clients were told.
  func readBack() throws {
    if case .balances(let cents) = try serve(.readAll) { try demand(ledger.check(reading(cents)), 0) }
    if case .notes(let found) = try serve(.transaction(AccountID.all.map { .read($0) })) {
      try judgeNotes(found)
    }
  }

  /// What a client is told while no other asks for anything. Whoever has just come back may yet have to learn how something
  /// ended, and aborts what waits for it: then the client asks again.
  func serve(_ operation: BankOperation, at node: Int? = nil, by number: Int = 0) throws -> BankReply? {
    let end = trial.nowMilliseconds + trial.timeLimit(BankBounds.settleMilliseconds)
    var wish: Int
    repeat {
      wish = ask(operation, node ?? trial.choices.next(in: trial.nodes), by: number)
      wishes[wish].isAlone = true
      try settle()
      guard reply(to: wish) == .aborted else { return reply(to: wish) }
      try trial.advance(milliseconds: 500)
    } while trial.nowMilliseconds < end
    throw blocked(
      wishes[wish],
      """
      With no other request in flight, a request must eventually succeed. \(wishes[wish].name) asked to \
      \(operation.message), but every attempt was aborted.
      """)
  }

  /// Each note that was added is there once, and no other.
  private func judgeNotes(_ found: [[Int]]) throws {
    for (account, found) in zip(AccountID.all, found) {
      let added = (notes[account] ?? []).sorted()
      guard found.sorted() != added else { continue }
      throw Violation(
        .notesAppendedExactlyOnce,
        seen:
          """
          According to the replies that clients received, \(account) must have the notes \(added), in any \
          order. It has \(found).
          """, subjects: [Subject(.account, account)], nodes: [account.home])
    }
  }

  /// In the calm, enough of the transfers are done.
  func requireTransfers() throws {
    let replies = wishes.compactMap { wish -> BankReply? in
      if case .transfer = wish.operation { wish.reply } else { nil }
    }
    guard !replies.isEmpty else { return }
    try trial.measure(
      "successful transfers per 100", replies.count { $0 == .done } * 100 / replies.count,
      .atLeast(BankBounds.donePercent), requirement: .transfersSucceed)
  }
}

extension BankReply {
  /// Whether it can be the answer to an operation.
  fileprivate func fits(_ operation: BankOperation) -> Bool {
    switch (operation, self) {
    case (_, .aborted): true
    case (.transfer, .done), (.transfer, .refused), (.withdrawLinked, .done), (.withdrawLinked, .refused):
      true
    case (.readAll, .balances(let balances)): balances.count == BankBounds.accounts
    case (.transaction(let steps), .notes(let notes)):
      notes.count == steps.count { if case .read = $0 { true } else { false } }
    default: false
    }
  }

  /// Whether the operation has changed something: asked for again, it is answered the same.
  func isDone(of operation: BankOperation) -> Bool {
    switch (operation, self) {
    case (.transfer(_, let from, let to), .done): from != to
    case (_, .done): true
    case (.transaction(let steps), .notes): steps.contains { if case .append = $0 { true } else { false } }
    default: false
    }
  }
}
