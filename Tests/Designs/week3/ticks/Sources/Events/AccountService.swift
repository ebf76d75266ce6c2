import LabKit

/// 3E: routes commands to their account's aggregate, and answers queries from the subscription.
public struct AccountService: AccountNode {
  private struct Query: Hashable {
    let account: String
    let minVersion: Int
    let token: Token
  }

  private var aggregates: [String: Aggregate] = [:]
  private var subscription: Subscription = Subscription()
  private var queries: [Query] = []

  /// Creates the node with empty state.
  public init(id: NodeID, members: [NodeID]) {}

  /// The numbers that diagrams show.
  public var status: AccountStatus {
    AccountStatus(position: projection.position, letters: subscription.state.letters.count)
  }

  private var projection: Projection { subscription.state.projection }

  /// Restores the snapshots and the subscription.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for key in disk.keys where key.hasPrefix("account ") {
      guard let snapshot = disk.value(Aggregate.Snapshot.self, under: key) else { continue }
      aggregates[snapshot.account] = Aggregate(snapshot)
    }
    subscription.restore(from: disk)
    timerFired(.tick, &context)
  }

  /// Reads new events and retries unanswered calls.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    subscription.tick(&context)
    for account in aggregates.keys.sorted() { aggregates[account]?.retry(&context) }
    context.setTimer(.tick, after: .milliseconds(150))
  }

  /// Routes a reply from the store or the post office.
  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .posted(let id): subscription.acknowledge(letter: id, &context)
    case .storeAnswer(.events(let events), let call)
    where call == Subscription.call || call == subscription.rebuildCall:
      subscription.receive(events, call: call, &context)
      let waiting = queries
      queries = []
      for query in waiting { answer(query, &context) }
    case .storeAnswer(let answer, let call):
      guard let account = aggregates.first(where: { $0.value.call?.id == call })?.key else { return }
      aggregates[account]?.receive(answer, &context)
    default: return
    }
  }

  /// Routes a client's request.
  public mutating func handle(_ request: AccountRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    switch request {
    case .command(let command, let account, let id):
      let record =
        switch command {
        case .deposit(let cents): EventRecord(kind: "deposited", amount: cents, command: id)
        case .withdraw(let cents): EventRecord(kind: "withdrawn", amount: cents, command: id)
        }
      aggregates[account, default: Aggregate(.init(account: account))]
        .submit(.init(record: record, token: token), &context)
    case .balance(let account, let version):
      answer(Query(account: account, minVersion: version, token: token), &context)
    case .total: context.reply(.total(cents: projection.total, position: projection.position), to: token)
    case .rebuild:
      subscription.rebuild(&context)
      context.reply(.rebuilding, to: token)
    }
  }

  private mutating func answer(_ query: Query, _ context: inout Context<Self>) {
    let balance = projection.balances[query.account] ?? Projection.Balance()
    guard balance.version >= query.minVersion else { return queries.append(query) }
    context.reply(.balance(cents: balance.cents, version: balance.version), to: query.token)
  }
}
