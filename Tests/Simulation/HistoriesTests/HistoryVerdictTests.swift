import Checkers
import Foundation
import Histories
import TestSupport
import Testing

/// Verdicts on files that are easy to get wrong.
@Suite struct HistoryVerdictTests {
  private static let cases: OutsideFiles = OutsideFiles("cases/1873d537/histories")

  /// Reads operations that run one after the other, written as `process type function value; …`.
  private func read(_ operations: String, areReadsFinal: Bool = false) throws -> RecordedHistory {
    let events: [String] = operations.split(separator: "; ").flatMap { operation in
      let words: [Substring] = operation.split(separator: " ", maxSplits: 3)
      let isFinal: Bool = areReadsFinal && words[2] == "read"
      return ["invoke", words[1]].map {
        "{:process \(words[0]) :type :\($0) :f :\(words[2]) :value \(words[3]) :final? \(isFinal)}"
      }
    }
    return try RecordedHistory(events.joined(separator: "\n"), named: "h")
  }

  private func workload(_ history: RecordedHistory) throws -> JepsenWorkload {
    try #require({ if case .workload(let workload) = history { workload } else { nil } }())
  }

  private func summary(_ verdict: Verdict) -> String {
    switch verdict {
    case .holds: "Ok"
    case .violated(let violation): "Illegal: " + violation.evidence
    case .undecided(let reason): "Undecided: " + reason.english
    }
  }

