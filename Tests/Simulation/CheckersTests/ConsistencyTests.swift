import CheckerSupport
import Checkers
import Platform
import Testing

private func write(
  _ id: Int, _ client: Int, _ key: String, _ value: Int, at time: Int? = nil,
  _ outcome: TransactionOutcome = .committed
) -> Transaction<RegisterStep> {
  let call = time ?? 100 * id
  return Transaction(
    id: id, client: client, call: call, return: call + 50, steps: [.write(key, value)], outcome: outcome)
}

private func read(
  _ id: Int, _ client: Int, _ key: String, _ value: Int?, at time: Int? = nil
) -> Transaction<RegisterStep> {
  let call = time ?? 100 * id
  return Transaction(id: id, client: client, call: call, return: call + 50, steps: [.read(key, value)])
}

@Suite("Session guarantees")
struct SessionGuaranteeTests {
  private func check(
    _ guarantees: Set<SessionGuarantee>, _ operations: [Transaction<RegisterStep>]
  ) throws -> Verdict {
    try SessionGuarantees(guarantees).check(TransactionHistory(operations))
  }

  /// Expects a break of the guarantees, and that without any one of them there is none.
  private func expect(
    _ guarantees: Set<SessionGuarantee>, broken operations: [Transaction<RegisterStep>],
    but mended: [Transaction<RegisterStep>], words: String
  ) throws {
    let verdict = try check(guarantees, operations)
    #expect(evidence(verdict) == words)
    for guarantee in guarantees {
      #expect(try check(guarantees.subtracting([guarantee]), operations) == .holds)
    }
    for wider in [guarantees, Set(SessionGuarantee.allCases)] { #expect(try check(wider, mended) == .holds) }
  }

  @Test("hold for no operations at all")
  func empty() throws {
    #expect(try check(Set(SessionGuarantee.allCases), []) == .holds)
  }

  @Test("demand that clients read their writes")
  func readYourWrites() throws {
    try expect(
      [.readYourWrites], broken: [write(1, 1, "x", 1), read(2, 1, "x", nil)],
      but: [write(1, 1, "x", 1), read(2, 2, "x", nil)],
      words: "T2 came after T1, which wrote x = 1, but read x = nothing.")
    try expect(
      [.readYourWrites], broken: [write(1, 1, "x", 1), write(2, 1, "x", 2), read(3, 1, "x", 1)],
      but: [write(1, 1, "x", 1), write(2, 1, "x", 2), read(3, 2, "x", 1), read(4, 1, "x", 2)],
      words: "T1 comes before T2 (session): client 1 called T2 after T1; "
        + "T2 comes before T1 (ww): T3 came after T2, which wrote x = 2, and yet read x = 1 of T1.")
  }

  @Test("demand that reads do not go back")
  func monotonicReads() throws {
    let writes = [write(1, 1, "x", 1), write(2, 1, "x", 2)]
    try expect(
      [.monotonicReads], broken: writes + [read(3, 2, "x", 2), read(4, 2, "x", 1)],
      but: writes + [read(3, 2, "x", 1), read(4, 2, "x", 2), read(5, 3, "x", 1)],
      words: "T1 comes before T2 (session): client 1 called T2 after T1; "
        + "T2 comes before T1 (ww): T4 came after T2, which wrote x = 2, and yet read x = 1 of T1.")
  }

  @Test("demand that a client's writes are seen in their order")
  func monotonicWrites() throws {
    let writes = [write(1, 1, "x", 1), write(2, 1, "y", 2)]
    try expect(
      [.monotonicWrites, .monotonicReads], broken: writes + [read(3, 2, "y", 2), read(4, 2, "x", nil)],
      but: writes + [read(3, 2, "x", nil), read(4, 2, "y", 2)],
      words: "T4 came after T1, which wrote x = 1, but read x = nothing.")
  }

  @Test("demand that a write is seen with what its client had read")
  func writesFollowReads() throws {
    let writes = [write(1, 1, "x", 1), read(2, 2, "x", 1), write(3, 2, "y", 2)]
    try expect(
      [.writesFollowReads, .monotonicReads], broken: writes + [read(4, 3, "y", 2), read(5, 3, "x", nil)],
      but: writes + [read(4, 3, "x", nil), read(5, 3, "y", 2)],
      words: "T5 came after T1, which wrote x = 1, but read x = nothing.")
    let overwritten = try check(
      [.writesFollowReads, .monotonicReads],
      [write(1, 1, "x", 1), read(2, 2, "x", 1), write(3, 2, "x", 2), read(4, 3, "x", 2), read(5, 3, "x", 1)])
    let words = evidence(overwritten)
    #expect(
      words
        == "T1 comes before T3 (wr): client 2 had read x = 1, which T1 wrote, when it called T3; "
        + "T3 comes before T1 (ww): T5 came after T3, which wrote x = 2, and yet read x = 1 of T1.")
  }

