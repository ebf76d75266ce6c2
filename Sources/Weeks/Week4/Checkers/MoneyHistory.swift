import LabKit

/// Searches for an order of a bank's completed transfers, withdrawals and reads that explains their replies (Wing and Gong,
/// 1993).
///
/// An operation comes after those that had returned when it began, except that two reads may be in any order. The balances
/// depend only on which operations have happened, so each such set is visited once.
package struct MoneyHistory {
  /// An operation that was done, or a read with its balances. Times are in microseconds.
  package struct Entry {
    let operation: BankOperation
    let reply: BankReply
    let call: Int
    let `return`: Int

    /// Creates an entry.
    package init(_ operation: BankOperation, _ reply: BankReply, call: Int, return: Int) {
      (self.operation, self.reply, self.call, self.return) = (operation, reply, call, `return`)
    }
  }

  /// The operation at which the longest order stops, and the balances there.
  package struct Conflict {
    package let index: Int
    package let balances: [Int]
  }

  /// A search that takes more steps per operation proves nothing, and ends.
  private static let maxStepsPerEntry: Int = 2_000

  private let entries: [Entry]
  private let allowsWriteSkew: Bool
  private var balances: [Int] = Array(repeating: BankBounds.initialCents, count: BankBounds.accounts)
  private var isApplied: [Bool]

  /// Creates a history from entries in the order of their calls.
  ///
  /// - Parameter allowsWriteSkew: Whether a withdrawal may rely on an old balance, as under snapshot isolation.
  package init(_ entries: [Entry], allowsWriteSkew: Bool) {
    (self.entries, self.allowsWriteSkew) = (entries, allowsWriteSkew)
    isApplied = Array(repeating: false, count: entries.count)
  }

  /// Nil unless the search has shown that there is no such order.
  package func conflict() -> Conflict? {
    var search = self
    return search.run()
  }

  private mutating func run() -> Conflict? {
    var path: [(index: Int, alternatives: [Int])] = []
    var (visited, key) = (Set<UInt64>(), UInt64(0))
    var deepest: (depth: Int, conflict: Conflict)?
    var options = candidates()
    for _ in 0..<entries.count * Self.maxStepsPerEntry {
      guard path.count < entries.count else { break }
      if let index = options.popLast() {
        guard visited.insert(key ^ Self.key(of: index)).inserted else { continue }
        toggle(index)
        key ^= Self.key(of: index)
        path.append((index, options))
        options = candidates()
        continue
      }
      if path.count > deepest?.depth ?? -1 {
        let first = entries.indices.filter { !isApplied[$0] }.min { entries[$0].return < entries[$1].return }
        deepest = first.map { (path.count, Conflict(index: $0, balances: balances)) }
      }
      guard let (index, alternatives) = path.popLast() else { return deepest?.conflict }
      toggle(index)
      key ^= Self.key(of: index)
      options = alternatives
    }
    return nil
  }

  private static func key(of index: Int) -> UInt64 { Mixing.combine(1, UInt64(index)) }

  /// The operations that can come next, the most likely one last. A read that fits is always a safe choice.
  private func candidates() -> [Int] {
    var (firstReturn, firstWriteReturn) = (Int.max, Int.max)
    var writes: [Int] = []
    for index in entries.indices where !isApplied[index] {
      let entry = entries[index]
      guard entry.call <= firstWriteReturn else { break }
      if case .balances(let read) = entry.reply {
        if read == balances { return [index] }
      } else {
        if entry.call <= firstReturn, isCovered(entry.operation) { writes.append(index) }
        firstWriteReturn = min(firstWriteReturn, entry.return)
      }
      firstReturn = min(firstReturn, entry.return)
    }
    return writes.sorted { entries[$0].return > entries[$1].return }
  }

  private func isCovered(_ operation: BankOperation) -> Bool {
    switch operation {
    case .transfer(let cents, let from, _): balances[from.number - 1] >= cents
    case .withdrawLinked(let cents, let from, let linked):
      allowsWriteSkew || balances[from.number - 1] + balances[linked.number - 1] >= cents
    case .readAll, .transaction: true
    }
  }

  /// Applies an operation, or undoes it.
  private mutating func toggle(_ index: Int) {
    isApplied[index].toggle()
    let sign = isApplied[index] ? 1 : -1
    switch entries[index].operation {
    case .transfer(let cents, let from, let to):
      balances[from.number - 1] -= sign * cents
      balances[to.number - 1] += sign * cents
    case .withdrawLinked(let cents, let from, _): balances[from.number - 1] -= sign * cents
    case .readAll, .transaction: return
    }
  }
}
