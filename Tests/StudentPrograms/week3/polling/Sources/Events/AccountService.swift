import LabKit

/// 3E. Each node has one subscription to all events. Commands decide from it once it has caught up; a rebuild folds beside it.
public struct AccountService: AccountNode {
  struct Account: Hashable, Codable {
    var cents = 0, version = 0
    var commands: [String: Int] = [:]
  }
  struct Fold: Hashable, Codable {
    var position = 0
    var accounts: [String: Account] = [:]
    mutating func apply(_ event: StoredEvent) -> Bool {
      guard event.position == position + 1 else { return false }
      position += 1
      let r = event.record
      var account = accounts[event.account] ?? Account()
      account.cents += r.schema == 1 ? r.amount * 100 : r.kind == "withdrawn" ? -r.amount : r.amount
      account.version = event.version
      if r.schema == 2 { account.commands[r.command] = event.version }
      accounts[event.account] = account
      return true
    }
  }
  struct Saved: Hashable, Codable {
    var fold = Fold()
    var letters: [Letter] = []
  }
  struct Command: Hashable {
    let command: AccountCommand, account: String, id: String, token: Token
    /// Reads with a higher serial number began after the command came.
    let after: Int
  }
  struct Query: Hashable { let account: String, version: Int, token: Token }
  enum Asked: Hashable {
    case tail(serial: Int)
    case rebuild
    case append(account: String)
  }

  var saved = Saved()
  var shadow: Fold?
  var commands: [Command] = []
  var queries: [Query] = []
  var calls: [Int: Asked] = [:]
  var writing: [String: Int] = [:]
  var serial = 0, fresh = 0, ticks = 0

  public init(id: NodeID, members: [NodeID]) {}

  public var status: AccountStatus {
    AccountStatus(position: saved.fold.position, commands: commands.count, letters: saved.letters.count)
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    saved = disk.value(under: "state") ?? Saved()
    timerFired(.tick, &context)
  }

  @discardableResult mutating func ask(
    _ question: StoreQuestion, _ asked: Asked, _ context: inout Context<Self>
  ) -> Int {
    let call = context.random(in: 1...1 << 40)
    calls[call] = asked
    context.send(.askStore(question, call: call), to: .eventStore)
    return call
  }

  mutating func tail(_ context: inout Context<Self>) {
    serial += 1
    ask(.readAll(afterPosition: saved.fold.position), .tail(serial: serial), &context)
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    ticks += 1
    tail(&context)
    if let shadow { ask(.readAll(afterPosition: shadow.position), .rebuild, &context) }
    if ticks % 2 == 0 {
      writing = [:]
      for letter in saved.letters { context.send(.post(letter), to: .postOffice) }
    }
    context.setTimer(.tick, after: .milliseconds(150))
  }

  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    if case .posted(let id) = message, saved.letters.contains(where: { $0.id == id }) {
      saved.letters.removeAll { $0.id == id }
      context.persist(saved, under: "state")
    }
    guard case .storeAnswer(let answer, let call) = message, let asked = calls.removeValue(forKey: call)
    else { return }
    switch (asked, answer) {
    case (.tail(let number), .events(let events)):
      let before = saved.fold.position
      for event in events where saved.fold.apply(event) {
        writing[event.account] = nil
        if event.record.kind == "withdrawn", event.record.amount >= Letter.leastCents {
          saved.letters.append(
            Letter(id: "\(event.account)/\(event.version)", account: event.account, version: event.version))
        }
      }
      if saved.fold.position > before { context.persist(saved, under: "state") }
      if events.count < StoreQuestion.pageSize {
        fresh = max(fresh, number)
      } else if saved.fold.position > before {
        tail(&context)
      }
      serve(&context)
    case (.rebuild, .events(let events)):
      guard var fold = shadow else { return }
      let before = fold.position
      for event in events { _ = fold.apply(event) }
      shadow = fold
      if fold.position >= saved.fold.position {
        // Letters belong to the live position, so the new fold takes over only at exactly that place.
        if fold.position == saved.fold.position { saved.fold = fold }
        shadow = nil
      } else if fold.position > before {
        ask(.readAll(afterPosition: fold.position), .rebuild, &context)
      }
    case (.append, _): tail(&context)
    default: return
    }
  }

  mutating func serve(_ context: inout Context<Self>) {
    var left: [Command] = []
    for c in commands {
      let account = saved.fold.accounts[c.account] ?? Account()
      if let version = account.commands[c.id] {
        context.reply(.done(version: version), to: c.token)
        continue
      }
      if fresh > c.after, writing[c.account] == nil {
        let record: EventRecord
        switch c.command {
        case .withdraw(let cents) where cents > account.cents:
          context.reply(.insufficient, to: c.token)
          continue
        case .withdraw(let cents): record = EventRecord(kind: "withdrawn", amount: cents, command: c.id)
        case .deposit(let cents): record = EventRecord(kind: "deposited", amount: cents, command: c.id)
        }
        writing[c.account] = ask(
          .append(account: c.account, expectedVersion: account.version, record), .append(account: c.account),
          &context)
      }
      left.append(c)
    }
    commands = left
    var waiting: [Query] = []
    for q in queries {
      let account = saved.fold.accounts[q.account] ?? Account()
      if account.version >= q.version {
        context.reply(.balance(cents: account.cents, version: account.version), to: q.token)
      } else {
        waiting.append(q)
      }
    }
    queries = waiting
  }

  public mutating func handle(_ request: AccountRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    switch request {
    case .command(let command, let account, let id):
      commands.append(Command(command: command, account: account, id: id, token: token, after: serial))
      tail(&context)
    case .balance(let account, let version):
      queries.append(Query(account: account, version: version, token: token))
      serve(&context)
    case .total:
      context.reply(
        .total(cents: saved.fold.accounts.values.reduce(0) { $0 + $1.cents }, position: saved.fold.position),
        to: token)
    case .rebuild:
      shadow = Fold()
      context.reply(.rebuilding, to: token)
      ask(.readAll(afterPosition: 0), .rebuild, &context)
    }
  }
}
