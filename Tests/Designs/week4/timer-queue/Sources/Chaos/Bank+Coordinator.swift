import LabKit

extension Bank {
  /// The coordinator's durable state.
  struct Ledger: Hashable, Codable {
    /// The latest reply to each client.
    var answers: [Int: Answer] = [:]
    /// The changes that each participant has yet to acknowledge.
    var commits: [TransactionID: [NodeID: [AccountID: Account]]] = [:]
  }

  struct Answer: Hashable, Codable {
    let number: Int
    let reply: BankReply
  }

  struct Transaction: Hashable {
    let request: BankRequest
    var token: Token
    /// The nodes that have yet to lock. They do so in ascending order, which prevents deadlock.
    var homes: [NodeID]
    var accounts: [AccountID: Account] = [:]
  }

  /// Begins a transaction, unless the request is a retry.
  public mutating func handle(_ request: BankRequest, replyTo token: Token, _ context: inout Context<Self>) {
    if let answer = ledger.answers[request.client], answer.number == request.number {
      return context.reply(answer.reply, to: token)
    }
    if let id = undecided.first(where: { $0.value.request == request })?.key {
      undecided[id]?.token = token
      return
    }
    lastNumber += 1
    let id = TransactionID(coordinator: id, incarnation: incarnation, number: lastNumber)
    let homes = Set(request.operation.accounts.map(\.home)).sorted()
    undecided[id] = Transaction(request: request, token: token, homes: homes)
    advance(id, &context)
    flush(&context)
  }

  /// Requests the next locks, or commits if the transaction has them all.
  mutating func advance(_ id: TransactionID, _ context: inout Context<Self>) {
    guard let transaction = undecided[id] else { return }
    guard let home = transaction.homes.first else { return commit(transaction, id, &context) }
    let accounts = transaction.request.operation.accounts.filter { $0.home == home }.sorted()
    enqueue(.lock(accounts, id), to: home)
  }

  mutating func receiveVote(
    _ accounts: [AccountID: Account], _ id: TransactionID, from home: NodeID, _ context: inout Context<Self>
  ) {
    guard let transaction = undecided[id] else { return resolve(id, for: home) }
    guard transaction.homes.first == home else { return }
    undecided[id]?.homes.removeFirst()
    undecided[id]?.accounts.merge(accounts) { old, _ in old }
    advance(id, &context)
  }

  private mutating func commit(
    _ transaction: Transaction, _ id: TransactionID, _ context: inout Context<Self>
  ) {
    var accounts = transaction.accounts
    let reply = transaction.request.operation.apply(to: &accounts)
    var changes: [NodeID: [AccountID: Account]] = [:]
    for (name, var account) in accounts {
      let isChanged = account != transaction.accounts[name]
      account.version += 1
      changes[name.home, default: [:]][name] = isChanged ? account : nil
    }
    undecided[id] = nil
    ledger.commits[id] = changes.isEmpty ? nil : changes
    ledger.answers[transaction.request.client] = Answer(number: transaction.request.number, reply: reply)
    announce(id)
    context.persist(ledger, under: "ledger")
    context.reply(reply, to: transaction.token)
  }

  mutating func announce(_ id: TransactionID) {
    for (home, changes) in ledger.commits[id] ?? [:] { enqueue(.commit(changes, id), to: home) }
  }

  /// Tells a participant the outcome. A transaction without a record is presumed aborted.
  mutating func resolve(_ id: TransactionID, for home: NodeID) {
    enqueue(ledger.commits[id]?[home].map { .commit($0, id) } ?? .abort(id), to: home)
  }

  mutating func receiveAck(_ id: TransactionID, from home: NodeID, _ context: inout Context<Self>) {
    ledger.commits[id]?[home] = nil
    guard ledger.commits[id]?.isEmpty == true else { return }
    ledger.commits[id] = nil
    context.persist(ledger, under: "ledger")
  }
}
