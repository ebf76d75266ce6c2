/// Describes any value in one line, by reflection: "term 1, body vote(lastIndex 3)".
///
/// The text does not depend on hash order, and never has `Optional(…)` or a list of bytes in it.
struct ValueText {
  /// How many elements of a collection are listed. With 0, only their number is.
  var maxElements: Int
  /// Longer strings are truncated.
  var maxStringLength: Int

  private static let maxDepth: Int = 6
  /// Larger sets and dictionaries are only counted, because listing them needs sorting.
  private static let maxSorted: Int = 64

  /// The value as text.
  func text(of value: Any, depth: Int = 0) -> String {
    if let text = value as? String { return text.isEmpty ? "\"\"" : truncated(text) }
    let mirror = Mirror(reflecting: value)
    switch mirror.displayStyle {
    case .optional: return mirror.children.first.map { text(of: $0.value, depth: depth) } ?? "none"
    case .collection, .set, .dictionary: return text(ofCollection: value, mirror, depth: depth)
    default: break
    }
    if let content = Self.content(of: value) { return text(of: content, depth: depth + 1) }
    if let parts = (value as? Duration)?.components {
      return "\(Int128(parts.seconds) * 1_000 + Int128(parts.attoseconds / 1_000_000_000_000_000)) ms"
    }
    if let described = value as? any CustomStringConvertible { return truncated(described.description) }
    guard let first = mirror.children.first else { return truncated("\(value)") }
    guard depth < Self.maxDepth else { return "…" }
    if let record = value as? ForeignValue { return text(ofRecord: record, depth: depth) }
    if mirror.displayStyle == .enum {
      return "\(first.label ?? "")(\(parts(ofPayload: first.value, depth: depth).joined(separator: ", ")))"
    }
    if mirror.children.count == 1 { return text(of: first.value, depth: depth + 1) }
    return "(\(parts(of: mirror, depth: depth).joined(separator: ", ")))"
  }

  /// What a message carries besides its kind: one "name value" per field.
  func parts(ofMessage message: Any) -> [String] {
    if let foreign = message as? ForeignData { return parts(ofForeignMessage: foreign.described) }
    if let foreign = message as? ForeignExerciseMessage { return parts(ofForeignMessage: foreign.described) }
    let mirror = Mirror(reflecting: message)
    guard mirror.displayStyle == .enum else { return parts(of: mirror, depth: 0, except: "kind") }
    return mirror.children.first.map { parts(ofPayload: $0.value, depth: 0) } ?? []
  }

  /// An enum case's associated values are one child: a tuple, or the only value.
  private func parts(ofPayload payload: Any, depth: Int) -> [String] {
    let mirror = Mirror(reflecting: payload)
    return Self.hasFields(payload, mirror)
      ? parts(of: mirror, depth: depth) : [text(of: payload, depth: depth + 1)]
  }

  private func parts(of mirror: Mirror, depth: Int, except omitted: String = "") -> [String] {
    if mirror.children.count == 1, let only = mirror.children.first?.value, depth < Self.maxDepth {
      let inner = Mirror(reflecting: only)
      if Self.hasFields(only, inner) { return parts(of: inner, depth: depth + 1) }
    }
    return mirror.children.filter { $0.label != omitted }.map { child in
      let value = text(of: child.value, depth: depth + 1)
      // Unlabelled values are called ".0", ".1" and so on.
      guard let label = child.label, !label.hasPrefix(".") else { return value }
      return "\(label) \(value)"
    }
  }

  /// Whether the value is a struct or a tuple without a description of its own.
  static func hasFields(_ value: Any, _ mirror: Mirror) -> Bool {
    (mirror.displayStyle == .struct || mirror.displayStyle == .tuple) && !mirror.children.isEmpty
      && !(value is any CustomStringConvertible) && content(of: value) == nil
  }

  /// What the value encodes, if it is an `EncodedContent` that knows.
  static func content(of value: Any) -> Any? { (value as? any EncodedContent)?.decodedContent }

  private func text(ofCollection value: Any, _ mirror: Mirror, depth: Int) -> String {
    let count = mirror.children.count
    if Self.isBytes(value) { return "\(count) B" }
    let isOrdered = mirror.displayStyle == .collection
    let (open, close) = (value as? ForeignValue)?.brackets ?? ("[", "]")
    guard count > 0 else { return open + close }
    guard maxElements > 0, depth < Self.maxDepth, isOrdered || count <= Self.maxSorted else {
      return "×\(count)"
    }
    // Nested collections list fewer elements, so that the text cannot grow exponentially.
    let inner = ValueText(maxElements: maxElements / 2, maxStringLength: maxStringLength)
    let texts = mirror.children.prefix(isOrdered ? maxElements : count).map { child in
      guard mirror.displayStyle == .dictionary else { return inner.text(of: child.value, depth: depth + 1) }
      return Mirror(reflecting: child.value).children.map { inner.text(of: $0.value, depth: depth + 1) }
        .joined(separator: ": ")
    }
    let listed = (isOrdered || value is ForeignValue ? texts : texts.sorted()).prefix(maxElements)
    return open + listed.joined(separator: ", ") + (count > listed.count ? ", … ×\(count)" : "") + close
  }

  /// Compares types, because any empty array can be cast to `[UInt8]`.
  static func isBytes(_ value: Any) -> Bool {
    type(of: value) == [UInt8].self || type(of: value) == ArraySlice<UInt8>.self
  }

  private func truncated(_ text: String) -> String {
    let start = text.prefix(maxStringLength)
    return start.endIndex == text.endIndex ? text : start + "…"
  }
}
