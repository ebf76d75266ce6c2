import Chaos
import LabKit
import Testing

/// Checks of stage 4D's steps. Node n1 stores a1 and a6, n2 stores a2 and a7, and so on.
@Suite(.serialized) struct Steps4D {
  @Test func aParticipantResponds() throws {
    let run = try BankRun()
    try run.begin(Transfer(cents: 30, from: 2, to: 7))
    let world = run.cluster.world
    var reader = TraceReader()
    var running = 0
    var hasResponded = false
    while !hasResponded, world.now < BankBounds.answerMilliseconds * 1_000 {
      _ = try world.advance(until: world.now + 1_000)
      try reader.read(world.takeTrace()) { _, record in
        switch record {
        case .started(let node, _), .delivered(let node, _, _, _), .timerFired(let node, _),
          .requested(let node, _, _):
          running = node
        case .sent where running == 2: hasResponded = true
        default: break
        }
      }
    }
    #expect(hasResponded, "expected n2, the home of a2, to respond, but it did not")
  }

  @Test func allBalancesAreRead() throws {
    try BankRun().expectBalances("initial balances", [initialBalances])
  }

  @Test func aTransferMovesMoney() throws {
    let run = try BankRun()
    let cases: [(Transfer, Int, BankReply, String)] = [
      (payment, 1, .done, "a transfer"),
      (Transfer(cents: 71, from: 2, to: 3), 2, .refused, "a transfer of more than the balance"),
      (Transfer(cents: 70, from: 2, to: 7), 3, .done, "a transfer of the whole balance"),
      (Transfer(cents: 10, from: 4, to: 4), 4, .done, "a transfer to the same account"),
    ]
    for (transfer, node, expected, what) in cases {
      expectEqual(try run.wait(for: run.begin(transfer, at: node), what), expected, what)
      try run.advance(1_000)
      try run.expectAtomicTransfers("balances after \(what)")
    }
  }

  @Test func withdrawalsAndNotesWork() throws {
    let run = try BankRun()
    let (a1, a2, a3) = (AccountID(1), AccountID(2), AccountID(3))
    func expect(_ operation: BankOperation, _ expected: BankReply, _ what: String) throws {
      expectEqual(try run.execute(operation, what), expected, what)
    }
    try expect(.withdrawLinked(cents: 150, from: a1, linked: a2), .done, "withdrawing 150 of 200 cents")
    try expect(.withdrawLinked(cents: 51, from: a2, linked: a1), .refused, "withdrawing 51 of 50 cents")
    try run.expectBalances("balances after a withdrawal", [[-50] + initialBalances.dropFirst()])
    let steps: [NoteStep] = [.append(1, to: a3), .read(a3), .append(2, to: a3)]
    try expect(.transaction(steps), .notes([[1]]), "notes read between two appends")
    try expect(.transaction([.read(a3), .read(a1)]), .notes([[1, 2], []]), "notes read afterward")
  }

  @Test func accountsSurviveARestart() throws {
    let run = try BankRun()
    for transfer in [payment, Transfer(cents: 5, from: 7, to: 8)] {
      expectEqual(try run.wait(for: run.begin(transfer), "a transfer"), .done, "a transfer")
      try run.advance(1_000)
    }
    for node in 1...BankBounds.nodes { try run.perform(.crash(node: node), .boot(node: node)) }
    try run.endFaults()
    try run.expectAtomicTransfers("balances after all nodes restarted")
  }

  @Test func aDecisionIsResent() throws {
    var run = try BankRun()
    try run.commitPayment()
    try run.isolate(3)
    try run.advance(1_000)
    try run.endFaults()
    try run.expectAtomicTransfers("balances after a lost decision")

    // The decision arrives, but its acknowledgments are lost. Another transfer then changes a3.
    run = try BankRun()
    try run.commitPayment()
    try run.advance(delay * 3 / 2)
    try run.isolate(1)
    try run.begin(Transfer(cents: 5, from: 3, to: 4), at: 4)
    try run.advance(1_000)
    try run.endFaults()
    try run.expectAtomicTransfers("balances after a duplicate decision")
  }

