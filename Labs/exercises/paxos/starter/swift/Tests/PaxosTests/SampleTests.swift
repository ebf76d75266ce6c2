import LabKit
import Testing

@testable import Paxos

/// Runs your nodes in the simulator, where breakpoints work. Add your own tests here.
struct SampleTests {
  let world = World<DecreeMessage>(
    nodes: Array(repeating: GivenNode("proposer", Proposer.self), count: 3)
      + Array(repeating: GivenNode("acceptor", Acceptor.self), count: 3), seed: 1)

  @Test func theAcceptorsAcceptTheOnlyValue() throws {
    for node in 1...6 { try world.perform(.boot(node: node)) }
    let request = DecreeRequest.propose(value: "red")
    try world.perform(.request(node: 1, client: 1, operation: 1, atMicroseconds: 0, body: request.wireBytes))
    _ = try world.advance(until: 3_000_000)

    let values = (4...6).map { world.node(NodeID($0), as: Acceptor.self)?.accepted?.value }
    #expect(values.count { $0 == "red" } >= 2)
  }
}
