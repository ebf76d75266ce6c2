import LabKit

/// A node of the store: its state, its disk, and the dispatch of events.
public struct StoreServer: StoreNode {
  static let viewKey: String = "view"
  static let recordPrefix: String = "r/"
  private static let syncTimer: TimerName = "sync"
  private static let syncMilliseconds: Int = 1_500

  let id: NodeID
  var topology: Topology
  /// A record whose key this node does not own is a hint.
  var records: [String: Record] = [:]
  var pending: [Int: PendingRequest] = [:]
  var lastOperation: Int = 0
  var isRetryTimerSet: Bool = false
  /// For each hint or transfer, the nodes that have not confirmed it.
  var owed: [String: Set<NodeID>] = [:]
  var viewToken: Token?
  var index: MerkleIndex = MerkleIndex()
  /// The keys that have changed since the index was last used.
  var dirtyKeys: Set<String> = []

  /// Creates a node that uses `members` as view 0.
  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    topology = Topology(MembershipView(number: 0, members: members))
  }

  /// What diagrams show of this node.
  public var status: StoreStatus { StoreStatus(keys: records.count, open: pending.count, hints: owed.count) }

  var view: MembershipView { topology.view }

  /// Restores the view and the records, and everything that follows from them.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    if let saved = disk.value(MembershipView.self, under: Self.viewKey) { topology = Topology(saved) }
    for name in disk.keys where name != Self.viewKey {
      guard let record = disk.value(Record.self, under: name), !record.isEmpty else { continue }
      records[String(name.unicodeScalars.dropFirst(Self.recordPrefix.count))] = record
    }
    lastOperation = context.random(in: 0...1 << 40)
    resetIndex()
    planPushes()
    context.setTimer(Self.syncTimer, after: .milliseconds(context.random(in: 500...Self.syncMilliseconds)))
  }

  /// Retries requests, or runs a round of handoff and anti-entropy.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    guard timer == Self.syncTimer else { return retryRequests(&context) }
    push(&context)
    sendRootDigests(&context)
    context.setTimer(Self.syncTimer, after: .milliseconds(Self.syncMilliseconds))
  }

  /// Serves a client or the view service.
  public mutating func handle(_ request: StoreRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .get(let key, let quorum):
      beginRound(PendingRequest(key: key, quorum: quorum, token: token, started: context.uptime), &context)
    case .put(let key, let version, let seen, let quorum):
      var put = PendingRequest(
        key: key, quorum: quorum, token: token, started: context.uptime, version: version)
      if quorum != .linearizable { put.write = Record.write(version, knowing: seen) }
      beginRound(put, &context)
    case .locate(let key): context.reply(.replicas(topology.replicas(of: key)), to: token)
    case .view(let announced):
      adopt(announced, &context)
      if announced.number == view.number { viewToken = token }
      replyIfSettled(&context)
    }
  }

  /// Adopts the sender's view if it is newer, and then handles the message.
  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    adopt(message.view, &context)
    let isSameView = message.view.number == view.number
    switch message.body {
    case .read(let key, let operation):
      send(.record(record(of: key), operation: operation), to: sender, &context)
    case .record(let record, let operation): count(record, from: sender, for: operation, &context)
    case .store(let key, let record, let operation):
      save(record, of: key, &context)
      send(.stored(operation: operation), to: sender, &context)
    case .stored(let operation): count(Record(), from: sender, for: operation, &context)
    case .repair(let entries):
      for entry in entries { save(entry.record, of: entry.key, &context) }
    case .push(let entries): receivePush(entries, from: sender, &context)
    case .pushed(let digests): if isSameView { receivePushed(digests, from: sender, &context) }
    case .compare(let digests): if isSameView { receiveCompare(digests, from: sender, &context) }
    case .leaves(let leaves, let entries): receiveLeaves(leaves, entries, from: sender, &context)
    }
  }

  func send(_ body: Message.Body, to node: NodeID, _ context: inout Context<Self>) {
    context.send(Message(view: view, body: body), to: node)
  }

  func owns(_ key: String) -> Bool { topology.owners(of: key).contains(id) }

  func record(of key: String) -> Record { records[key] ?? Record() }

  mutating func save(_ incoming: Record, of key: String, _ context: inout Context<Self>) {
    var merged = record(of: key)
    merged.merge(incoming)
    guard merged != record(of: key) else { return }
    records[key] = merged
    context.persist(merged, under: Self.recordPrefix + key)
    dirtyKeys.insert(key)
    if !owns(key) { owed[key] = Set(topology.finalReplicas(of: key)) }
  }

  mutating func drop(_ key: String, _ context: inout Context<Self>) {
    records[key] = nil
    context.persist(Record(), under: Self.recordPrefix + key)
  }
}
