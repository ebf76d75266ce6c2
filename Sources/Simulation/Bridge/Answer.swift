import LabKit

/// A node's answer to a handler's event, checked against its contract.
package struct Answer {
  private static let keys: [String] = ["effects", "status", "log"]
  private static let notation: String = #"{"effects": […], "status": …, "log": […]}"#

  package private(set) var effects: [Effect] = []
  /// Nil if it has not changed.
  package private(set) var status: SIMD8<Int64>?
  /// The log's last entries.
  package private(set) var log: [EntryMark] = []

  /// Reads a line that reports no failure.
  package init(_ line: JSON, contract: Contract) throws(Mismatch) {
    try line.requireObject(keys: Self.keys, Self.notation)
    if let listed = line["effects"] {
      do {
        try listed.forEachElement("array") { (effect) throws(Mismatch) in
          effects.append(try Effect(effect, contract: contract))
        }
      } catch { throw error.under("effects") }
    }
    if let reported = line["status"], let form = contract.status {
      do { status = try Self.numbers(of: reported, form) } catch { throw error.under("status") }
    }
    if contract.hasLog { log = try Self.log(in: line) }
  }

  /// The marks under the key "log"; none if it is absent.
  static func log(in line: JSON) throws(Mismatch) -> [EntryMark] {
    let notation = #"{"term": …, "digest": …}"#
    var marks: [EntryMark] = []
    do {
      try line["log"]?.forEachElement("array") { (entry) throws(Mismatch) in
        guard entry.kind == .object else { throw Mismatch(entry, isNot: notation) }
        marks.append(
          EntryMark(
            term: try entry.read("term", as: Form.integer.notation, \.integer),
            digest: try entry.read("digest", as: Form.unsigned.notation, \.unsigned)))
      }
    } catch { throw error.under("log") }
    return marks
  }

  /// A status as the engine has it: a node is its number or 0, and a list of nodes has a bit for each.
  private static func numbers(of status: JSON, _ form: Form) throws(Mismatch) -> SIMD8<Int64> {
    var checked = WireWriter()
    try form.write(status, to: &checked)
    var numbers = SIMD8<Int64>.zero
    guard case .record(let fields) = form else { return numbers }
    for (index, field) in zip(numbers.indices, fields) {
      guard let value = status[field.name] else { continue }
      switch field.form {
      case .enumeration(let names, let values):
        numbers[index] = Int64(names.firstIndex(where: value.equals).map { values[$0] } ?? 0)
      case .list: numbers[index] = value.parts.compactMap(\.node).reduce(0) { $0 | 1 << ($1 - 1) }
      default: numbers[index] = Int64(value.integer ?? value.node ?? 0)
      }
    }
    return numbers
  }
}

/// A call of one of the student's functions, as the node reports it.
package struct SourceCall {
  private static let maxCount: Int = 24

  let function: String
  /// A path in the language's source folder.
  let file: String
  let line: Int

  /// The calls under an object's key "stack", innermost first. They are only shown, so an incomplete one is left out.
  static func stack(in object: JSON) -> [SourceCall] {
    object["stack"]?.parts.prefix(maxCount).compactMap { call in
      guard let file = call["file"]?.string, let line = call["line"]?.integer else { return nil }
      return SourceCall(function: call["function"]?.string ?? "", file: file, line: line)
    } ?? []
  }
}
