import Events
import LabKit
import Testing

/// The tests with which `lab next` checks steps of stage 3C.
@Suite(.serialized) struct Steps3C {
  private let lamps = OrderEvent.placed(
    PlacedOrder(id: "o1", user: "ana", key: "", order: Order(item: "lamp", quantity: 2), cents: 600))

  private func book(_ id: String, cents: Int) -> OrderEvent {
    .placed(PlacedOrder(id: id, user: "ben", key: "", order: Order(item: "book", quantity: 1), cents: cents))
  }

  /// Appends one record, and stops as soon as the log has sent it to your service.
  private func runUntilPolled() throws -> ServiceCluster<InventoryService> {
    // This program's log reports the polls that it answers.
    let cluster = try ServiceCluster<InventoryService>(as: "dispatch")
    try cluster.advance(milliseconds: 1_000)
    let append = LogRequest.append(topic: OrderEvent.topic, key: lamps.key, value: lamps.value)
    let _: LogReply? = try cluster.ask(append, cluster.log)
    for _ in 0..<ConsumerBounds.calmMilliseconds where cluster.announcements.isEmpty {
      try cluster.advance(milliseconds: 1)
    }
    let polls = cluster.announcements.count
    try #require(polls > 0, "expected a poll that returns the new record within 2 s, got none")
    return cluster
  }

  @Test func theServiceStaysInItsGroups() throws {
    let cluster = try ServiceCluster<InventoryService>(as: "inventory")
    try cluster.advance(milliseconds: 3_000)
    for group in ConsumerGroup.inventory {
      // A second member gets all partitions only if your service is not in the group.
      let reply: LogReply? = try cluster.ask(LogRequest.join(group, member: "other"), cluster.log)
      let count = if case .assigned(_, let partitions)? = reply { partitions.count } else { 4 }
      #expect(count < 4, "expected a member in the group for \(group.topic) after 3 s, got none")
    }
  }

  @Test func aNewRecordIsPolled() throws {
    _ = try runUntilPolled()
  }

  @Test func closedOrdersReserveNothing() throws {
    let cluster = try ServiceCluster<InventoryService>(as: "inventory")
    try cluster.tell(lamps, .cancelled(id: "o1"), lamps, book("o2", cents: 100))
    var seen = try cluster.totals() ?? [:]
    #expect(seen == ["book": 1], "expected only 1 book after the lamps were cancelled, got \(seen)")
    try cluster.tell(.returned(id: "o3"))
    try cluster.tell(book("o3", cents: 100))
    seen = try cluster.totals() ?? [:]
    #expect(seen == ["book": 1], "expected 1 book after a return overtook its order, got \(seen)")
  }

  @Test func aLostCommitIsRetried() throws {
    let cluster = try runUntilPolled()
    try cluster.crash(cluster.log)
    try cluster.advance(milliseconds: 300)
    try cluster.boot(cluster.log)
    try cluster.advance(milliseconds: ConsumerBounds.settleMilliseconds)
    let lag = try cluster.uncommitted(by: ConsumerGroup.inventory[0]) ?? 1
    #expect(lag == 0, "expected a consumer lag of 0 after a lost commit, got \(lag)")
  }

  @Test func paymentsReportsTotals() throws {
    let cluster = try ServiceCluster<PaymentService>(as: "payments")
    try cluster.tell(lamps, lamps, book("o2", cents: 100), .returned(id: "o2"))
    var seen = try cluster.totals() ?? [:]
    #expect(seen == ["ana": 600], "expected only 600 cents for ana, got \(seen)")
    try cluster.crash(cluster.service)
    try cluster.boot(cluster.service)
    seen = try cluster.totals() ?? [:]
    #expect(seen == ["ana": 600], "expected 600 cents for ana after a restart, got \(seen)")
  }

  @Test func eachOpenOrderIsCharged() throws {
    let cluster = try ServiceCluster<PaymentService>(as: "payments")
    let first = book("o2", cents: 100)
    try cluster.tell(.returned(id: "o1"), first, book("o3", cents: 200), first)
    let seen = try cluster.transfers().sorted()
    #expect(seen == [100, 200], "expected charges of 100 and 200 cents, got \(seen)")
    try cluster.tell(lamps)
    let paid = try cluster.transfers().reduce(0, +) - 300
    #expect(paid == 0, "expected an order that was already returned to cost 0 cents, got \(paid)")
  }
}
