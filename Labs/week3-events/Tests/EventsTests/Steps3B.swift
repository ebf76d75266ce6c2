import Events
import LabKit
import Testing

/// The tests with which `lab next` checks steps of stage 3B.
@Suite(.serialized) struct Steps3B {
  private let book = Order(item: "book", quantity: 1)
  private let lamps = Order(item: "lamp", quantity: 2)

  private func placeBook(for user: String, key: String, in cluster: OrderCluster) throws -> String {
    let id = try cluster.place(book, for: user, key: key)
    return try #require(id, "expected .placed for \(user)'s key \(key), got another reply or none")
  }

  /// Sends one of ana's orders, and returns before its price arrives, which takes at least 2 ms.
  private func begin(_ order: Order, key: String, operation: Int, in cluster: OrderCluster) throws {
    let body = OrderRequest.place(user: "ana", key: key, order).wireBytes
    let now = cluster.world.now
    try cluster.world.perform(
      .request(node: cluster.service, client: 2, operation: operation, atMicroseconds: now, body: body))
    try cluster.advance(milliseconds: 1)
  }

  private func text(_ reply: OrderReply?) -> String { reply.map { "\($0)" } ?? "no reply" }

  @Test func ordersSurviveARestart() throws {
    let cluster = try OrderCluster()
    let first = try placeBook(for: "ana", key: "k1", in: cluster)
    try cluster.crash(cluster.service)
    try cluster.boot(cluster.service)
    let ids = try cluster.orders()?.map(\.id) ?? []
    #expect(ids == [first], "expected order \(first) after a restart, got \(ids)")
    let second = try placeBook(for: "ana", key: "k2", in: cluster)
    #expect(second != first, "expected a new order id after a restart, got \(second) again")
  }

  @Test func anOrderIsCancelled() throws {
    let cluster = try OrderCluster()
    let id = try placeBook(for: "ana", key: "k1", in: cluster)
    for attempt in 1...2 {
      let reply = try cluster.ask(.cancel(id: id))
      #expect(reply == .cancelled, "expected .cancelled for attempt \(attempt), got \(text(reply))")
    }
    let reply = try cluster.ask(.cancel(id: "nothing"))
    #expect(reply == .noSuchOrder, "expected .noSuchOrder for an unknown id, got \(text(reply))")
    try cluster.crash(cluster.service)
    try cluster.boot(cluster.service)
    let count = try cluster.orders()?.count(where: \.isCancelled) ?? 0
    #expect(count == 1, "expected 1 cancelled order after a restart, got \(count)")
  }

  @Test func aKeyIdentifiesOneOrder() throws {
    let cluster = try OrderCluster()
    let first = try placeBook(for: "ana", key: "k1", in: cluster)
    try cluster.crash(cluster.service)
    try cluster.boot(cluster.service)
    let retry = try placeBook(for: "ana", key: "k1", in: cluster)
    #expect(retry == first, "expected order \(first) for a retry, got \(retry)")
    let reply = try cluster.ask(.place(user: "ana", key: "k1", lamps))
    #expect(reply == .conflict, "expected .conflict for another order with the key, got \(text(reply))")
    let other = try placeBook(for: "ben", key: "k1", in: cluster)
    #expect(other != first, "expected a new order for ben's key, got ana's \(first)")
  }

  @Test func aKeyAppliesBeforeThePriceArrives() throws {
    let cluster = try OrderCluster()
    try begin(book, key: "k1", operation: 101, in: cluster)
    _ = try placeBook(for: "ana", key: "k1", in: cluster)
    try cluster.advance(milliseconds: 100)
    let count = try cluster.orders()?.count ?? 0
    #expect(count == 1, "expected 1 order for a request and its early retry, got \(count)")
    try begin(lamps, key: "k2", operation: 102, in: cluster)
    let reply = try cluster.ask(.place(user: "ana", key: "k2", book))
    #expect(reply == .conflict, "expected .conflict for another order with the key, got \(text(reply))")
  }
}
