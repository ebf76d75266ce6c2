import LabKit
import Runner
import Workloads

/// Scripts that find the caps and expiries of a service.
extension KeyValueClients {
  private static let batchSize: Int = 40

  /// Lets any number of operations complete. The progress deadline applies to each batch of them.
  func work(operations count: Int) throws {
    for start in stride(from: 0, to: count, by: Self.batchSize) {
      try work(untilAnswered: min(Self.batchSize, count - start))
    }
  }

  /// Puts a long value under a key of its own, which the audit reads.
  func write(valueOfLength length: Int) throws {
    startsOperations = false
    try finish(pool.clients)
    try perform(.put("long", (0..<length).map { String($0 % 10) }.joined()), by: 0)
  }

  /// Retries a write after a long time and many other sessions. It must still take effect only once.
  func retryLate() throws {
    let swarm = Swarm(trial)
    let key = "late"
    startsOperations = false
    try finish(pool.clients)
    let request = sendAndLoseReply(.append(key, "!"), to: try cluster.awaitLeader())
    try trial.advance(milliseconds: 100 + swarm.shape("retry-delay", 0, in: 0...70_000))
    let jumpMinutes = swarm.shape("wall-clock-minutes", 0, in: 0...48 * 60)
    for node in trial.nodes {
      trial.command(
        .setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: jumpMinutes * 60_000_000))
    }
    let clients = pool.clients.count
    adopt(ClientBehaviour(clients: clients, restMilliseconds: 0...0, mix: [.put], oneShotClients: clients))
    try work(operations: swarm.shape("sessions-before-retry", 5, in: 1...1_100))
    startsOperations = false
    try retry(request, at: try cluster.awaitLeader())
    try finish(pool.clients)
    try perform(.get(key), by: 0)
  }
}
