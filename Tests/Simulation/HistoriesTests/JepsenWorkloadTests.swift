import Checkers
import Histories
import Testing

@Suite struct JepsenWorkloadTests {
  /// Reads one client's successful operations, written as `function argument > result; …`.
  private func read(_ operations: String) throws -> RecordedHistory {
    let lines = operations.split(separator: "; ").map { operation in
      let function = operation.prefix { $0 != " " }
      let values = operation.dropFirst(function.count).split(separator: ">")
      return "0 :invoke :\(function) \(values.first ?? "nil")\n0 :ok :\(function) \(values.last ?? "nil")\n"
    }
    return try RecordedHistory(lines.joined(), named: "h")
  }

  private func summary(_ verdict: Verdict) -> String {
    switch verdict {
    case .holds: "Ok"
    case .violated(let violation): "Illegal: " + violation.evidence
    case .undecided: "Undecided"
    }
  }

  @Test(arguments: [
    ("read nil > {0 9}; transfer {:from 0 :to 1}; read nil > {0 4M 1 5.0}", "bank", "Ok"),
    (
      "read nil > {0 8}; read nil > {0 9}; read nil > {0 9}", "bank",
      "T1 read a total of 8, but T3 read a total of 9."
    ),
    ("read nil > {0 9 1 nil}", "bank", "no balance for account 1"),
    ("read nil > {0 9}; read nil > {0 9 7 0}", "bank", "T3 read account 7"),
    ("add 1; add :a; read nil > #{:a 1}", "set", "Ok"),
    ("add 1; read nil > [\"1\"]", "set", "T1 added 1, but it is missing from the read T3."),
    ("add [0 1]; read nil > [[0 1]]", "set", "Ok"), ("add 1", "set", "Undecided"),
    ("add [0 1]; add [1 2]; read [0 nil] > [0 [1]]; read [1 nil] > [1 []]", "set", "Key 1: T3 added 2"),
    ("add 1; read nil > []; add 2; read nil > [1 2]", "set-full", "Ok"),
    ("add 1; read nil > [1]; add 2; read nil > [2]", "set-full", "missing from the read T7"),
    ("add 2; add 2; read nil > 4", "counter", "Ok"),
    ("add 9223372036854775807; add 1; read nil > 1", "counter", "at least 9223372036854775808"),
    ("acquire; release; acquire", "mutex", "Ok"), ("acquire; acquire", "mutex", "T1 and T3 both acquired"),
    ("write {:a 1 :b #{2 3}}; read nil > {:b #{3 2} :a 1}", "register", "Ok"),
    ("write [1 2]; cas [[1 2] nil]; read nil", "register", "Ok"),
    ("write 1; read nil > \"1\"", "register", "the value is then 1."),
    ("write [0 1]; read [0 nil] > [0 \"1\"]", "register", "Illegal"),
    ("write [1 5]; read [\"1\" nil]", "register", "Ok"),
    ("txn [[:w :x \"a\"]]; txn [[:r :x \"a\"]]", "rw-register", "Ok"),
    ("txn [[:w :x 1]]; txn [[:r :x \"1\"]]", "rw-register", "no transaction wrote \"1\""),
    ("txn [[:r 1 nil]]; txn [[:append 1 1]]; txn [[:r \"1\" []]]", "list-append", "Ok"),
  ])
  func `The workload is detected and checked`(operations: String, model: String, expected: String) throws {
    let history = try read(operations)
    #expect(history.model.rawValue == model)
    #expect(summary(history.check()).contains(expected))
  }

  @Test(arguments: [
    ("enqueue 1; dequeue", "the workload queue"), ("write [[:w 1 1]]", "the workload long-fork"),
    ("write [0 1]; read [0 nil] > [0 [1]]", "the workload comments"),
    ("write 1; read 1 > [1 [nil]]", "the workload sequential"), ("add 1; remove 1", "with :add and :remove"),
  ])
  func `An unknown workload is named, beside the known ones`(operations: String, name: String) throws {
    let error = try #require(throws: HistoryFileError.self) { try read(operations) }
    #expect(error.description.contains(name) && error.description.contains("bank, counter, mutex"))
  }

  @Test(arguments: [
    ("invoke A, ok A, invoke R, ok R", false), ("invoke A, invoke R, ok R, ok A", true),
    ("invoke A, info A, invoke R, ok R", true), ("ok A, ok R", true), ("ok A 1, ok R 2", true),
    ("ok A 1, ok R 1", false), ("ok A, invoke R 0, ok R 0", false), ("info A 1, ok R 1", true),
    ("invoke A 1, info A 1, invoke R 1, ok R 1", true),
  ])
  func `Without processes or invocations, a read is stale only if the file shows the order`(
    events: String, holds: Bool
  ) throws {
    let maps = events.split(separator: ", ").map { $0.split(separator: " ") }.map {
      "{:type :\($0[0]) :value [[\($0[1] == "A" ? ":append :x 1" : ":r :x nil")]] \($0.count > 2 ? ":process \($0[2])" : "")}"
    }
    let history = try RecordedHistory(maps.joined(), named: "h")
    #expect(history.count == 2 && (history.check() == .holds) == holds)
  }

  @Test(arguments: [
    ("ok :f :add :value 1 :process 0, ok :f :read :value 0 :process 0", false),
    ("ok :f :add :value [:k 5], ok :f :read :value [:k #{5}]", true),
    (
      "ok :f :add :value 1 :process 0, ok :f :read :value 0 :process 0, ok :f :read :value 1 :final? true",
      true
    ),
    (
      "invoke :f :read, ok :f :add :value 1, invoke :f :read, ok :f :read :value 1, ok :f :read :value 0",
      true
    ),
    ("fail :f :read, ok :f :add :value 1, ok :f :read :value [1 9]", false),
  ])
  func `A workload's events may lack processes and invocations too`(events: String, holds: Bool) throws {
    let text = events.split(separator: ", ").map { "{:type :\($0)}" }.joined()
    #expect(try (RecordedHistory(text, named: "h").check() == .holds) == holds)
  }

  private static let stale = "txn [[:append 1 1]]; txn [[:r 1 []]]"
  private static let future = "txn [[:r 1 [1]]]; txn [[:append 1 1]]"
  private static let reordered = "txn [[:append 1 1]]; txn [[:append 1 2]]; txn [[:r 1 [2 1]]]"
  private static let skew = "txn [[:r 1 []] [:append 2 1]]; txn [[:r 2 []] [:append 1 1]]"
  private static let lostUpdate = "txn [[:r 1 []] [:append 1 1]]; txn [[:r 1 []] [:append 1 2]]"

  @Test(arguments: [
    (stale, "PL-SI", "Ok"), (stale, ":strong-serializable", "Illegal"),
    (stale, "strong-session-snapshot-isolation", "Illegal"),
    (stale, "strong-read-committed", "Ok"), (future, "strong-read-committed", "Illegal"),
    (future, "strong-read-uncommitted", "Ok"), (reordered, "strong-session-PL-1", "Illegal"),
    (skew, "repeatable-read", "Illegal"), (skew, "consistent-view", "Ok"),
    (lostUpdate, "cursor-stability", "Illegal"), (lostUpdate, "prefix", "Undecided"),
  ])
  func `Elle's names select an isolation level`(operations: String, name: String, expected: String) throws {
    let level = try #require(NamedIsolation(name: name))
    #expect(summary(level.check(try read(operations))).hasPrefix(expected))
  }
}
