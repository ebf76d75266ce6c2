import LabKit
import Testing

/// What the tests for the steps of 1C, 1D and 1E share: three nodes in the simulator. Every message takes
/// 2 ms, so that a test can stop before the next one arrives.
final class StepCluster<N: Node> where N.Status == RaftStatus, N.Output == RaftOutput {
  let nodes: [Int] = [1, 2, 3]
  /// The first reply to each request that has one, by the number that `request` returned.
  private(set) var replies: [Int: N.Reply] = [:]
  /// By node, the ids of the commands that it has output since it last started.
  private(set) var applied: [Int: [UInt64]] = [:]

  private let world: World<N.Message> = World(N.self, count: 3, seed: 1)
  private var reader: TraceReader = TraceReader()
  private var requestCount: Int = 0

  init() throws {
    for node in nodes { try world.perform(.boot(node: node)) }
    try setDelay(milliseconds: 2)
  }

  /// The node's current value, or nil if it is down.
  func node(_ node: Int) -> N? { world.node(NodeID(node)) }

  var running: [Int] { nodes.filter { node($0) != nil } }

  func others(than node: Int) -> [Int] { nodes.filter { $0 != node } }

  /// The status of a node that is running.
  func status(_ node: Int) -> RaftStatus {
    self.node(node)?.status ?? RaftStatus(role: .follower, term: 0, vote: nil, leader: nil)
  }

  func crash(_ node: Int) throws { try world.perform(.crash(node: node)) }

  /// Starts a node from its disk, after crashing it if it is running.
  func restart(_ node: Int) throws {
    try crash(node)
    try world.perform(.boot(node: node))
    try advance(milliseconds: 0)
  }

  /// Affects only the messages that are sent from now on.
  func setDelay(milliseconds: Int) throws {
    let profile = LinkProfile(delayMicroseconds: milliseconds * 1_000...milliseconds * 1_000)
    for from in nodes {
      for to in others(than: from) { try world.perform(.setLink(from: from, to: to, profile)) }
    }
  }

  /// Separates these nodes from the others.
  func partition(_ side: [Int]) throws {
    for from in nodes {
      for to in others(than: from) {
        try world.perform(.cut(from: from, to: to, side.contains(from) != side.contains(to)))
      }
    }
  }

  func heal() throws { try partition([]) }

  /// Hands a client's request to a node now, and returns its key in `replies`.
  @discardableResult
  func request(_ request: N.Request, to node: Int) throws -> Int {
    requestCount += 1
    try world.perform(
      .request(
        node: node, client: 1, operation: requestCount, atMicroseconds: world.now, body: request.wireBytes))
    try advance(milliseconds: 0)
    return requestCount
  }

  func advance(milliseconds: Int) throws {
    _ = try world.advance(until: world.now + milliseconds * 1_000)
    try reader.read(world.takeTrace()) { _, record in
      switch record {
      case .started(let node, _): applied[node] = []
      case .replied(_, _, let request, true, let body): replies[request] = try N.Reply(wireBytes: body)
      case .output(let node, let body):
        if case .applied(_, _, let command?) = try RaftOutput(wireBytes: body) {
          applied[node, default: []].append(command.id)
        }
      default: break
      }
    }
  }

  /// Stops as soon as the condition holds, and returns whether it does.
  @discardableResult
  func wait(milliseconds: Int = 15_000, until isDone: () -> Bool) throws -> Bool {
    for _ in 0..<milliseconds {
      if isDone() { return true }
      try advance(milliseconds: 1)
    }
    return isDone()
  }

  @discardableResult
  func waitForLeader(otherThan old: Int? = nil) throws -> Int {
    var leaders: [Int] { nodes.filter { $0 != old && status($0).role == .leader } }
    try wait { !leaders.isEmpty }
    let newest = leaders.max { status($0).term < status($1).term }
    return try #require(newest, "expected a leader within 15 s, but saw none")
  }
}
