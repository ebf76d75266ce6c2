import LabKit
import Testing

@testable import Gossip

/// Runs your nodes in the simulator, where breakpoints work. Add your own tests here.
struct SampleTests {
  let world = World(Broadcaster.self, count: 3, seed: 1)

  @Test func everyNodeLearnsTheValue() throws {
    for node in 1...3 { try world.perform(.boot(node: node)) }
    let request = BroadcastRequest.broadcast(value: 7)
    try world.perform(.request(node: 1, client: 1, operation: 1, atMicroseconds: 0, body: request.wireBytes))
    _ = try world.advance(until: 3_000_000)

    for node in 1...3 { #expect(world.node(NodeID(node), as: Broadcaster.self)?.known == [7]) }
  }
}
