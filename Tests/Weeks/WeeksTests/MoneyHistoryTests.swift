import LabKit
import Testing
import Week4

@Suite("The order of a bank's transfers, withdrawals and reads")
struct MoneyHistoryTests {
  private func transfer(_ cents: Int, from: Int, to: Int, _ times: ClosedRange<Int>) -> MoneyHistory.Entry {
    MoneyHistory.Entry(
      .transfer(cents: cents, from: AccountID(from), to: AccountID(to)), .done, call: times.lowerBound,
      return: times.upperBound)
  }

  /// A read in which all later accounts are unchanged.
  private func read(_ first: [Int], _ times: ClosedRange<Int>) -> MoneyHistory.Entry {
    let rest = Array(repeating: BankBounds.initialCents, count: BankBounds.accounts - first.count)
    return MoneyHistory.Entry(
      .readAll, .balances(first + rest), call: times.lowerBound, return: times.upperBound)
  }

  private func conflict(_ entries: MoneyHistory.Entry..., allowsWriteSkew: Bool = false) -> Int? {
    MoneyHistory(entries, allowsWriteSkew: allowsWriteSkew).conflict()?.index
  }

  @Test("a read may miss a concurrent transfer, but not an acknowledged one")
  func realTime() {
    #expect(conflict(transfer(10, from: 1, to: 2, 0...10), read([], 5...20)) == nil)
    #expect(conflict(transfer(10, from: 1, to: 2, 0...10), read([], 11...20)) == 1)
    #expect(conflict(transfer(10, from: 1, to: 2, 0...50), read([90, 110], 1...5), read([], 10...20)) == nil)
  }

  @Test("a transfer may spend a concurrent deposit, but not a later one")
  func funds() {
    #expect(conflict(transfer(150, from: 1, to: 3, 0...10), transfer(50, from: 2, to: 1, 5...20)) == nil)
    #expect(conflict(transfer(150, from: 1, to: 3, 0...10), transfer(50, from: 2, to: 1, 11...20)) == 0)
  }

  @Test("two reads must not see two transfers in opposite orders")
  func longFork() {
    let (one, other) = (transfer(1, from: 1, to: 2, 0...50), transfer(1, from: 3, to: 4, 0...50))
    #expect(conflict(one, other, read([99, 101], 1...40), read([100, 100, 99, 101], 1...40)) != nil)
  }

  @Test("write skew is a conflict unless it is allowed", arguments: [false, true])
  func writeSkew(isAllowed: Bool) {
    let withdrawals = [(1, 2), (2, 1)].map { from, linked in
      MoneyHistory.Entry(
        .withdrawLinked(cents: 150, from: AccountID(from), linked: AccountID(linked)), .done, call: 0,
        return: 10)
    }
    #expect((conflict(withdrawals[0], withdrawals[1], allowsWriteSkew: isAllowed) == nil) == isAllowed)
  }
}
