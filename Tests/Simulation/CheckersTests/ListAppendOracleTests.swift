import CheckerSupport
import Checkers
import Testing

@Suite("List-append isolation and all orders of small histories")
struct ListAppendOracleTests {
  /// Compares checker and oracle on many histories.
  private func compare(
    _ level: IsolationLevel, count: Int, seed: UInt64,
    oracle: (TransactionOracle<ListStep>) -> Bool
  ) throws {
    var generator = Generator(seed: seed)
    var (held, broken) = (0, 0)
    for _ in 0..<count {
      let transactions = transactions(of: ListStep.self, &generator)
      let history = try TransactionHistory(transactions)
      let expected = oracle(TransactionOracle(history: history))
      let found = ListAppendIsolation(level).anomalies(in: history)
      if found.isEmpty { held += 1 } else { broken += 1 }
      if expected != found.isEmpty {
        Issue.record("\(level.rawValue): expected \(expected), found \(found) in \(history.transactions)")
        return
      }
    }
    #expect(held > count / 20 && broken > count / 20, "held \(held), broken \(broken)")
  }

  @Test(
    "agree on serializability, also with the clients' order and that of time",
    arguments: [IsolationLevel.serializable, .strongSessionSerializable, .strictSerializable])
  func serializable(_ level: IsolationLevel) throws {
    try compare(level, count: 40_000, seed: 1) { $0.isSerializable(level) }
  }

  @Test("agree on snapshot isolation")
  func snapshots() throws {
    try compare(.snapshotIsolation, count: 40_000, seed: 2) { $0.isSnapshotIsolated() }
  }

  @Test(arguments: [IsolationLevel.strongSessionSnapshotIsolation, .strongSnapshotIsolation])
  func `agree on the strong variants of snapshot isolation`(level: IsolationLevel) throws {
    try compare(level, count: 10_000, seed: 5) { $0.isSnapshotIsolated(level) }
  }

  @Test("agree on read atomic and causal consistency")
  func visibility() throws {
    try compare(.readAtomic, count: 40_000, seed: 3) { $0.isVisible(causally: false) }
    try compare(.causal, count: 40_000, seed: 4) { $0.isVisible(causally: true) }
  }
}
