import LabKit
import Testing

@testable import Shards

/// Stands in for the controller and the logs. It commits each entry at once, and sends it only to its proposer.
struct SimpleLog: ExerciseNode {
  // LabKit has types with these names too.
  typealias Request = Shards.StoreRequest
  typealias Reply = Shards.StoreReply

  var count = 0

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func handle(_ request: Request, replyTo token: Token, _ context: inout Context<Self>) {}

  mutating func receive(_ message: ReplicaMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .propose(let entry) = message else { return }
    count += 1
    context.send(.committed(first: count, entries: [entry]), to: sender)
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}

/// Runs your nodes in the simulator, where breakpoints work. Add your own tests here.
struct SampleTests {
  /// n5 is the first replica of group 1.
  let world = World<ReplicaMessage>(
    nodes: Array(repeating: GivenNode("log", SimpleLog.self), count: 4) + [
      GivenNode("replica", Replica.self)
    ],
    seed: 1)

  @Test func anAppendGoesThroughTheLog() throws {
    for node in 1...5 { try world.perform(.boot(node: node)) }
    let request = Shards.StoreRequest.append(key: "k0", text: "a", client: 1, sequence: 1)
    try world.perform(.request(node: 5, client: 1, operation: 1, atMicroseconds: 0, body: request.wireBytes))
    _ = try world.advance(until: 1_000_000)

    #expect(world.node(5, as: Replica.self)?.state.shards[0]?.values["k0"] == "a")
  }
}
