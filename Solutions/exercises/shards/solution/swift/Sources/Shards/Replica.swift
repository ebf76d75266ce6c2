import LabKit

struct Shard: Codable, Hashable {
  var values: [String: String] = [:]
  /// By client, the sequence of its last append.
  var sessions: [Int: Int] = [:]
}

/// What the log's entries have built. It is equal on replicas that have applied the same.
struct State: Codable, Hashable {
  /// The shards that this group serves.
  var shards: [Int: Shard] = [:]
  var applied: Int = 0
  var configuration: Configuration = .initial
  var outgoing: [Transfer] = []
}

/// One replica of a group.
struct Replica: ExerciseNode {
  typealias Reply = StoreReply

  let group: Int
  let log: NodeID
  var state = State()
  var waiting: [StoreRequest: Token] = [:]

  static let tick: Duration = .milliseconds(100)

  /// The shards that are still on their way to this group.
  var missing: [Int] { state.configuration.shards(of: group).filter { state.shards[$0] == nil } }

  init(id: NodeID, members: [NodeID]) {
    group = Layout.group(of: id)
    log = Layout.log(of: group)
    for shard in state.configuration.shards(of: group) { state.shards[shard] = Shard() }
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    state = disk.value(under: "state") ?? state
    context.setTimer("tick", after: Self.tick)
  }

  mutating func handle(_ request: StoreRequest, replyTo token: Token, _ context: inout Context<Self>) {
    waiting[request] = token
    propose(.request(request), &context)
  }

  mutating func receive(_ message: ReplicaMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .committed(let first, let entries): commit(entries.map(\.value), from: first, &context)
    case .configuration(let next): propose(.adopt(next), &context)
    case .transfer(let transfer) where hasReceived(transfer.move):
      context.send(.received(transfer.move), to: sender)
    case .transfer(let transfer): propose(.install(transfer), &context)
    case .received(let move): propose(.delete(move), &context)
    case .propose, .applied, .query: break
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if missing.isEmpty { context.send(.query(number: state.configuration.number + 1), to: Layout.controller) }
    for transfer in state.outgoing {
      context.send(.transfer(transfer), to: Layout.replicas(of: transfer.move.owner))
    }
    context.setTimer("tick", after: Self.tick)
  }

  private func hasReceived(_ move: Move) -> Bool {
    if move.number == state.configuration.number { return state.shards[move.shard] != nil }
    return move.number < state.configuration.number
  }

  /// Whether an entry fits the state now. Late and repeated steps of a move do not.
  private func isDue(_ entry: Entry) -> Bool {
    switch entry {
    case .request: true
    case .adopt(let next): next.number == state.configuration.number + 1 && missing.isEmpty
    case .install(let transfer):
      transfer.move.number == state.configuration.number && missing.contains(transfer.move.shard)
    case .delete(let move): state.outgoing.contains { $0.move == move }
    }
  }

  private func propose(_ entry: Entry, _ context: inout Context<Self>) {
    if isDue(entry) { context.send(.propose(entry: OpaqueValue(entry)), to: log) }
  }

  private mutating func commit(_ entries: [Entry], from first: Int, _ context: inout Context<Self>) {
    let before = state.applied
    for (index, entry) in zip(first..., entries) where index == state.applied + 1 {
      state.applied = index
      if isDue(entry) { apply(entry, &context) }
    }
    if state.applied > before { context.persist(state, under: "state") }
    context.send(.applied(index: state.applied), to: log)
  }

  private mutating func apply(_ entry: Entry, _ context: inout Context<Self>) {
    switch entry {
    case .request(let request):
      let reply = execute(request)
      if let token = waiting.removeValue(forKey: request) { context.reply(reply, to: token) }
    case .adopt(let next): adopt(next)
    case .install(let transfer): state.shards[transfer.move.shard] = transfer.data
    case .delete(let move): state.outgoing.removeAll { $0.move == move }
    }
  }

  private mutating func execute(_ request: StoreRequest) -> StoreReply {
    let number = Layout.shard(of: request.key)
    guard var shard = state.shards[number] else { return .wrongGroup }
    guard case .append(let key, let text, let client, let sequence) = request else {
      return .value(text: shard.values[request.key] ?? "")
    }
    if sequence > shard.sessions[client] ?? 0 {
      shard.sessions[client] = sequence
      shard.values[key, default: ""] += text
      state.shards[number] = shard
    }
    return .done
  }

  private mutating func adopt(_ next: Configuration) {
    state.configuration = next
    for (shard, owner) in next.owners.enumerated() where owner != group {
      guard let data = state.shards.removeValue(forKey: shard) else { continue }
      state.outgoing.append(Transfer(move: Move(number: next.number, shard: shard, owner: owner), data: data))
    }
  }
}
