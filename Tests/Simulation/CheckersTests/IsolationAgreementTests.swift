import CheckerSupport
import Checkers
import Testing

/// The verdicts at every isolation level, against a search of all orders and against each other.
@Suite struct IsolationAgreementTests {
  private static let count: Int = 3_000

  private func registerHistories(isSequential: Bool = false) throws -> [TransactionHistory<RegisterStep>] {
    var random = RandomTransactions<RegisterStep>(generator: Generator(seed: 72), isSequential: isSequential)
    return try (0..<Self.count).map { _ in try TransactionHistory(random.next()) }
  }

  private func listHistories() throws -> [TransactionHistory<ListStep>] {
    var random = RandomTransactions<ListStep>(generator: Generator(seed: 73))
    return try (0..<Self.count).map { _ in try TransactionHistory(random.next()) }
  }

  private func compare<Step>(
    _ histories: [TransactionHistory<Step>], check: (TransactionHistory<Step>) -> Verdict,
    oracle: (TransactionHistory<Step>) -> Bool
  ) throws {
    var legal: Int = 0
    for history in histories {
      let (verdict, isLegal): (Verdict, Bool) = (check(history), oracle(history))
      try #require(verdict.isLegal == isLegal, "\(verdict) for \(history.transactions)")
      if isLegal { legal += 1 }
    }
    #expect((20...histories.count - 20).contains(legal))
  }

  @Test(arguments: IsolationLevel.allCases)
  func `A register history is decided as a search of all orders decides it`(level: IsolationLevel) throws {
    try compare(registerHistories()) {
      RegisterIsolation(level).check($0)
    } oracle: {
      let oracle = TransactionOracle(history: $0)
      return level.implies(.readAtomic) ? oracle.satisfies(level) : oracle.allowsReads(at: level)
    }
  }

  @Test func `A history without concurrency is decided at strict serializability`() throws {
    try compare(
      registerHistories(isSequential: true)
    ) {
      RegisterIsolation(.strictSerializable).check($0)
    } oracle: {
      TransactionOracle(history: $0).satisfies(.strictSerializable)
    }
  }

  @Test(arguments: IsolationLevel.allCases.filter { $0.implies(.readAtomic) })
  func `A list history is decided as a search of all orders decides it`(level: IsolationLevel) throws {
    try compare(listHistories()) {
      ListAppendIsolation(level).check($0)
    } oracle: {
      TransactionOracle(history: $0).satisfies(level)
    }
  }

  @Test(arguments: [nil, 0, 20] as [Int?])
  func `A violation at one level is one at every stronger level, with any budget`(budget: Int?) throws {
    let levels: [IsolationLevel] = IsolationLevel.allCases
    let pairs: [(strong: Int, weak: Int)] = levels.indices.flatMap { strong in
      levels.indices.filter { levels[strong].implies(levels[$0]) }.map { (strong, $0) }
    }
    func expectMonotonic<Step>(_ history: TransactionHistory<Step>, _ check: (IsolationLevel) -> Verdict)
      throws
    {
      let verdicts: [Bool?] = levels.map { check($0).isLegal }
      let wrong = pairs.first {
        verdicts[$0.weak] == false && verdicts[$0.strong] != false
          || verdicts[$0.strong] == true && verdicts[$0.weak] != true
      }
      try #require(wrong == nil, "\(verdicts) for \(history.transactions)")
    }
    for history in try registerHistories() {
      try expectMonotonic(history) { RegisterIsolation($0).check(history, budget: budget) }
    }
    for history in try listHistories() {
      try expectMonotonic(history) { ListAppendIsolation($0).check(history, budget: budget) }
    }
  }
}

extension Verdict {
  /// Nil if it is undecided.
  var isLegal: Bool? {
    if case .undecided = self { nil } else { self == .holds }
  }
}