  @Test("do not excuse what nobody wrote, or what failed")
  func impossible() throws {
    #expect(
      evidence(try check([], [read(1, 1, "x", 1)]))
        == "read of a value that nobody wrote: T1 read x = 1, but no transaction wrote 1.")
    #expect(
      evidence(try check([], [write(1, 1, "x", 1, .aborted), read(2, 1, "x", 1)]))
        == "G1a (aborted read): T2 read x = 1, but T1, which wrote it, aborted.")
  }

  /// Clients at one store that keeps all promises: each operation takes effect at its call.
  private func busyStore(clients: Int, operations: Int) throws -> TransactionHistory<RegisterStep> {
    var generator = Generator(seed: 5)
    var store: [String: Int] = [:]
    return try TransactionHistory(
      (0..<operations).map { number in
        let (client, key) = (number % clients, "\(generator.below(100))")
        guard generator.below(2) == 0 else { return read(number, client, key, store[key]) }
        store[key] = number
        return write(number, client, key, number)
      })
  }

  @Test("are decided of 100,000 operations in seconds", arguments: [2, 10, 50])
  func many(_ clients: Int) throws {
    let history = try busyStore(clients: clients, operations: 100_000)
    let start = ProcessorTime.seconds()
    #expect(SessionGuarantees(Set(SessionGuarantee.allCases)).check(history) == .holds)
    // Quadratic memory or time would take minutes.
    #expect(ProcessorTime.seconds() - start < 60)
  }

  @Test("of a large store break where one read is out of date")
  func oneStaleReadOfMany() throws {
    var operations = try busyStore(clients: 10, operations: 20_000).transactions
    operations += [write(20_000, 3, "z", -1), write(20_001, 3, "z", -2), read(20_002, 3, "z", -1)]
    #expect(try check([.readYourWrites], operations) != .holds)
    #expect(try check([.monotonicReads], operations) == .holds)
  }

  @Test("are undecided where there are too many clients for so many operations")
  func tooMany() throws {
    let verdict = try check([.monotonicReads], (0..<20_000).map { read($0, $0, "x", nil) })
    #expect(verdict.isLegal == nil && "\(verdict)".contains("too many transactions for so many clients"))
  }
}

@Suite("Causal consistency")
struct CausalConsistencyTests {
  private func check(
    _ strength: CausalConsistency.Strength, _ operations: [Transaction<RegisterStep>]
  ) throws -> Verdict {
    try CausalConsistency(strength).check(TransactionHistory(operations))
  }

  @Test("demands that what was overwritten is not read by those who know")
  func hidden() throws {
    let operations = [
      write(1, 1, "x", 1), read(2, 2, "x", 1), write(3, 2, "x", 2), read(4, 3, "x", 2), read(5, 3, "x", 1),
    ]
    for strength in CausalConsistency.Strength.allCases {
      #expect(
        evidence(try check(strength, operations))?.contains("T5 came after T3, which wrote x = 2") == true)
      #expect(try check(strength, Array(operations.dropLast())) == .holds)
    }
  }

  @Test("lets clients disagree about concurrent writes, unless replicas are to converge")
  func disagreement() throws {
    let operations = [
      write(1, 1, "x", 1), write(2, 2, "x", 2), read(3, 1, "x", 2), read(4, 2, "x", 1),
    ]
    #expect(try check(.causal, operations) == .holds)
    #expect(
      evidence(try check(.convergent, operations))
        == "T1 comes before T2 (ww): T3 came after T1, which wrote x = 1, and yet read x = 2 of T2; "
        + "T2 comes before T1 (ww): T4 came after T2, which wrote x = 2, and yet read x = 1 of T1.")
    #expect(try check(.convergent, Array(operations.dropLast())) == .holds)
  }
}

@Suite("Sequential consistency")
struct SequentialConsistencyTests {
  private func check(_ operations: [Transaction<RegisterStep>], budget: Int = 100_000) throws -> Verdict {
    try SequentialConsistency().check(TransactionHistory(operations), budget: budget)
  }

  @Test("does not care for time between clients")
  func outdated() throws {
    #expect(try check([write(1, 1, "x", 1), read(2, 2, "x", nil), read(3, 2, "x", 1)]) == .holds)
  }

  @Test("demands one order for all (the store buffer of relaxed memory breaks it)")
  func storeBuffer() throws {
    let first = [write(1, 1, "x", 1), read(3, 1, "y", nil)]
    #expect(evidence(try check(first + [write(2, 2, "y", 2), read(4, 2, "x", nil)])) != nil)
    #expect(try check(first + [write(2, 2, "y", 2), read(4, 2, "x", 1)]) == .holds)
  }

  @Test("is violated where only a search tells that there is no order")
  func searched() throws {
    // Two clients see the writes of three others in orders that form no cycle of what is known at once.
    let writes = [write(1, 1, "x", 1), write(2, 2, "x", 2), write(3, 1, "y", 3), write(4, 2, "y", 4)]
    let reads = [read(5, 3, "x", 2), read(6, 3, "x", 1), read(7, 4, "y", 3), read(8, 4, "y", 4)]
    #expect(try check(writes + reads) == .holds)
    let contrary = [read(9, 4, "x", 1), read(10, 4, "x", 2)]
    #expect(evidence(try check(writes + reads + contrary)) != nil)
  }

  @Test("is undecided when the budget is spent")
  func budget() throws {
    let operations = [write(1, 1, "x", 1), write(2, 2, "x", 2), read(3, 3, "x", 2), read(4, 3, "x", 1)]
    #expect(try check(operations) == .holds)
    #expect(try check(operations, budget: 0).isLegal == nil)
  }

  @Test("is found in a long history of a store that takes one operation at a time")
  func long() throws {
    var generator = Generator(seed: 3)
    var state: [String: Int] = [:]
    let operations = (0..<20_000).map { id in
      let key = "key\(generator.below(5))"
      if generator.below(2) == 0 {
        state[key] = id
        return write(id, generator.below(10), key, id)
      }
      return read(id, generator.below(10), key, state[key])
    }
    #expect(try check(operations) == .holds)
    #expect(try CausalConsistency(.convergent).check(TransactionHistory(operations)) == .holds)
  }
}