  @Test func aDecisionSurvivesARestart() throws {
    var run = try BankRun()
    try run.commitPayment()
    try run.isolate(3)
    try run.perform(.crash(node: 1), .boot(node: 1))
    try run.advance(1_000)
    try run.endFaults()
    try run.expectAtomicTransfers("balances after the coordinator restarted")

    // The restarted coordinator begins a new transaction while n3 still waits for the old one.
    run = try BankRun()
    try run.commitPayment()
    try run.isolate(3)
    try run.perform(.crash(node: 1), .boot(node: 1))
    try run.begin(Transfer(cents: 5, from: 4, to: 5))
    try run.advance(1_000)
    try run.endFaults()
    try run.expectAtomicTransfers("balances after transfers before and after a restart")
  }

  @Test func aParticipantAsksForTheDecision() throws {
    for messages in 1...4 {
      let run = try BankRun()
      try run.begin(payment)
      try run.advance(delay * messages - delay / 2)
      try run.perform(.crash(node: 1))
      try run.advance(1_000)
      try run.perform(.boot(node: 1))
      try run.endFaults()
      try run.expectAtomicTransfers("balances after a crash before the decision")
    }

    // n2 holds its lock while the transaction waits for n3.
    var run = try BankRun()
    try run.perform(.pause(node: 3))
    try run.begin(payment)
    try run.begin(Transfer(cents: 5, from: 2, to: 4), at: 4)
    try run.advance(BankBounds.answerMilliseconds)
    try run.perform(.resume(node: 3))
    try run.endFaults()
    try run.expectAtomicTransfers("balances after a slow transaction")

    // n3 misses the decision, and must keep a3 locked until the coordinator is back.
    run = try BankRun()
    try run.commitPayment()
    try run.isolate(3)
    try run.perform(.crash(node: 1))
    try run.advance(delay * 2)
    try run.isolate(nil)
    try run.advance(60_000)
    try run.begin(Transfer(cents: 5, from: 3, to: 4), at: 4)
    try run.advance(1_000)
    try run.perform(.boot(node: 1))
    try run.endFaults()
    try run.expectAtomicTransfers("balances after the coordinator was down for a minute")
  }

  @Test func aPrepareIsResent() throws {
    for (messages, what) in [(1, "a lost prepare message"), (2, "a lost prepared message")] {
      let run = try BankRun()
      try run.begin(payment)
      try run.advance(delay * messages - delay / 2)
      try run.isolate(2)
      try run.advance(1_000)
      try run.endFaults()
      try run.expectReplies("a transfer after \(what)")
      try run.expectAtomicTransfers("balances after \(what)")
    }

    let what = "duplicated and reordered messages"
    for seed: UInt64 in 1...5 {
      let run = try BankRun(seed: seed)
      try run.setNetwork(
        LinkProfile(delayMicroseconds: 1_000...100_000, duplicationPartsPerMillion: 1_000_000))
      for (cents, node) in zip(1..., [1, 2, 4]) {
        try run.begin(Transfer(cents: cents, from: 2, to: 3), at: node)
      }
      try run.advance(2_000)
      try run.endFaults()
      try run.expectReplies("a transfer after \(what)")
      try run.expectAtomicTransfers("balances after \(what)")
    }
  }

  @Test func aRetryIsExecutedOnce() throws {
    let request = BankRequest(client: 99, number: 1, payment.operation)
    let once = payment.applied(to: initialBalances)
    func check(_ what: String, after wait: Int, restarts: Bool = false) throws -> BankRun {
      let run = try BankRun()
      let first = try run.cluster.begin(request, at: 1)
      try run.advance(wait)
      let isPending = run.cluster.reply(to: first) == nil
      if restarts { try run.perform(.crash(node: 1), .boot(node: 1)) }
      let retry = try run.cluster.begin(request, at: 1)
      try run.endFaults()
      let reply = run.cluster.reply(to: retry) ?? (isPending ? run.cluster.reply(to: first) : nil)
      expectEqual(reply, .done, what)
      try run.expectBalances("balances after \(what)", [once])
      return run
    }
    _ = try check("a retry of a finished request", after: BankBounds.answerMilliseconds)
    _ = try check("a retry of a request in progress", after: delay)
    let run = try check("a retry after a restart", after: BankBounds.answerMilliseconds, restarts: true)

    let what = "the next request of the same client"
    let next = try run.cluster.begin(BankRequest(client: 99, number: 2, payment.operation), at: 1)
    expectEqual(try run.wait(for: next, what), .done, what)
    try run.advance(1_000)
    try run.expectBalances("balances after \(what)", [payment.applied(to: once)])
  }
}

