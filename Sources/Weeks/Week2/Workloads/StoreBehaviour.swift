import Runner
import Workloads

/// How the clients of a store behave.
struct StoreBehaviour {
  var clients: Int = 4
  /// Further clients, which arrive one by one and never return after their first write.
  var oneTimeClients: Int = 0
  var keys: Int = 3
  /// How many of them clients choose from at random, if not all: the first ones.
  var busyKeys: Int?
  /// W and R, of one key after the other.
  var quorums: [(write: Int, read: Int)] = [(2, 2)]
  /// Whether other nodes may stand in for replicas. Then no two quorums are sure to share one.
  var isSloppy: Bool = false
  /// What becomes of concurrent writes.
  var concurrency: VersionedStore.Concurrency = .lastWriterWins
  /// How many in a million of the writes are deletions.
  var deletionsPartsPerMillion: Int = 0
  /// How many in a million pass no context, as if their client had read nothing.
  var blindPartsPerMillion: Int = 0
  /// How many in a million of those whose outcome is unknown are sent again.
  var repeatsPartsPerMillion: Int = 0
  /// How long a client rests between two operations.
  var restMilliseconds: ClosedRange<Int> = 0...60
  /// Whether each random request draws its own R or W.
  var drawsQuorumSizes: Bool = false
  /// Whether each random request draws whether it is strict or sloppy.
  var drawsQuorumKinds: Bool = false
  /// Whether all random requests go through the same node while it is up.
  var usesOneCoordinator: Bool = false
}

extension StoreBehaviour {
  /// Clients whose operations, quorums and settings the swarm draws.
  init(_ swarm: Swarm, concurrency: VersionedStore.Concurrency) {
    self.init(clients: 5, concurrency: concurrency, restMilliseconds: 0...30)
    keys = swarm.setting("keys", 3, or: 1)
    quorums = swarm.subset("quorums", of: [(2, 2), (1, 3), (3, 1)])
    deletionsPartsPerMillion = swarm.rate("deletes", 200_000, or: 600_000)
    blindPartsPerMillion = swarm.rate("blind-writes", 80_000, or: 300_000)
    if concurrency == .siblings || swarm.shapeHas("retries-without-siblings") {
      repeatsPartsPerMillion = swarm.rate("retries", 200_000, or: 900_000)
    }
    drawsQuorumSizes = swarm.shapeHas("quorum-sizes")
    usesOneCoordinator = swarm.shape("one-coordinator", false, or: false, false, true)
    oneTimeClients = swarm.shape("one-time-clients", 0, in: 0...40)
  }

  /// These clients with one key and quorums that tolerate a lost node, if the seed loses one.
  func toleratingLostNode(in swarm: Swarm) -> StoreBehaviour {
    var behaviour = self
    if swarm.losesNode {
      (behaviour.keys, behaviour.quorums, behaviour.drawsQuorumSizes) = (1, [(2, 2)], false)
    }
    return behaviour
  }
}
