import CheckerSupport
import Checkers
import Testing

/// Anomalies that depend on an order of writes that no read shows.
@Suite struct WriteOrderSearchTests {
  /// Transactions that run one after the other, numbered from 1.
  private func serial(_ transactions: [(client: Int, steps: [RegisterStep])]) throws -> TransactionHistory<
    RegisterStep
  > {
    try TransactionHistory(
      zip(1..., transactions).map {
        Transaction(id: $0, client: $1.client, call: 1_000 * $0, return: 1_000 * $0 + 500, steps: $1.steps)
      })
  }

  /// Transactions that all overlap, numbered from 0.
  private func concurrent<Step>(_ transactions: [[Step]]) -> [Transaction<Step>] {
    zip(0..., transactions).map { Transaction(id: $0, client: $0, call: $0, return: 1_000 + $0, steps: $1) }
  }

  @Test func `A read of an overwritten value is explained by the orders that the level promises`() throws {
    let history = try serial([
      (1, [.write("a", 7)]), (2, [.write("a", 8)]), (2, [.write("b", 1)]), (2, [.read("a", 7)]),
    ])
    #expect(
      RegisterIsolation(.strictSerializable).anomalies(in: history).map(\.evidence) == [
        "T4 read a = 7, which T1 wrote, but T2 must have overwritten it before that read. "
          + "T1 comes before T2 (real time): T1 had returned at 1.500 ms when T2 was called at 2.000 ms. "
          + "T2 comes before T4 (session): client 2 called T4 after T2."
      ])
    #expect(RegisterIsolation(.strongSessionSerializable).check(history) == .holds)
  }

  @Test func `An inferred order of writes is explained too`() throws {
    let history = try serial([
      (1, [.write("a", 1), .write("b", 1)]), (2, [.write("a", 2), .write("b", 2)]), (2, [.read("b", 1)]),
      (1, [.read("a", 2)]),
    ])
    let anomaly = try #require(RegisterIsolation(.strongSessionSerializable).anomalies(in: history).first)
    #expect(
      anomaly.evidence.contains(
        "T2 comes before T1 (ww): T3 read b = 1, which T1 wrote, and T2 cannot have written b after that read."
      ))
  }

  @Test func `Unread appends to one key cannot overlap under snapshot isolation`() throws {
    let history = try TransactionHistory(
      concurrent([
        [ListStep.read("a", []), .append("b", 1), .append("c", 1)],
        [.read("b", []), .append("a", 2), .append("c", 2)],
      ]))
    let anomaly = try #require(ListAppendIsolation(.snapshotIsolation).anomalies(in: history).first)
    #expect(anomaly.evidence.hasPrefix("T0 and T1 both wrote c, but neither can have committed before"))
    #expect(ListAppendIsolation(.causal).check(history) == .holds)
  }

  /// Each key has two writers, `2 * key` and the next, and each writer has one reader. `sees[reader]` lists the other
  /// writers that it depends on. No single order of two writes closes a cycle, so only guesses can decide.
  private func puzzle(sees: [[Int]]) throws -> TransactionHistory<RegisterStep> {
    let writers: [[RegisterStep]] = sees.indices.map {
      [.write("shared\($0 / 2)", $0), .write("own\($0)", 1)]
    }
    let readers: [[RegisterStep]] = sees.indices.map {
      [.read("shared\($0 / 2)", $0)] + sees[$0].map { .read("own\($0)", 1) }
    }
    return try TransactionHistory(concurrent(writers + readers))
  }

  /// Whether some choice of each key's first writer lets the first readers run before the second writers.
  private func isSolvable(sees: [[Int]]) -> Bool {
    (0..<1 << (sees.count / 2)).contains { choice in
      var waiting: [Int] = sees.indices.filter { choice >> ($0 / 2) & 1 == $0 & 1 }
      while let ready = waiting.firstIndex(where: { sees[$0].allSatisfy { !waiting.contains($0 ^ 1) } }) {
        waiting.remove(at: ready)
      }
      return waiting.isEmpty
    }
  }

  @Test(arguments: [IsolationLevel.snapshotIsolation, .strictSerializable])
  func `Wrong guesses are taken back`(level: IsolationLevel) throws {
    var generator = Generator(seed: 5)
    var solvable: Int = 0
    for _ in 0..<600 {
      let writers: Range<Int> = 0..<2 * (3 + generator.below(5))
      let sees: [[Int]] = writers.map { reader in
        writers.filter { $0 / 2 != reader / 2 && generator.below(writers.count) < 5 }
      }
      let isLegal: Bool = isSolvable(sees: sees)
      try #require(RegisterIsolation(level).check(puzzle(sees: sees)).isLegal == isLegal, "\(sees)")
      if isLegal { solvable += 1 }
    }
    #expect((60...540).contains(solvable))
  }

  @Test func `A search that runs out of budget is undecided, and says what to do`() throws {
    let history = try puzzle(sees: [[2, 3], [2, 3], [0, 1], [0, 1]])
    #expect(RegisterIsolation(.serializable).check(history).isLegal == false)
    guard case .undecided(let reason) = RegisterIsolation(.serializable).check(history, budget: 1) else {
      Issue.record("The search exceeded its budget.")
      return
    }
    #expect(
      reason.english.contains("cannot be ruled out")
        && reason.english.contains("Use fewer concurrent clients"))
  }

  @Test(arguments: IsolationLevel.allCases.filter { $0.implies(.snapshotIsolation) })
  func `A long history of a correct database with many clients holds`(level: IsolationLevel) throws {
    var transactions: [Transaction<RegisterStep>] = generated(RegisterStep.self, 5_000, clients: 20)
    for index in stride(from: 0, to: transactions.count, by: 37) { transactions[index].outcome = .unknown }
    #expect(try RegisterIsolation(level).check(TransactionHistory(transactions)) == .holds)
  }

  @Test func `Causal consistency is decided by other levels if there are too many clients`() throws {
    let reads: [(client: Int, steps: [RegisterStep])] = (0..<16_000).map { ($0, [.read("a", nil)]) }
    #expect(try RegisterIsolation(.causal).check(serial(reads)) == .holds)
    let unwritten = try serial(reads + [(0, [.read("a", 1)])])
    #expect(RegisterIsolation(.causal).check(unwritten).isLegal == false)
    #expect(CausalConsistency(.causal).check(unwritten).isLegal == false)
  }

  @Test func `One stale read at the end of a long history is found`() throws {
    var transactions: [Transaction<RegisterStep>] = generated(RegisterStep.self, 5_000, clients: 20)
    for (id, step) in zip(5_000..., [RegisterStep.write("last", 1), .write("last", 2), .read("last", 1)]) {
      transactions.append(
        Transaction(id: id, client: id, call: 1_000 * id, return: 1_000 * id + 1, steps: [step]))
    }
    let found: [Anomaly] = try RegisterIsolation(.strictSerializable).anomalies(
      in: TransactionHistory(transactions))
    #expect(found.map(\.transactions) == [[5_000, 5_001, 5_002]])
  }
}
