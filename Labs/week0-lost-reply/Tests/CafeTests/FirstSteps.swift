import Cafe
import LabKit
import Testing

/// Runs your client and server in the simulator, as `lab test` does. Breakpoints work here.
struct FirstSteps {
  let world = World<CafeMessage>(
    nodes: [GivenNode("server", Server.self), GivenNode("client") { id, _ in Client(id: id, members: [1]) }],
    seed: 1)

  @Test func serverEchoes() throws {
    for node in 1...2 { try world.perform(.boot(node: node)) }
    try world.perform(
      .request(node: 2, client: 1, operation: 1, atMicroseconds: 0, body: CafeRequest.echo("hi").wireBytes))
    _ = try world.advance(until: 1_000_000)

    #expect(world.node(2, as: Client.self)?.status.pending == 0)
  }

  @Test func lostConfirmationOrdersOnce() throws {
    for node in 1...2 { try world.perform(.boot(node: node)) }
    try world.perform(.cut(from: 1, to: 2, true))
    try world.perform(
      .request(node: 2, client: 1, operation: 1, atMicroseconds: 0, body: CafeRequest.order("tea").wireBytes))
    _ = try world.advance(until: 1_000_000)
    try world.perform(.cut(from: 1, to: 2, false))
    _ = try world.advance(until: 5_000_000)

    #expect(world.node(1, as: Server.self)?.status.orders == 1)
    #expect(world.node(2, as: Client.self)?.status.pending == 0)
  }
}
