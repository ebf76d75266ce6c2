import LabKit

/// The items as a list in words: "n1, n2 and n4".
package func list(_ items: [Text]) -> Text {
  guard let last = items.last else { return "none" }
  return items.count == 1 ? last : "\(items.dropLast().joined(by: ", ")) and \(last)"
}

/// Names or other data as a list in words.
package func list(verbatim items: [String]) -> Text { list(items.map { Text(verbatim: $0) }) }

/// The items as alternatives in words: "n1, n2 or n4".
package func alternatives(_ items: [Text]) -> Text {
  guard let last = items.last, items.count > 1 else { return list(items) }
  return "\(items.dropLast().joined(by: ", ")) or \(last)"
}

/// A time in microseconds as milliseconds: "12.345 ms".
package func milliseconds(_ microseconds: Int) -> String {
  let (whole, rest) = microseconds.magnitude.quotientAndRemainder(dividingBy: 1_000)
  let digits = String(rest)
  let fraction = String(repeating: "0", count: 3 - digits.count) + digits
  return "\(microseconds < 0 ? "-" : "")\(whole).\(fraction) ms"
}

/// Nodes as they are shown: "n1, n2 and n4".
package func names(_ nodes: [NodeID]) -> Text { list(verbatim: nodes.map(\.description)) }

/// A stored string in quotation marks, or "nothing" if there is none.
func quoted(_ value: String?) -> Text { value.map { "\"\($0)\"" } ?? "nothing" }

/// A call as code, which is the same in every language: `put("x", "1")`.
func callText(_ function: String, _ arguments: Text...) -> Text {
  arguments.isEmpty ? Text(verbatim: function) : "\(function)(\(arguments.joined(by: ", ")))"
}
