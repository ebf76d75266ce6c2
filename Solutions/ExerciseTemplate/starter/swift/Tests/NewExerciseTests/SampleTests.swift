import LabKit
import Testing

@testable import NewExercise

/// Runs your nodes in the simulator, where breakpoints work. Add your own tests here.
struct SampleTests {
  let world = World(Server.self, count: 2, seed: 1)

  @Test func twoNodesIssueDifferentIds() throws {
    for node in 1...2 {
      try world.perform(.boot(node: node))
      let body = ServerRequest.nextId.wireBytes
      try world.perform(.request(node: node, client: 1, operation: node, atMicroseconds: 0, body: body))
    }
    _ = try world.advance(until: 1_000_000)

    var replies: Set<ServerReply> = []
    var reader = TraceReader()
    try reader.read(world.takeTrace()) { _, record in
      if case .replied(_, _, _, _, let body) = record { replies.insert(try ServerReply(wireBytes: body)) }
    }
    #expect(replies.count == 2)
  }
}
