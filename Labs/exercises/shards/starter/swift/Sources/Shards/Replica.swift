import LabKit

struct Shard: Codable, Hashable {
  var values: [String: String] = [:]
}

/// What the log's entries have built. It is equal on replicas that have applied the same.
struct State: Codable, Hashable {
  /// The shards that this group serves.
  var shards: [Int: Shard] = [:]
  var applied: Int = 0
  var configuration: Configuration = .initial
}

/// One replica of a group.
struct Replica: ExerciseNode {
  typealias Reply = StoreReply

  let group: Int
  let log: NodeID
  var state = State()

  init(id: NodeID, members: [NodeID]) {
    group = Layout.group(of: id)
    log = Layout.log(of: group)
    for shard in state.configuration.shards(of: group) { state.shards[shard] = Shard() }
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func handle(_ request: StoreRequest, replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  mutating func receive(_ message: ReplicaMessage, from sender: NodeID, _ context: inout Context<Self>) {
    notImplemented()
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }
}