  @Test(arguments: [
    ("3 ok txn [[:w 9 :old]]; 3 ok txn [[:w 9 :new]]; 3 ok txn [[:r 9 :old]]", IsolationLevel.causal),
    ("1 ok txn [[:w 9 5]]; 2 ok txn [[:w 9 6] [:w 8 6]]; 3 ok txn [[:r 9 5]]", .strongSnapshotIsolation),
    (
      "1 ok txn [[:w 8 5] [:w 9 5]]; 2 ok txn [[:w 8 6] [:w 9 6]]; 2 ok txn [[:r 8 5]]; 1 ok txn [[:r 9 6]]",
      .causal
    ),
    ("1 ok txn [[:r 9 5] [:w 9 5]]", .readCommitted),
    ("1 ok txn [[:w 9 4] [:r 9 5] [:w 9 5]]", .readCommitted),
    ("1 ok txn [[:append 9 4]]; 2 ok txn [[:r 9 [4 5]] [:append 9 5]]", .readCommitted),
    ("1 ok txn [[:append 9 4] [:r 9 [5 4]] [:append 9 5]]", .readCommitted),
    ("1 ok txn [[:append 9 4] [:r 9 [4 4]]]", .readUncommitted),
    ("1 ok txn [[:append 9 4] [:append 9 5]]; 2 ok txn [[:r 9 [5]]]", .readCommitted),
    (
      "1 ok txn [[:append 9 4] [:append 9 5]]; 2 ok txn [[:append 9 6]]; 2 ok txn [[:r 9 [5 4 6]]]",
      .readCommitted
    ),
  ])
  func `A history is illegal exactly from its weakest violated level on`(
    operations: String, weakest: IsolationLevel
  )
    throws
  {
    let history: RecordedHistory = try read(operations)
    for level in NamedIsolation.all {
      let verdict: String = summary(level.check(history))
      #expect(
        verdict.hasPrefix(level.weaker.implies(weakest) ? "Illegal" : "Ok"), "\(level.name): \(verdict)")
    }
  }

  @Test(arguments: [
    (#"1 ok txn [[:append 1 :a] [:append 1 "a"] [:append 1 0]]; 1 ok txn [[:r 1 [:a "a" 0]]]"#, "Ok"),
    ("1 ok txn [[:append 1 [2 3]]]; 1 ok txn [[:r 1 [[2 3]]]]", "Ok"),
    (
      "1 ok txn [[:append 1 :a]]; 1 ok txn [[:r 1 [:a :b]]]",
      "read 1 = [:a :b], but no transaction appended :b"
    ),
    ("1 ok txn [[:append 1 :a]]; 1 ok txn [[:r 1 [-9223372036854775808]]]", "appended -9223372036854775808"),
    ("1 ok txn [[:r 1] [:append 1 2]]; 1 info txn [[:r 1]]", "Ok"),
    ("1 ok txn [[:r 1] [:w 1 2]]; 1 fail txn [[:r 1]]", "Ok"),
    ("1 ok txn [[:w 1 2]]; 1 ok txn [[:r 1]]", "Illegal"),
  ])
  func `A list has elements of any type, and a read may omit its value`(operations: String, expected: String)
    throws
  {
    #expect(try summary(read(operations).check()).contains(expected))
  }

  @Test(arguments: [
    ("1 ok txn [[:w 1]]", "[:w 1]"), ("1 ok txn [[:append 1 2] [:append 1]]", "[:append 1]"),
    ("1 ok txn [[:append 1 nil]]", "[:append 1 nil]"),
    ("1 ok txn [[:append 1 :a] [:append 1 :a]]", ":a to 1 twice"),
  ])
  func `A write needs a value of its own`(operations: String, expected: String) throws {
    let error = try #require(throws: HistoryFileError.self) { try read(operations) }
    #expect(error.description.contains(expected))
  }

  @Test(arguments: -4...18)
  func `A final read of a counter has whole additions only`(value: Int) throws {
    let additions: String = "1 ok add 1; 2 info add 6; 3 info add -3; 4 fail add 1; 5 info add 9"
    let verdict: Verdict = try read("\(additions); 1 ok read \(value)", areReadsFinal: true).check()
    #expect(summary(verdict).hasPrefix([-2, 1, 4, 7, 10, 13, 16].contains(value) ? "Ok" : "Illegal"))
  }

  @Test func `A counter with too many possible sums is undecided`() throws {
    let additions: [String] = (0..<30).map { "\($0) info add \((5 << $0) + 2 * ($0 % 2))" }
    let history: RecordedHistory = try read(
      additions.joined(separator: "; ") + "; 99 ok read 1", areReadsFinal: true)
    #expect(summary(history.check()).hasPrefix("Undecided: The uncertain additions"))
  }

  @Test(arguments: [
    ("1 ok add 3; 2 ok read 0; 3 ok add 4; 1 ok read 3; 1 ok read 7; 3 ok read 7", "Ok"),
    ("1 ok add 3; 2 ok read 0; 1 ok read 3", "Illegal"), ("1 info add 3; 2 ok read 1", "Illegal"),
    ("1 ok add 3; 2 ok read 3; 2 fail read nil", "Undecided"),
  ])
  func `Unmarked final reads are each client's last, after all additions`(
    operations: String, expected: String
  ) throws {
    #expect(try summary(workload(read(operations)).check(onlyFinalReads: true)).hasPrefix(expected))
  }

  @Test(arguments: [
    ("1 ok read {:a 6}; 1 ok read {:a 6 :b 0}", "name all accounts with --accounts", "Ok"),
    ("1 ok read {:a 6 :z 0}", "Ok", "account z, which is not one of the bank's accounts"),
  ])
  func `Named accounts replace the guessed ones`(operations: String, guessed: String, named: String) throws {
    let bank: JepsenWorkload = try workload(read(operations))
    #expect(summary(bank.check()).contains(guessed))
    #expect(summary(bank.check(bank: BankChecker(accounts: ["a", "b"]))).contains(named))
  }

  @Test func `Accounts are listed once each, with commas between them`() {
    #expect(AccountList("0, -1,:savings-2")?.names == ["0", "-1", "savings-2"])
    for text in ["", "0,", "0,,1", "0,0", "0 1", "0;1", "[0,1]", "0-7", "0..7"] {
      #expect(AccountList(text) == nil, "\(text)")
    }
  }

  @Test func `Only levels that a violated one implies are listed as weaker`() throws {
    let skew: RecordedHistory = try read("1 ok txn [[:r 1 nil] [:w 2 1]]; 2 ok txn [[:r 2 nil] [:w 1 1]]")
    #expect(
      skew.levels(below: .serializable) == [
        .snapshotIsolation, .readAtomic, .readCommitted, .readUncommitted,
      ])
    #expect(skew.levels(below: .strictSerializable).contains(.causal))
  }

  @Test(
    .needs(cases),
    arguments: [
      ("reg-cyclic.edn", "Illegal"), ("reg-stale-realtime.edn", "Illegal"), ("reg-g0-session.edn", "Illegal"),
      ("list-future-read.edn", "Illegal"), ("list-keyword-element.edn", "Ok"),
      ("maelstrom-counter.txt", "Ok"),
      ("maelstrom-counter-gap.edn", "Illegal"), ("bank-late-account.edn", "Ok"),
      ("bank-stranger-first.edn", "Illegal"),
    ])
  func `Cases from other checkers have those checkers' verdicts`(file: String, expected: String) throws {
    let text: String = try String(
      contentsOf: Self.cases.location().appendingPathComponent(file), encoding: .utf8)
    let history: RecordedHistory = try RecordedHistory(text, named: file)
    let verdict: Verdict =
      switch history {
      case .workload(let workload):
        workload.check(bank: BankChecker(accounts: ["0", "1"]), onlyFinalReads: true)
      case .listAppend: history.check(isolation: .readCommitted)
      default: history.check()
      }
    #expect(summary(verdict).hasPrefix(expected))
  }
}
