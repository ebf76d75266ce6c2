import LabKit

extension TimerName {
  /// Fires when it is time to resend to the replicas that have not replied.
  static let retry: TimerName = "retry"
}

/// A node of a leaderless store: any node accepts any request and contacts the key's replicas (DeCandia and
/// others, "Dynamo", 2007, 4.5).
public struct StoreServer: StoreNode {
  static let retryInterval: Duration = .milliseconds(200)
  /// How long an operation is retried. Every request needs a reply within 3 s.
  static let timeout: Duration = .milliseconds(1_200)
  /// Separates records from anything else on disk, because clients may use any string as a key.
  static let recordPrefix: String = "key/"

  let id: NodeID
  var ring = HashRing(hash: PlacementHash())
  /// This node's records, by key.
  var records: [String: Record] = [:]
  /// The pending operations, by number.
  var operations: [Int: Operation] = [:]
  var lastOperation: Int = 0
  /// The unused tickets that this node has issued, each with the uptime at which it expires.
  var tickets: [Int: Duration] = [:]
  var isRetryTimerRunning: Bool = false

  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    for member in members { ring.add(member, weight: 1) }
  }

  /// `open` is the number of pending client requests. The status is shown in diagrams and never checked.
  public var status: StoreStatus { StoreStatus(keys: records.count, open: operations.count) }

  /// The nodes that hold a key's replicas.
  func replicas(of key: String) -> [NodeID] {
    ring.preferenceList(for: key, count: StoreBounds.replicas)
  }

  /// Merges a record into this node's own, and persists the result. Call it before you acknowledge the record.
  mutating func store(_ record: Record, of key: String, _ context: inout Context<Self>) {
    var merged = records[key] ?? Record()
    merged.merge(record)
    guard merged != records[key] else { return }
    records[key] = merged
    context.persist(merged, under: Self.recordPrefix + key)
  }

  // MARK: Events

  /// Called on every start and restart. `disk` holds what was persisted before.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    // Compare scalars, because a key that starts with a combining accent forms one character with the slash.
    let prefix = Self.recordPrefix.unicodeScalars
    for name in disk.keys where name.unicodeScalars.starts(with: prefix) {
      records[String(name.unicodeScalars.dropFirst(prefix.count))] = disk.value(Record.self, under: name)
    }
    // Replies to an earlier incarnation must not match a new operation.
    lastOperation = context.random(in: 1...1 << 40)
  }

  /// Called when a timer fires. Setting a timer that is still running replaces its deadline.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if timer == .retry { retryOperations(&context) }
  }

  public mutating func handle(
    _ request: StoreRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    switch request {
    case .get(_, .linearizable), .put(_, _, _, .linearizable):
      handleLinearizable(request, replyTo: token, &context)
    case .get(let key, let quorum): read(key, quorum, replyTo: token, &context)
    case .put(let key, let version, let seen, let quorum):
      write(version, to: key, knowing: seen, quorum, replyTo: token, &context)
    case .locate(let key): context.reply(.replicas(replicas(of: key)), to: token)
    case .view(let view): adopt(view, replyTo: token, &context)
    }
  }

  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .read(let key, let operation): receiveRead(of: key, from: sender, operation, &context)
    case .record(let record, let operation): receiveRecord(record, from: sender, operation, &context)
    case .replicate(let key, let record, let operation):
      receiveReplicate(record, of: key, from: sender, operation, &context)
    case .replicated(let operation): receiveReplicated(from: sender, operation, &context)
    case .offer(let operation): receiveOffer(from: sender, operation, &context)
    case .ready(let ticket, let operation): receiveReady(ticket: ticket, from: sender, operation, &context)
    case .forward(let put, let ticket, let operation):
      receiveForward(put, ticket: ticket, from: sender, operation, &context)
    case .outcome(let reply, let operation): finish(operation, reply, &context)
    }
  }

  // MARK: Later stages

  /// Called on each retry of an operation that has not reached its sloppy quorum (stage 2E).
  mutating func useFallbackReplicas(for number: Int, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Handles a view from the view service (stage 2F): the current members and, during a change, the next
  /// ones. Reply once the new owners have confirmed every record that this node must transfer.
  mutating func adopt(_ view: MembershipView, replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Handles a get or a put whose quorum is `.linearizable` (stage 2G).
  mutating func handleLinearizable(
    _ request: StoreRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    notImplemented()
  }
}
