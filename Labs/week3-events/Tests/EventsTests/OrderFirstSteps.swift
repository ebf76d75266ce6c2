import Events
import LabKit
import Testing

/// Basic tests for stage 3B. `lab test` checks much more.
@Suite(.serialized) struct OrderFirstSteps {
  private let book = Order(item: "book", quantity: 1)
  private let lamps = Order(item: "lamp", quantity: 2)

  @Test func anOrderIsPlacedAndAnsweredWithItsID() throws {
    let cluster = try OrderCluster()
    let id = try #require(try cluster.place(lamps, for: "ana", key: "k1"), "expected .placed, got none")
    let order = try #require(try cluster.orders()?.first, "expected 1 listed order, got none")
    #expect(order.id == id, "expected order \(id) in the list, got \(order.id)")
    #expect(order.user == "ana", "expected the user ana, got \(order.user)")
    #expect(order.key == "k1", "expected the key k1, got \(order.key)")
    #expect(order.order == lamps, "expected 2 lamps, got \(order.order)")
    _ = try cluster.place(Order(item: "lamp", quantity: 1), for: "ana", key: "k2")
    let one = try cluster.orders()?.first { $0.key == "k2" }?.cents ?? 0
    #expect(order.cents == 2 * one, "expected 2 lamps to cost twice \(one) cents, got \(order.cents)")
  }

  @Test func theSameAskedAgainIsTheSameOrder() throws {
    let cluster = try OrderCluster()
    let first = try cluster.ask(.place(user: "ana", key: "k1", book))
    let second = try cluster.ask(.place(user: "ana", key: "k1", book))
    #expect(first != nil)
    #expect(second == first)
    #expect(try cluster.orders()?.count == 1)
  }

  @Test func anotherOrderUnderTheKeyIsAConflict() throws {
    let cluster = try OrderCluster()
    _ = try #require(try cluster.place(book, for: "ana", key: "k1"))
    #expect(try cluster.ask(.place(user: "ana", key: "k1", lamps)) == .conflict)
    #expect(try cluster.orders()?.map(\.order) == [book])
  }

  @Test func anotherUsersKeyIsAnotherKey() throws {
    let cluster = try OrderCluster()
    let first = try #require(try cluster.place(book, for: "ana", key: "k1"))
    let second = try #require(try cluster.place(book, for: "ben", key: "k1"))
    #expect(first != second)
  }

  @Test func placedOrdersSurviveACrash() throws {
    let cluster = try OrderCluster()
    let id = try #require(try cluster.place(book, for: "ana", key: "k1"))
    try cluster.crash(cluster.service)
    try cluster.boot(cluster.service)
    #expect(try cluster.place(book, for: "ana", key: "k1") == id)
    #expect(try cluster.orders()?.map(\.id) == [id])
  }

  @Test func anEventComesIntoTheLog() throws {
    let cluster = try OrderCluster()
    try cluster.advance(milliseconds: 1_000)
    _ = try #require(try cluster.place(book, for: "ana", key: "k1"), "expected .placed, got none")
    try cluster.advance(milliseconds: OrderBounds.calmPublishMilliseconds)
    let order = try #require(try cluster.orders()?.first, "expected 1 listed order, got none")
    let event = OrderEvent.placed(order).value
    let seen = try cluster.published()
    #expect(seen.contains(event), "expected '\(event)' in the log, got \(Array(seen.prefix(2)))")
  }

  @Test func anOrderPlacedWhileTheLogIsDownIsPublishedWhenItIsBack() throws {
    let cluster = try OrderCluster()
    try cluster.crash(cluster.log)
    _ = try #require(try cluster.place(book, for: "ana", key: "k1"))
    try cluster.advance(milliseconds: 1_000)
    try cluster.boot(cluster.log)
    try cluster.advance(milliseconds: OrderBounds.publishMilliseconds)
    let order = try #require(try cluster.orders()?.first)
    #expect(try cluster.published().contains(OrderEvent.placed(order).value))
  }
}
