import Checkers
import Histories
import Testing

/// Single reads and writes have two sets of checkers: those for operations, and those for transactions of one step.
@Suite struct ConsistencyAgreementTests {
  private var random: JepsenFormatTests.Generator = JepsenFormatTests.Generator(state: 72)

  private mutating func below(_ bound: Int) -> Int { Int.random(in: 0..<bound, using: &random) }

  /// The same random run as operations and as transactions.
  private mutating func histories() throws -> (operations: RecordedHistory, transactions: RecordedHistory) {
    var events: [(time: Int, operation: String, transaction: String)] = []
    var written: [[String]] = [["nil"], ["nil"]]
    var clocks: [Int] = [0, 0, 0]
    var processes: [Int] = [0, 1, 2]
    for index in 0..<4 + below(6) {
      let (client, key, isRead): (Int, Int, Bool) = (below(3), below(3) / 2, below(2) == 0)
      let value: String = isRead ? written[key].suffix(1 + below(3)).first ?? "nil" : "\(index)"
      if !isRead { written[key].append(value) }
      let call: Int = max(clocks[client] + 1, 4 * index)
      clocks[client] = call + 1 + below(8)
      let ending: String = ["fail", "info", "ok"][min(2, below(12))]
      for (time, type) in [(call, "invoke"), (clocks[client], ending)] {
        let (start, pair): (String, String) = (
          "\(processes[client]) :\(type)", "\(key) \(isRead && type != "ok" ? "nil" : value)"
        )
        events.append(
          (
            time, "\(start) :\(isRead ? "read" : "write") [\(pair)]",
            "\(start) :txn [[:\(isRead ? "r" : "w") \(pair)]]"
          ))
      }
      if ending == "info" { processes[client] += processes.count }
    }
    events.sort { $0.time < $1.time }
    return try (
      RecordedHistory(events.map(\.operation).joined(separator: "\n"), named: "h"),
      RecordedHistory(events.map(\.transaction).joined(separator: "\n"), named: "h")
    )
  }

  @Test mutating func `Both give the same verdicts, and a guarantee implies the weaker ones`() throws {
    var legal: [Consistency: Int] = [:]
    for _ in 0..<3_000 {
      let (operations, transactions): (RecordedHistory, RecordedHistory) = try histories()
      var isImplied: Bool = false
      for guarantee in Consistency.allCases {
        let verdict: Verdict = operations.check(guarantee)
        if case .undecided(let reason) = verdict { Issue.record("\(reason.english) \(operations)") }
        try #require(verdict == .holds || !isImplied, "\(guarantee): \(operations)")
        if verdict == .holds { legal[guarantee, default: 0] += 1 }
        guard [.linearizable, .sequential, .convergent].contains(guarantee) else { continue }
        isImplied = verdict == .holds
        try #require(isImplied == (transactions.check(guarantee) == .holds), "\(guarantee): \(operations)")
      }
    }
    #expect(Consistency.allCases.allSatisfy { (300...2_900).contains(legal[$0, default: 0]) }, "\(legal)")
  }
}