/// Every message takes this many milliseconds, so that a test can cause a fault between two messages.
private let delay = 50
private let payment = Transfer(cents: 30, from: 2, to: 3)
private let initialBalances = AccountID.all.map { _ in BankBounds.initialCents }

private struct Transfer {
  let cents: Int
  let from: Int
  let to: Int

  var operation: BankOperation { .transfer(cents: cents, from: AccountID(from), to: AccountID(to)) }

  func applied(to balances: [Int]) -> [Int] {
    var result = balances
    result[from - 1] -= cents
    result[to - 1] += cents
    return result
  }
}

/// Sends each request from a new client, and remembers the transfers.
private final class BankRun {
  let cluster: BankCluster
  private var clients = 0
  private var transfers: [(request: Int, transfer: Transfer)] = []

  init(seed: UInt64 = 1) throws {
    cluster = try BankCluster(seed: seed)
    try setNetwork(LinkProfile(delayMicroseconds: delay * 1_000...delay * 1_000))
  }

  func advance(_ milliseconds: Int) throws { try cluster.advance(milliseconds: milliseconds) }

  func perform(_ commands: WorldCommand...) throws {
    for command in commands { try cluster.world.perform(command) }
  }

  private func changeLinks(_ command: (Int, Int) -> WorldCommand) throws {
    for from in 1...BankBounds.nodes {
      for to in 1...BankBounds.nodes where from != to { try perform(command(from, to)) }
    }
  }

  func setNetwork(_ link: LinkProfile) throws { try changeLinks { .setLink(from: $0, to: $1, link) } }

  /// Separates a node from the others. Nil ends the partition.
  func isolate(_ node: Int?) throws { try changeLinks { .cut(from: $0, to: $1, $0 == node || $1 == node) } }

  func endFaults() throws {
    try isolate(nil)
    try setNetwork(LinkProfile())
    try advance(BankBounds.settleMilliseconds)
  }

  private func send(_ operation: BankOperation, to node: Int) throws -> Int {
    clients += 1
    return try cluster.begin(BankRequest(client: clients, number: 1, operation), at: node)
  }

  @discardableResult func begin(_ transfer: Transfer, at node: Int = 1) throws -> Int {
    let request = try send(transfer.operation, to: node)
    transfers.append((request, transfer))
    return request
  }

  /// Lets time pass until the instant of the reply.
  func wait(for request: Int, _ what: String) throws -> BankReply {
    for _ in 0..<BankBounds.answerMilliseconds where cluster.reply(to: request) == nil { try advance(1) }
    let reply = cluster.reply(to: request)
    return try #require(reply, "\(what): expected a reply within 5 s, but saw none")
  }

  /// Returns the reply, after the participants have had time to finish.
  func execute(_ operation: BankOperation, _ what: String, at node: Int = 1) throws -> BankReply {
    let reply = try wait(for: send(operation, to: node), what)
    try advance(1_000)
    return reply
  }

  func commitPayment() throws {
    expectEqual(try wait(for: begin(payment), "a transfer"), .done, "a transfer")
  }

  func expectBalances(_ what: String, _ allowed: [[Int]]) throws {
    let reply = try execute(.readAll, "reading the \(what)", at: 5)
    if !allowed.map(BankReply.balances).contains(reply) { expectEqual(reply, .balances(allowed[0]), what) }
  }

  /// The balances must match the replies. A transfer without one may have committed.
  func expectAtomicTransfers(_ what: String) throws {
    var allowed = [initialBalances]
    for (request, transfer) in transfers {
      let committed = allowed.map(transfer.applied)
      switch cluster.reply(to: request) {
      case nil: allowed += committed
      case .done: allowed = committed
      default: break
      }
    }
    try expectBalances(what, allowed)
  }

  func expectReplies(_ what: String) throws {
    for reply in transfers.map({ cluster.reply(to: $0.request) }) where reply != .aborted {
      try #require(reply != nil, "\(what): expected a reply within 15 s, but saw none")
      expectEqual(reply, .done, what)
    }
  }
}
