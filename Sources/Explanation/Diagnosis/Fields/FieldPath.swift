/// The steps of a path into a node's state: `locks[a4].owner` has `locks`, `[a4]` and `.owner`.
package struct FieldPath {
  let steps: [Substring]

  package init(_ path: String) {
    var steps: [Substring] = []
    let bytes = path.utf8
    var (start, depth) = (bytes.startIndex, 0)
    for index in bytes.indices {
      let byte = Unicode.Scalar(bytes[index])
      let opens = byte == "[" || byte == "{"
      if depth == 0, opens || byte == ".", index > start {
        steps.append(Substring(bytes[start..<index]))
        start = index
      }
      depth += opens ? 1 : byte == "]" || byte == "}" ? -1 : 0
    }
    self.steps = steps + [Substring(bytes[start...])]
  }

  static func isSubscript(_ step: Substring) -> Bool {
    step.utf8.first == UInt8(ascii: "[") || step.utf8.first == UInt8(ascii: "{")
  }

  /// Equal for the same property of all elements of a collection: `locks[].owner`.
  package var shape: String { steps.map { Self.isSubscript($0) ? "[]" : $0 }.joined() }

  /// The outermost collection, `locks`, or the whole path if it has none.
  package var container: String { steps.prefix { !Self.isSubscript($0) }.joined() }

  /// The element of that collection, `locks[a4]`, or the whole path.
  var element: String {
    steps.prefix((steps.firstIndex(where: Self.isSubscript) ?? steps.count) + 1).joined()
  }
}
