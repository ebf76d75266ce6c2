import Events
import LabKit
import Testing

/// The tests with which `lab next` checks steps of stage 3E.
@Suite(.serialized) struct Steps3E {
  private let cluster: AccountCluster
  private let n3 = 3
  private let n4 = 4
  private let store = NodeID.eventStore.number

  init() throws { cluster = try AccountCluster() }

  /// A deposit to ana's account, or a withdrawal if the amount is negative.
  private func change(_ cents: Int, id: String) -> AccountRequest {
    .command(cents < 0 ? .withdraw(cents: -cents) : .deposit(cents: cents), account: "ana", id: id)
  }

  private func ask(_ request: AccountRequest, at node: Int) throws -> AccountReply? {
    try cluster.ask(request, node)
  }

  /// Sends a request without waiting for its reply.
  private func begin(_ request: AccountRequest, at node: Int, operation: Int) throws {
    let now = cluster.world.now
    try cluster.world.perform(
      .request(node: node, client: 2, operation: operation, atMicroseconds: now, body: request.wireBytes))
  }

  /// Adds schema 1 events of one dollar each to ana's account.
  private func preload(count: Int) throws {
    let record = EventRecord(schema: 1, kind: "changed", amount: 1, command: "")
    let entries = Array(repeating: EventStoreRequest.Entry(account: "ana", record: record), count: count)
    let _: Arranged? = try cluster.ask(EventStoreRequest(events: entries), store)
  }

  /// The records that your service has appended.
  private var written: [EventRecord] {
    cluster.news.compactMap { if case .appended(let event, _) = $0 { event.record } else { nil } }
  }

  /// Sends two commands to each node at once, and returns how many were executed.
  private func countEvents(forChangesOf cents: Int, operation first: Int) throws -> Int {
    let before = written.count
    for (operation, node) in zip(first..., [n3, n4, n3, n4]) {
      try begin(change(cents, id: "c\(operation)"), at: node, operation: operation)
    }
    try cluster.advance(milliseconds: AccountBounds.answerMilliseconds)
    return written.count - before
  }

  @Test func aCommandBecomesAnEvent() throws {
    try requireEqual(ask(change(500, id: "c1"), at: n3), .done(version: 1), "the first deposit")
    try requireEqual(ask(change(-200, id: "c2"), at: n3), .done(version: 2), "a covered withdrawal")
    let seen = written.map { ["\($0.schema)", $0.kind, "\($0.amount)", $0.command] }
    let expected = [["2", "deposited", "500", "c1"], ["2", "withdrawn", "200", "c2"]]
    try requireEqual(seen, expected, "the schema, kind, amount and command of each event")
  }

  @Test func aWithdrawalNeedsTheBalance() throws {
    for number in 1...60 { _ = try ask(change(10, id: "d\(number)"), at: n3) }
    try requireEqual(ask(change(-601, id: "c1"), at: n4), .insufficient, "withdrawing 601 of 600 cents")
    for number in 61...120 { _ = try ask(change(10, id: "d\(number)"), at: n3) }
    var reply = try ask(change(-1_200, id: "c2"), at: n4)
    try requireEqual(reply, .done(version: 121), "withdrawing what the other node deposited in 120 events")
    reply = try ask(change(-1, id: "c3"), at: n3)
    try requireEqual(reply, .insufficient, "withdrawing what the other node has already withdrawn")
  }

  @Test func concurrentCommandsAreDecidedAgain() throws {
    for round in 1...5 {
      var count = try countEvents(forChangesOf: 100, operation: 1_000 * round)
      try requireEqual(count, 4, "the number of events for 4 concurrent deposits")
      count = try countEvents(forChangesOf: -400, operation: 1_000 * round + 10)
      try requireEqual(count, 1, "the number of events for 4 concurrent withdrawals of the whole balance")
    }
  }

