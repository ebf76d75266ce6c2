import LabKit

/// Executes one account's commands. A read of the account serves all the commands that arrived before it.
struct Aggregate: Hashable {
  struct Snapshot: Hashable, Codable {
    let account: String
    var cents: Int = 0
    var version: Int = 0
    /// The version that each command produced.
    var versions: [String: Int] = [:]
  }

  struct Command: Hashable {
    let record: EventRecord
    let token: Token
  }

  struct Call: Hashable {
    let id: Int
    let question: StoreQuestion
    let sent: Duration
  }

  private(set) var call: Call?
  private var snapshot: Snapshot
  private var batch: [Command] = []
  private var nextBatch: [Command] = []

  init(_ snapshot: Snapshot) { self.snapshot = snapshot }

  mutating func submit(_ command: Command, _ context: inout Context<AccountService>) {
    nextBatch.append(command)
    if call == nil { read(&context) }
  }

  func retry(_ context: inout Context<AccountService>) {
    guard let call, context.uptime - call.sent > .milliseconds(100) else { return }
    context.send(.askStore(call.question, call: call.id), to: .eventStore)
  }

  mutating func receive(_ answer: StoreAnswer, _ context: inout Context<AccountService>) {
    call = nil
    switch answer {
    case .conflict: read(&context)
    case .appended(let event):
      apply([event], &context)
      decide(&context)
    case .events(let events):
      apply(events, &context)
      if events.count == StoreQuestion.pageSize { read(&context) } else { decide(&context) }
    }
  }

  private mutating func apply(_ events: [StoredEvent], _ context: inout Context<AccountService>) {
    for event in events {
      snapshot.cents += event.record.cents
      snapshot.version = event.version
      if event.record.schema == 2 { snapshot.versions[event.record.command] = event.version }
    }
    guard events.contains(where: { $0.version.isMultiple(of: 16) }) else { return }
    context.persist(snapshot, under: "account \(snapshot.account)")
  }

  private mutating func decide(_ context: inout Context<AccountService>) {
    while let command = batch.first {
      if let version = snapshot.versions[command.record.command] {
        context.reply(.done(version: version), to: command.token)
      } else if snapshot.cents + command.record.cents < 0 {
        context.reply(.insufficient, to: command.token)
      } else {
        return append(command.record, after: snapshot.version, &context)
      }
      batch.removeFirst()
    }
    if !nextBatch.isEmpty { read(&context) }
  }

  private mutating func append(
    _ record: EventRecord, after version: Int, _ context: inout Context<AccountService>
  ) {
    ask(.append(account: snapshot.account, expectedVersion: version, record), &context)
  }

  private mutating func read(_ context: inout Context<AccountService>) {
    (batch, nextBatch) = (batch + nextBatch, [])
    ask(.read(account: snapshot.account, afterVersion: snapshot.version), &context)
  }

  private mutating func ask(_ question: StoreQuestion, _ context: inout Context<AccountService>) {
    let id = context.newCallID()
    call = Call(id: id, question: question, sent: context.uptime)
    context.send(.askStore(question, call: id), to: .eventStore)
  }
}
