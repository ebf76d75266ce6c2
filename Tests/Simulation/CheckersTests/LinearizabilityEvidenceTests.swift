import Checkers
import Testing

@Suite("What a linearizability violation points at")
struct LinearizabilityEvidenceTests {
  /// Checks operations that run one after the other. The client of each is its index.
  private func violation(_ steps: [(KeyValueInput, KeyValueOutput)]) throws -> Violation {
    let operations = steps.enumerated().map { index, step in
      Operation(
        id: index, client: index, call: 10 * index, return: 10 * index + 5, input: step.0,
        outcome: .ok(step.1))
    }
    let verdict = try Linearizability(KeyValueModel()).check(History(operations))
    let found: Violation? = if case .violated(let violation) = verdict { violation } else { nil }
    return try #require(found)
  }

  private func witnesses(_ violation: Violation) -> [Int] {
    violation.witnesses.compactMap { if case .operation(let client, _, _) = $0 { client } else { nil } }
  }

  @Test func `A stale read names its key, both values and both writes`() throws {
    let found = try violation([
      (.put("k", "a"), .done), (.put("k", "b"), .done), (.get("k"), .value("b")), (.get("k"), .value("a")),
    ])
    #expect(found.property == "Linearizability" && found.section == "Herlihy and Wing 1990, section 2")
    #expect(found.subjects == [Subject(.key, "k"), Subject(.value, "a"), Subject(.value, "b")])
    #expect(witnesses(found) == [0, 1, 2, 3])
  }

  @Test func `A deleted value that returns points at the delete`() throws {
    let found = try violation([
      (.put("k", "a"), .done), (.delete("k"), .done), (.append("k", "b"), .done), (.get("k"), .value("ab")),
    ])
    #expect(witnesses(found) == [1, 2, 3])
    #expect(found.expected?.values.first == "delete")
  }

  @Test(arguments: ["acd", "abbcd"])
  func `A lost or repeated append is singled out`(read: String) throws {
    let appends: [(KeyValueInput, KeyValueOutput)] = ["a", "b", "c", "d"].map { (.append("k", $0), .done) }
    let found = try violation(appends + [(.get("k"), .value(read))])
    #expect(found.subjects.map(\.name) == ["k", read, "b"])
    #expect(witnesses(found) == [1, 3, 4])
  }
}
