import LabKit

/// A bank node with two-phase locking and two-phase commit. Stage 4D.
///
/// A handler collects its messages and sends them last, after its writes, as one batch per node.
public struct Bank: BankNode {
  let id: NodeID
  var incarnation: Int = 0
  var lastNumber: Int = 0
  var ledger: Ledger = Ledger()
  var undecided: [TransactionID: Transaction] = [:]
  var vault: Vault = Vault()
  var waiters: [Waiter] = []
  private var outbox: [NodeID: [BankMessage.Item]] = [:]

  /// Creates a node, which `start` then restores.
  public init(id: NodeID, members: [NodeID]) { self.id = id }

  /// What diagrams show.
  public var status: BankStatus {
    BankStatus(open: undecided.count, locked: vault.locks.count, decided: ledger.commits.count)
  }

  /// Restores accounts, locks and decisions.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    incarnation = (disk.value(Int.self, under: "incarnation") ?? 0) + 1
    context.persist(incarnation, under: "incarnation")
    vault = disk.value(under: "vault") ?? Vault()
    ledger = disk.value(under: "ledger") ?? Ledger()
    timerFired("tick", &context)
  }

  /// Resends everything that has no response yet.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    for id in undecided.keys.sorted() { advance(id, &context) }
    for id in ledger.commits.keys.sorted() { announce(id) }
    for id in Set(vault.locks.values).sorted() { enqueue(.query(id), to: id.coordinator) }
    flush(&context)
    context.setTimer("tick", after: .milliseconds(200))
  }

  /// Handles the items of a batch in order.
  public mutating func receive(_ message: BankMessage, from sender: NodeID, _ context: inout Context<Self>) {
    for item in message.items {
      switch item {
      case .lock(let accounts, let id): lock(Waiter(id: id, accounts: accounts), &context)
      case .vote(let accounts, let id): receiveVote(accounts, id, from: sender, &context)
      case .query(let id): if undecided[id] == nil { resolve(id, for: sender) }
      case .commit(let changes, let id):
        release(id, applying: changes, &context)
        enqueue(.ack(id), to: sender)
      case .abort(let id): release(id, applying: [:], &context)
      case .ack(let id): receiveAck(id, from: sender, &context)
      }
    }
    flush(&context)
  }

  mutating func enqueue(_ item: BankMessage.Item, to node: NodeID) { outbox[node, default: []].append(item) }

  mutating func flush(_ context: inout Context<Self>) {
    for (node, items) in outbox.sorted(by: { $0.key < $1.key }) {
      context.send(BankMessage(items: items), to: node)
    }
    outbox = [:]
  }
}
