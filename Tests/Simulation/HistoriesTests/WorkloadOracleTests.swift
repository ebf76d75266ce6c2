import Checkers
import Histories
import Testing

/// Random files, checked by `lab` and by a direct reading of each workload's definition.
@Suite struct WorkloadOracleTests {
  private struct Entry {
    var function: String
    var argument = 0
    var result: [Int] = []
    var type = "ok"
    var call = 0
    var end = 0

    var deadline: Int { type == "ok" ? end : .max }
    var isRead: Bool { function == "read" && type == "ok" }
  }

  /// The oracle returns nil for an undecided history.
  private func compare(
    _ model: HistoryModel, check: (JepsenWorkload) -> Verdict = { $0.check() },
    draw: (_ index: Int, _ below: (Int) -> Int) -> Entry, oracle: ([Entry]) -> Bool?
  ) throws {
    var random = JepsenFormatTests.Generator(state: 1)
    func below(_ bound: Int) -> Int { Int.random(in: 0..<bound, using: &random) }
    var counts: [Bool?: Int] = [:]
    for _ in 0..<3_000 {
      let entries = (0..<2 + below(7)).map { index in
        var entry = draw(index, below)
        entry.type = ["fail", "info", "ok"][min(2, below(9))]
        entry.call = 20 * (index + below(2)) + index
        entry.end = entry.call + 10 + 20 * below(2) * below(5)
        return entry
      }
      let text = entries.enumerated().flatMap { process, entry in
        let (isRead, result) = (
          entry.function == "read", model == .counter ? "\(entry.result.count)" : "\(entry.result)"
        )
        return [
          (entry.call, "\(process) :invoke :\(entry.function) \(isRead ? "nil" : "\(entry.argument)")"),
          (
            entry.end, "\(process) :\(entry.type) :\(entry.function) \(isRead ? result : "\(entry.argument)")"
          ),
        ]
      }.sorted(by: <).map(\.1).joined(separator: "\n")
      guard case .workload(let workload) = try RecordedHistory(text, named: "h", model: model) else {
        throw CancellationError()
      }
      let verdict = check(workload)
      let found: Bool? = if case .undecided = verdict { nil } else { verdict == .holds }
      try #require(found == oracle(entries), "\(verdict)\n\(text)")
      if case .violated(let violation) = verdict {
        try #require(
          (1...3).contains(RecordedHistory.workload(workload).operations(namedIn: violation).count))
      }
      counts[found, default: 0] += 1
    }
    #expect(counts[true, default: 0] > 200 && counts[false, default: 0] > 200, "\(counts)")
  }

  @Test func `A mutex is legal if some order of its operations alternates`() throws {
    func canOrder(_ rest: [Entry], isHeld: Bool) -> Bool {
      rest.allSatisfy { $0.type != "ok" }
        || rest.contains { next in
          next.type != "fail" && (next.function == "release") == isHeld
            && rest.allSatisfy { $0.deadline > next.call }
            && canOrder(rest.filter { $0.call != next.call }, isHeld: !isHeld)
        }
    }
    try compare(.mutex) { index, below in
      Entry(function: ["acquire", "release"][(index + below(5) / 4) % 2])
    } oracle: {
      canOrder($0, isHeld: false)
    }
  }

  @Test func `A counter's read lies between the sums of the additions that it may have seen`() throws {
    try compare(.counter) { index, below in
      Entry(
        function: below(3) == 0 ? "read" : "add", argument: below(4) - 1, result: Array(0..<below(index + 1)))
    } oracle: { entries in
      entries.filter(\.isRead).allSatisfy { read in
        var sums = [0]
        for add in entries where add.function == "add" && add.type != "fail" && add.call < read.end {
          sums = sums.map { $0 + add.argument } + (add.deadline < read.call ? [] : sums)
        }
        return sums.contains { $0 <= read.result.count } && sums.contains { $0 >= read.result.count }
      }
    }
  }

  @Test(arguments: [nil, 10], [false, true])
  func `A bank's reads have one total`(total: Int?, allowsNegative: Bool) throws {
    let bank = BankChecker(total: total, allowsNegativeBalances: allowsNegative)
    try compare(.bank) {
      $0.check(bank: bank)
    } draw: { _, below in
      let first = below(12) - 1
      return Entry(function: below(2) == 0 ? "read" : "transfer", result: [first, 10 - first + below(8) / 7])
    } oracle: { entries in
      let reads = entries.filter(\.isRead).map(\.result)
      return (total.map { $0...$0 } ?? 0...20).contains { sum in reads.allSatisfy { $0.reduce(0, +) == sum } }
        && (allowsNegative || reads.joined().allSatisfy { $0 >= 0 })
    }
  }

  private func setEntry(_ index: Int, _ below: (Int) -> Int) -> Entry {
    Entry(
      function: index % 2 == 0 ? "add" : "read", argument: index / 2,
      result: (0...index / 2).filter { _ in below(6) > 0 } + (below(10) == 0 ? [below(5)] : []))
  }

  @Test func `A set's last read is the acknowledged elements and some of the attempted ones`() throws {
    try compare(.set, draw: setEntry) { entries in
      var sets: [Set<Int>] = [[]]
      for add in entries where add.function == "add" {
        sets = sets.map { $0.union([add.argument]) } + (add.type == "ok" ? [] : sets)
      }
      return entries.filter(\.isRead).max { $0.end < $1.end }.map { sets.contains(Set($0.result)) }
    }
  }

  @Test(arguments: [true, false])
  func `An element of set-full is lost if no read has it after one that missed it`(allowsStale: Bool) throws {
    let check = { (workload: JepsenWorkload) in workload.check(allowsStaleReads: allowsStale) }
    try compare(.setFull, check: check, draw: setEntry) { entries in
      if entries.contains(where: { $0.isRead && Set($0.result).count < $0.result.count }) { return false }
      var isAnyStable = false
      for add in entries where add.function == "add" {
        let reads = entries.filter { $0.isRead && $0.end > add.call }
        let (present, absent) = (
          reads.filter { $0.result.contains(add.argument) },
          reads.filter { !$0.result.contains(add.argument) }
        )
        for miss in absent where (present + [add]).contains(where: { $0.deadline < miss.call }) {
          if !allowsStale || present.allSatisfy({ $0.call < miss.call }) { return false }
        }
        if present.contains(where: { hit in absent.allSatisfy { $0.call < hit.call } }) { isAnyStable = true }
      }
      return isAnyStable ? true : nil
    }
  }
}
