import LabKit

/// A node of a bank. Stage 4D. Locks are taken home by home, in the order of the homes.
public struct Bank: BankNode {
  /// The participant's disk.
  struct Vault: Hashable, Codable {
    var accounts: [AccountID: Account] = [:]
    var locks: [AccountID: TransactionID] = [:]
  }
  /// The coordinator's disk.
  struct Ledger: Hashable, Codable {
    struct Answer: Hashable, Codable {
      let number: Int
      let reply: BankReply
    }
    var answers: [Int: Answer] = [:]
    var commits: [TransactionID: [NodeID: [AccountID: Account]]] = [:]
  }
  struct Work: Hashable {
    let request: BankRequest
    var token: Token
    var homes: [NodeID]
    var found: [AccountID: Account] = [:]
  }
  struct Waiter: Hashable {
    let id: TransactionID
    let accounts: [AccountID]
  }

  let id: NodeID
  var boot = 0
  var counter = 0
  var vault = Vault()
  var ledger = Ledger()
  var work: [TransactionID: Work] = [:]
  var queue: [Waiter] = []

  public init(id: NodeID, members: [NodeID]) { self.id = id }

  public var status: BankStatus {
    BankStatus(open: work.count, locked: vault.locks.count, decided: ledger.commits.count)
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    boot = (disk.value(Int.self, under: "boot") ?? 0) + 1
    context.persist(boot, under: "boot")
    vault = disk.value(under: "vault") ?? Vault()
    ledger = disk.value(under: "ledger") ?? Ledger()
    timerFired("tick", &context)
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    for id in work.keys.sorted() { askNextHome(id, &context) }
    for id in ledger.commits.keys.sorted() { announce(id, &context) }
    for id in Set(vault.locks.values) { context.send(.ask(id), to: id.coordinator) }
    context.setTimer("tick", after: .milliseconds(200))
  }

  public mutating func receive(_ message: BankMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .lock(let accounts, let id):
      if vault.locks.values.contains(id) { return vote(accounts, id, &context) }
      if !queue.contains(where: { $0.id == id }) { queue.append(Waiter(id: id, accounts: accounts)) }
      grant(&context)
    case .vote(let found, let id):
      guard work[id] != nil else { return resolve(id, for: sender, &context) }
      guard work[id]!.homes.first == sender else { return }
      work[id]!.homes.removeFirst()
      work[id]!.found.merge(found) { old, _ in old }
      advance(id, &context)
    case .ask(let id): if work[id] == nil { resolve(id, for: sender, &context) }
    case .commit(let changes, let id):
      release(id, applying: changes, &context)
      context.send(.ack(id), to: sender)
    case .abort(let id): release(id, applying: [:], &context)
    case .ack(let id):
      guard ledger.commits[id]?.removeValue(forKey: sender) != nil else { return }
      if ledger.commits[id]!.isEmpty {
        ledger.commits[id] = nil
        context.persist(ledger, under: "ledger")
      }
    }
  }

  // MARK: Coordinator

  public mutating func handle(_ request: BankRequest, replyTo token: Token, _ context: inout Context<Self>) {
    if let answer = ledger.answers[request.client], answer.number == request.number {
      return context.reply(answer.reply, to: token)
    }
    if let id = work.first(where: { $0.value.request == request })?.key {
      work[id]!.token = token
      return
    }
    counter += 1
    let id = TransactionID(coordinator: id, boot: boot, number: counter)
    work[id] = Work(
      request: request, token: token, homes: Set(request.operation.accounts.map(\.home)).sorted())
    advance(id, &context)
  }

  func askNextHome(_ id: TransactionID, _ context: inout Context<Self>) {
    let home = work[id]!.homes[0]
    context.send(
      .lock(work[id]!.request.operation.accounts.filter { $0.home == home }.sorted(), id), to: home)
  }

  mutating func advance(_ id: TransactionID, _ context: inout Context<Self>) {
    guard work[id]!.homes.isEmpty else { return askNextHome(id, &context) }
    let job = work.removeValue(forKey: id)!
    var accounts = job.found
    let reply = job.request.operation.apply(to: &accounts)
    var parts: [NodeID: [AccountID: Account]] = [:]
    for (name, var account) in accounts {
      let isChanged = account != job.found[name]
      account.version += 1
      parts[name.home, default: [:]][name] = isChanged ? account : nil
    }
    ledger.commits[id] = parts
    ledger.answers[job.request.client] = Ledger.Answer(number: job.request.number, reply: reply)
    context.persist(ledger, under: "ledger")
    announce(id, &context)
    context.reply(reply, to: job.token)
  }

  func announce(_ id: TransactionID, _ context: inout Context<Self>) {
    for (home, changes) in ledger.commits[id]!.sorted(by: { $0.key < $1.key }) {
      context.send(.commit(changes, id), to: home)
    }
  }

  func resolve(_ id: TransactionID, for home: NodeID, _ context: inout Context<Self>) {
    context.send(ledger.commits[id]?[home].map { .commit($0, id) } ?? .abort(id), to: home)
  }

  // MARK: Participant

  mutating func grant(_ context: inout Context<Self>) {
    var wanted = Set(vault.locks.keys)
    var rest: [Waiter] = []
    for waiter in queue {
      if wanted.isDisjoint(with: waiter.accounts) {
        for account in waiter.accounts { vault.locks[account] = waiter.id }
        context.persist(vault, under: "vault")
        vote(waiter.accounts, waiter.id, &context)
      } else {
        rest.append(waiter)
      }
      wanted.formUnion(waiter.accounts)
    }
    queue = rest
  }

  func vote(_ accounts: [AccountID], _ id: TransactionID, _ context: inout Context<Self>) {
    let found = Dictionary(uniqueKeysWithValues: accounts.map { ($0, vault.accounts[$0] ?? Account()) })
    context.send(.vote(found, id), to: id.coordinator)
  }

  mutating func release(
    _ id: TransactionID, applying changes: [AccountID: Account], _ context: inout Context<Self>
  ) {
    guard vault.locks.values.contains(id) else { return }
    vault.accounts.merge(changes) { old, new in new.version > old.version ? new : old }
    vault.locks = vault.locks.filter { $0.value != id }
    context.persist(vault, under: "vault")
    grant(&context)
  }
}
