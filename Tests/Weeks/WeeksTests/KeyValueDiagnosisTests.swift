import Checkers
import LabKit
import Testing
import Weeks

@Suite("Explaining a wrong reply of the key-value service")
struct KeyValueDiagnosisTests {
  /// Explains sequential writes, followed by a read at n2 that returns `value`.
  private func explain(
    _ writes: [KeyValueInput], read value: String?, log: [(term: Int, operation: Int?)], leaderTerm: Int?,
    commitIndex: Int, restoredIndex: Int = 0
  ) throws -> Violation {
    let operations = (writes + [.get("k")]).enumerated().map { id, input in
      var operation = KeyValueDiagnosis.ClientOperation(id: id, client: 1, call: 10 * id, input: input)
      operation.return = 10 * id + 5
      operation.outcome = .ok(id < writes.count ? .done : .value(value))
      return operation
    }
    let verdict = Linearizability(KeyValueModel()).check(try KeyValueHistory(operations))
    let found: Violation? = if case .violated(let violation) = verdict { violation } else { nil }
    let responder = KeyValueResponder(
      operation: writes.count, node: 2, leaderTerm: leaderTerm, commitIndex: commitIndex,
      restoredIndex: restoredIndex)
    return KeyValueDiagnosis(operations: operations, log: log, responders: [responder]).explain(
      try #require(found))
  }

  @Test(
    "a stale read by an old leader and by a new one break different requirements",
    arguments: [(1, "reads-confirm-leadership"), (3, "reads-wait-for-the-first-commit")])
  func staleRead(term: Int, requirement: String) throws {
    let found = try explain(
      [.put("k", "a"), .put("k", "b")], read: "a", log: [(1, 0), (2, 1)], leaderTerm: term, commitIndex: 1)
    #expect(found.requirement.id == requirement)
    #expect(found.property == "Linearizability")
    #expect(found.nodes == [2])
    #expect(found.subjects.contains(Subject(.entry, 2)))
  }

  @Test("names an acknowledged write that was never committed")
  func lostWrite() throws {
    let found = try explain([.put("k", "a")], read: nil, log: [(2, nil)], leaderTerm: 2, commitIndex: 1)
    #expect(found.requirement.id == "acknowledged-writes-are-committed")
  }

  @Test("names both entries of a write that was executed twice")
  func duplicate() throws {
    let found = try explain(
      [.append("k", "a")], read: "aa", log: [(1, 0), (1, 0), (1, 1)], leaderTerm: 1, commitIndex: 3)
    #expect(found.evidence.contains("is at both index 1 and 2."))
  }

  @Test("names the delete and the snapshot when a deleted value is read")
  func mergedSnapshot() throws {
    let found = try explain(
      [.put("k", "a"), .delete("k")], read: "a", log: [(1, 0), (1, 1), (2, nil)], leaderTerm: 2,
      commitIndex: 3, restoredIndex: 2)
    #expect(found.evidence.contains("The last change is delete(\"k\") of session 1, at index 2."))
    #expect(found.evidence.contains("n2 had restored a snapshot up to index 2"))
    #expect(!found.evidence.contains("duplicates"))
  }
}
