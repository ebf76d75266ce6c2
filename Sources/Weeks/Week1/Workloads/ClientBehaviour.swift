import Runner
import Workloads

/// How the clients of a key-value service behave.
struct ClientBehaviour {
  enum Kind { case get, put, append, compareAndSet, delete }

  var clients: Int = 4
  var keys: Int = 3
  /// How long a client waits for an answer before it asks another node.
  var patienceMilliseconds: Int = 700
  /// How long it keeps asking before it gives an operation up and opens a new session.
  var longestOperationMilliseconds: Int = 6_000
  /// How many answers in a million are lost on their way to the client.
  var lostAnswersPartsPerMillion: Int = 0
  /// How many requests in a million reach the service twice, the second time up to a second later.
  var repeatedRequestsPartsPerMillion: Int = 0
  /// How long a client rests between two operations.
  var restMilliseconds: ClosedRange<Int> = 0...20
  /// The operations that clients draw from. One that is listed twice is twice as likely.
  var mix: [Kind] = [.get, .get, .get, .get, .put, .put, .append, .append, .compareAndSet, .delete]
  /// Whether each operation starts at a random node, not at the one that answered last.
  var startsAnywhere: Bool = false
  /// How many of the clients are replaced by a new one, with a new session, after each operation.
  var oneShotClients: Int = 0
  /// Further keys that get one operation in five together, so that damage to them is not soon overwritten.
  var coldKeys: [String] = []
  /// Whether values may be empty, or contain separators and other scripts.
  var hasOddValues: Bool = false
}

extension ClientBehaviour {
  /// Clients whose operations and settings the swarm draws.
  init(_ swarm: Swarm) {
    self.init(clients: 6)
    keys = swarm.setting("keys", 3, or: 1)
    patienceMilliseconds = swarm.setting("client-timeout", 500, or: 100)
    lostAnswersPartsPerMillion = swarm.rate("lost-replies", 50_000, or: 300_000)
    repeatedRequestsPartsPerMillion = swarm.rate("repeated-requests", 100_000, or: 500_000)
    startsAnywhere = swarm.setting("starts-anywhere", false, or: true)
    if swarm.shapeHas("has-one-shot-clients") { oneShotClients = swarm.setting("one-shot-clients", 1, or: 3) }
    if swarm.shapeHas("cold-keys") { coldKeys = swarm.names("cold-keys", ["a", "b", "c", "d", "e", "f"]) }
    hasOddValues = swarm.shapeHas("odd-values")
    // Without reads, nothing would show a wrong value.
    mix =
      Array(repeating: .get, count: swarm.setting("reads", 4, or: 1, 16))
      + swarm.subset("writes", of: [.put, .put, .append, .append, .compareAndSet, .delete])
  }
}
