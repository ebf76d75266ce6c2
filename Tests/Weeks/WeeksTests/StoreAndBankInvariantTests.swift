import CheckerSupport
import Checkers
import LabKit
import Testing
import Weeks

@Suite("Convergence")
struct ConvergenceTests {
  private func check(_ values: [[String: String]], written: [String: Set<String>]? = nil) -> Verdict {
    Convergence().check(values.enumerated().map { .init(node: .init($0 + 1), values: $1) }, written: written)
  }

  @Test("holds where all replicas agree")
  func agree() {
    #expect(check([]) == .holds)
    #expect(check([["x": "1"], ["x": "1"]]) == .holds)
    #expect(check([["x": "1"], ["x": "1"]], written: ["x": ["1", "2"]]) == .holds)
  }

  @Test("breaks where one replica differs or lacks a key, and names the nodes")
  func differ() {
    #expect(
      evidence(check([["x": "1"], ["x": "1"], ["x": "2"]]))
        == #"The replicas must agree on key x, but they differ (n1 and n2: "1"; n3: "2")."#)
    #expect(
      evidence(check([["x": "1"], [:]]))
        == #"The replicas must agree on key x, but they differ (n1: "1"; n2: no value)."#)
  }

  @Test("breaks where replicas agree on what nobody wrote")
  func unwritten() {
    #expect(
      evidence(check([["x": "3"], ["x": "3"]], written: ["x": ["1"]]))
        == #"n1 holds "3" for key x, but no client wrote that value."#)
  }
}

@Suite("The bank")
struct BankInvariantTests {
  private let bank = BankInvariant(accounts: ["a", "b"], total: 10)

  @Test("keeps its total")
  func total() {
    #expect(
      bank.check([
        .init(operation: 1, balances: ["a": 3, "b": 7]), .init(operation: 2, balances: ["a": 0, "b": 10]),
      ]) == .holds)
    #expect(
      evidence(bank.check([.init(operation: 1, balances: ["a": 3, "b": 6])]))
        == "Operation 1 read a = 3 and b = 6. The total is 9 instead of 10.")
    #expect(
      evidence(bank.check([.init(operation: 1, balances: ["a": .max, "b": .max])]))
        == "Operation 1 read balances whose sum overflows.")
  }

  @Test("overdraws no account unless it may")
  func negative() {
    let reading = BankInvariant.Reading(operation: 1, balances: ["a": -1, "b": 11])
    #expect(evidence(bank.check([reading])) == "Operation 1 read -1 in a, which must not be overdrawn.")
    #expect(BankInvariant(accounts: ["a", "b"], total: 10, allowsNegative: true).check([reading]) == .holds)
  }

  @Test("reads all accounts and no others")
  func accounts() {
    #expect(
      evidence(bank.check([.init(operation: 1, balances: ["a": 10])])) == "Operation 1 did not read b.")
    #expect(
      evidence(bank.check([.init(operation: 1, balances: ["a": 5, "b": 5, "c": 0])]))
        == "Operation 1 read c, which is not an account.")
  }

  @Test("holds what its clients were told, once")
  func ledger() {
    var ledger = BankLedger(accounts: ["a", "b"], initialBalance: 5)
    ledger.add(-2, to: "a")
    ledger.add(2, to: "b")
    #expect(ledger.check(.init(operation: 1, balances: ["a": 3, "b": 7])) == .holds)
    #expect(
      evidence(ledger.check(.init(operation: 1, balances: ["a": 1, "b": 9])))
        == "The balances do not match the replies that clients received: "
        + "a holds 1 instead of 3 and b holds 9 instead of 7.")
    #expect(
      evidence(ledger.check(.init(operation: 1, balances: ["a": 3])))
        == "The balances do not match the replies that clients received: b holds nothing instead of 7.")
    #expect(
      evidence(ledger.check(.init(operation: 1, balances: ["a": 1, "b": 9]), leavingOut: ["b"]))
        == "The balances do not match the replies that clients received: a holds 1 instead of 3.")
    #expect(ledger.check(.init(operation: 1, balances: ["a": 3]), leavingOut: ["b"]) == .holds)
    let many = BankLedger(accounts: ["a", "b", "c", "d", "e"], initialBalance: 5)
    #expect(
      evidence(many.check(.init(operation: 1, balances: [:])))?.hasSuffix(
        "c holds nothing instead of 5 and 2 more are wrong.") == true)
  }
}