  @Test func aRetryGetsTheOriginalVersion() throws {
    let (deposit, withdrawal) = (change(500, id: "c1"), change(-500, id: "c2"))
    for request in [deposit, withdrawal] { _ = try ask(request, at: n3) }
    for node in [n3, n4] {
      try requireEqual(ask(withdrawal, at: node), .done(version: 2), "the retry of a withdrawal")
      try requireEqual(ask(deposit, at: node), .done(version: 1), "the retry of a deposit")
    }
  }

  @Test func oldEventsAreConverted() throws {
    try cluster.hold(12, -5, of: "ana")
    var reply = try ask(change(-701, id: "c1"), at: n3)
    try requireEqual(reply, .insufficient, "withdrawing 701 cents after old events of 12 and -5 dollars")
    reply = try ask(change(-700, id: "c2"), at: n3)
    try requireEqual(reply, .done(version: 3), "withdrawing 700 cents after old events of 12 and -5 dollars")
  }

  @Test func theTotalFollowsTheStore() throws {
    try preload(count: 300)
    try cluster.advance(milliseconds: 2 * AccountBounds.freshMilliseconds)
    try cluster.hold(5, of: "ben")
    _ = try ask(change(-200, id: "c1"), at: n3)
    try cluster.advance(milliseconds: AccountBounds.freshMilliseconds)
    let expected = AccountReply.total(cents: 30_300, position: 302)
    for node in [n3, n4] { try requireEqual(ask(.total, at: node), expected, "the total 1 s after a write") }
  }

  @Test func aQueryWaitsForItsVersion() throws {
    let unknown = try ask(.balance(account: "ben", atLeastVersion: 0), at: n3)
    try requireEqual(unknown, .balance(cents: 0, version: 0), "the balance of an account without events")
    try cluster.hold(5, of: "ben")
    for version in 1...5 {
      _ = try ask(change(100, id: "c\(version)"), at: n3)
      let reply = try ask(.balance(account: "ana", atLeastVersion: version), at: n4)
      let expected = AccountReply.balance(cents: 100 * version, version: version)
      try requireEqual(reply, expected, "the balance at the other node, right after a deposit")
    }
  }

  @Test func aRestartContinuesFromSnapshots() throws {
    _ = try ask(change(100, id: "c1"), at: n3)
    try preload(count: 298)
    _ = try ask(change(100, id: "c2"), at: n3)
    try cluster.advance(milliseconds: 2 * AccountBounds.freshMilliseconds)
    try cluster.crash(n3)
    let earlier = cluster.news.count
    try cluster.boot(n3)
    try requireEqual(ask(change(100, id: "c1"), at: n3), .done(version: 1), "a retry after a restart")
    try requireEqual(ask(change(-30_000, id: "c3"), at: n3), .done(version: 301), "a covered withdrawal")
    try cluster.advance(milliseconds: 2 * AccountBounds.freshMilliseconds)
    try requireEqual(ask(.total, at: n3), .total(cents: 0, position: 301), "the total after a restart")
    let limit = AccountBounds.mostReadAgain
    for case .read(_, let version, _, NodeID(n3)) in cluster.news[earlier...] {
      let count = 300 - version
      try #require(count <= limit, "expected at most 100 reread events of an account, got \(count)")
    }
    for case .readAll(let position, _, NodeID(n3)) in cluster.news[earlier...] {
      let count = 300 - position
      try #require(count <= limit, "expected at most 100 reread events for the projection, got \(count)")
    }
  }

  @Test func lostStoreRequestsAreRetried() throws {
    let deposit = change(500, id: "c1")
    try cluster.crash(store)
    try begin(deposit, at: n3, operation: 1_000)
    try cluster.advance(milliseconds: 500)
    try cluster.boot(store)
    try cluster.advance(milliseconds: AccountBounds.settleMilliseconds)
    try requireEqual(ask(deposit, at: n3), .done(version: 1), "a deposit after the store was down")
    let reply = try ask(.balance(account: "ana", atLeastVersion: 1), at: n3)
    try requireEqual(reply, .balance(cents: 500, version: 1), "the balance after the store was down")
  }
}
