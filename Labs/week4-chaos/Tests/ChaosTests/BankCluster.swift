import Chaos
import LabKit
import Testing

/// Runs your bank in the simulator. The seed determines the run.
final class BankCluster {
  let world: World<BankMessage>
  private var replies: [Int: BankReply] = [:]
  private var requests = 0
  private var reader = TraceReader()

  /// Starts all nodes at the same instant.
  init(seed: UInt64 = 1) throws {
    world = World(Bank.self, count: BankBounds.nodes, seed: seed)
    for node in 1...BankBounds.nodes { try world.perform(.boot(node: node)) }
  }

  func advance(milliseconds: Int) throws {
    _ = try world.advance(until: world.now + milliseconds * 1_000)
    try reader.read(world.takeTrace()) { [self] _, record in
      guard case .replied(_, _, let request, true, let body) = record else { return }
      replies[request] = try BankReply(wireBytes: body)
    }
  }

  /// Sends a request to a node, and returns a number to pass to `reply(to:)`.
  func begin(_ request: BankRequest, at node: Int) throws -> Int {
    requests += 1
    try world.perform(
      .request(
        node: node, client: request.client, operation: requests, atMicroseconds: world.now,
        body: request.wireBytes))
    return requests
  }

  /// The reply to a request; nil if there is none yet.
  func reply(to request: Int) -> BankReply? { replies[request] }

  /// Sends a new request from a single client, and waits for the reply.
  func ask(_ operation: BankOperation, at node: Int = 1) throws -> BankReply? {
    let request = try begin(BankRequest(client: 1, number: requests + 1, operation), at: node)
    for _ in 0..<BankBounds.answerMilliseconds / 20 where replies[request] == nil {
      try advance(milliseconds: 20)
    }
    return replies[request]
  }

  /// The balance of each account, starting with a1.
  func balances() throws -> [Int]? {
    guard case .balances(let balances) = try ask(.readAll, at: 5) else { return nil }
    return balances
  }
}
