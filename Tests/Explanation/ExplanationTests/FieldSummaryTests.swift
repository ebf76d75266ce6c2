import Diagnosis
import LabKit
import Testing

struct FieldSummaryTests {
  private func atom(_ text: String) -> InspectedValue { InspectedValue(.atom, text) }

  private func record(_ name: String = "", _ fields: KeyValuePairs<String, InspectedValue>) -> InspectedValue
  {
    InspectedValue(.record, name + "(", separator: "=", closing: ")", children: fields.map { .init($0, $1) })
  }

  private func list(_ elements: [InspectedValue]) -> InspectedValue {
    InspectedValue(.list, "[", closing: "]", children: elements.enumerated().map { .init(String($0), $1) })
  }

  private func summary(_ old: InspectedValue, _ new: InspectedValue) -> String {
    FieldSummary.text(of: record("", ["x": old]).changes(to: record("", ["x": new])), columns: 100)
  }

  private func random(_ stream: inout RandomStream, depth: Int = 0) -> InspectedValue {
    let shape: InspectedValue.Shape =
      depth == 3 ? .atom : stream.element(of: [.atom, .list, .set, .dictionary, .record])
    guard shape != .atom else { return atom(stream.element(of: ["1", "None", "'a, b]'", "×3"])) }
    let keys =
      shape == .list
      ? Array(0..<stream.next(in: 0...4))
      : (0..<10).filter { _ in stream.chance(partsPerMillion: shape == .set ? 750_000 : 300_000) }
    let children = keys.map {
      InspectedValue.Child("\($0)", shape == .set ? atom("\($0)") : random(&stream, depth: depth + 1))
    }
    return InspectedValue(
      shape, "[", separator: shape == .dictionary ? ": " : "", closing: "]", children: children)
  }

  private func sorted(_ value: InspectedValue) -> InspectedValue {
    var value = value
    value.children = value.children.map { .init($0.key, sorted($0.value)) }
    if value.shape != .list { value.children.sort { $0.key < $1.key } }
    return value
  }

  @Test func `Applying the shown differences to the old value gives the new one`() throws {
    var stream = RandomStream(seed: 95)
    for _ in 0..<2_000 {
      let old = record("", ["a": random(&stream), "b": random(&stream)])
      let new = record("", ["a": random(&stream), "b": random(&stream)])
      let changes = old.changes(to: new)
      var applied = old
      applied.apply(changes)
      try #require(sorted(applied) == new)
      for change in changes {
        try #require(
          change.before == change.path.keys.reduce(Optional(old)) { $0?[$1] } && change.before != change.after
        )
        let text = FieldSummary.text(of: [change], columns: 60)
        try #require(
          text.hasPrefix("−") == (change.after == nil) && text.hasPrefix("+") == (change.before == nil))
      }
      try #require(InspectedValue(wireBytes: new.wireBytes) == new)
    }
  }

  @Test func `A value that is cut says so, and keeps the preferred part`() throws {
    var stream = RandomStream(seed: 96)
    for _ in 0..<500 {
      let value = record(
        "", ["rest": random(&stream), "inner": record("", ["other": random(&stream), "key": atom("k7")])])
      let text = value.text(columns: 50) { keys, _ in ["inner", "key"].starts(with: keys) }
      try #require(text.contains("key=k7") && text.count <= 52, "\(text)")
      try #require(text.contains("…") == (value.wholeText(within: 50) == nil), "\(text)")
    }
  }

  @Test func `A tree that is too deep is refused`() {
    let deep = (0..<40).reduce(atom("1")) { value, _ in list([value]) }
    #expect(throws: WireError.self) { try InspectedValue(wireBytes: deep.wireBytes) }
  }

  @Test func `A long fraction keeps its start, and an integer its digits`() {
    #expect(FieldSummary.abbreviated("103.99999999999998 12345678901234") == "103.999… 12345678901234")
  }

  @Test func `A record shows only what changed, unless its class did`() {
    let empty = record("Row", ["id": atom("1"), "outbox": list([])])
    let full = record("Row", ["id": atom("1"), "outbox": list([atom("e")])])
    #expect(summary(empty, full) == "+ x.outbox[0]: e")
    #expect(summary(full, empty) == "− x.outbox[0]: e")
    #expect(summary(atom("None"), empty) == "x: None → Row(id=1, outbox=[])")
    #expect(
      summary(record("Open", ["n": atom("1")]), record("Shut", ["n": atom("1")]))
        == "x: Open(n=1) → Shut(n=1)")
  }

  @Test func `A queue that loses its head does not seem to lose its tail`() {
    #expect(summary(list([atom("a"), atom("b")]), list([atom("b")])) == "x: [a, b] → [b]")
  }
}
