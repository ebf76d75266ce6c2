import Cafe
import LabKit
import Testing

/// The test that `lab next` runs for the second step of 0C.
struct Steps0C {
  @Test func idSurvivesRestart() throws {
    let world = World<CafeMessage>(
      nodes: [
        GivenNode("server", Server.self), GivenNode("client") { id, _ in Client(id: id, members: [1]) },
      ],
      seed: 1)
    for node in 1...2 { try world.perform(.boot(node: node)) }
    // The order arrives, and its confirmation is lost.
    try world.perform(.cut(from: 1, to: 2, true))
    try world.perform(
      .request(node: 2, client: 1, operation: 1, atMicroseconds: 0, body: CafeRequest.order("tea").wireBytes))
    _ = try world.advance(until: 1_000_000)
    try world.perform(.crash(node: 1))
    try world.perform(.boot(node: 1))
    try world.perform(.cut(from: 1, to: 2, false))
    _ = try world.advance(until: 16_000_000)

    let orders = world.node(1, as: Server.self)?.status.orders ?? 0
    #expect(orders == 1, "expected 1 order after a restart and a retry, but saw \(orders)")
  }
}
