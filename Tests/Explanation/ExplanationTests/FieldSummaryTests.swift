import Diagnosis
import Testing

struct FieldSummaryTests {
  private func summary(_ changes: [(path: String, before: String?, after: String?)]) -> String {
    FieldSummary.text(
      of: changes.map { RunPicture.FieldChange(path: $0.path, before: $0.before, after: $0.after) },
      columns: 100)
  }

  @Test func `A set's members share one pair of braces`() {
    #expect(summary([("votes{'n1'}", nil, ""), ("votes{'n3'}", nil, "")]) == "+ votes {'n1', 'n3'}")
    #expect(summary([("votes{n1}", nil, "")]) == "+ votes{n1}")
  }

  @Test func `A long fraction keeps its start, and a hash its end`() {
    #expect(FieldSummary.abbreviated("103.99999999999998 12345678901234") == "103.999… …1234")
  }

  @Test func `A Python record shows only the fields that changed`() {
    let change = ("log[0]", "Entry(term=1, ids={1, 2})", "Entry(term=2, ids={1, 2})")
    #expect(summary([change]) == "log[0]: term=1 → 2")
    #expect(summary([("state", "Open(since=3)", "Closed()")]) == "state: Open(…) → Closed()")
  }

  @Test func `An optional record that was set reads as one change, with Python's None too`() {
    #expect(summary([("lock", "None", nil), ("lock.owner", nil, "'n2'")]) == "lock: None → {owner: 'n2'}")
  }
}
