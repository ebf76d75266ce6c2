/// A value as lines of path and text, such as `log.entries[2]` and `(term 1, command #3)`, that reports what changes.
struct StateOutline {
  /// A line that is new or changed, or that is gone if it has no text.
  struct Update {
    let path: String
    let text: String?
  }

  /// The last elements of a longer array are listed, and none of a larger set or dictionary.
  private static let maxElements: Int = 500
  private static let maxDepth: Int = 8
  private static let maxLineLength: Int = 300
  private static let describer: ValueText = ValueText(maxElements: 8, maxStringLength: 80)

  private var value: Any?
  private var text: String?
  /// By what each adds to the path: `.term`, `[2]`, or `{n1}` for a member of a set.
  private var children: [String: StateOutline] = [:]

  /// Takes the new value, and appends the lines that differ from those of the previous one.
  mutating func update(to new: Any, at path: String, depth: Int = 0, into updates: inout [Update]) {
    if let old = value as? any Equatable, Self.isEqual(old, new) { return }
    value = new
    let (line, parts) = Self.outline(of: new, isElement: path.hasSuffix("]"), depth: depth)
    let shown = path.hasSuffix("}") ? "" : line.map { String($0.prefix(Self.maxLineLength)) }
    if shown != text { updates.append(Update(path: path, text: shown)) }
    text = shown
    var previous = children
    children = [:]
    for (step, part) in path.hasSuffix("}") ? [] : parts where children[step] == nil {
      var child = previous.removeValue(forKey: step) ?? StateOutline()
      child.update(to: part, at: Self.join(path, step), depth: depth + 1, into: &updates)
      children[step] = child
    }
    for (step, child) in previous.sorted(by: { $0.key < $1.key }) {
      child.remove(at: Self.join(path, step), into: &updates)
    }
  }

  private func remove(at path: String, into updates: inout [Update]) {
    if text != nil { updates.append(Update(path: path, text: nil)) }
    for (step, child) in children.sorted(by: { $0.key < $1.key }) {
      child.remove(at: Self.join(path, step), into: &updates)
    }
  }

  private static func join(_ path: String, _ step: String) -> String {
    path.isEmpty && step.hasPrefix(".") ? String(step.dropFirst()) : path + step
  }

  /// A class instance that equals itself may still have changed.
  private static func isEqual<Value: Equatable>(_ old: Value, _ new: Any) -> Bool {
    !(Value.self is AnyClass) && old == new as? Value
  }

  /// Either one line, or the parts that have lines of their own.
  private static func outline(of value: Any, isElement: Bool, depth: Int) -> (
    line: String?, parts: [(String, Any)]
  ) {
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .optional, let wrapped = mirror.children.first?.value {
      return outline(of: wrapped, isElement: isElement, depth: depth)
    }
    if depth < maxDepth, let content = ValueText.content(of: value) {
      return outline(of: content, isElement: isElement, depth: depth + 1)
    }
    guard depth < maxDepth, !mirror.children.isEmpty, !ValueText.isBytes(value) else {
      return (describer.text(of: value), [])
    }
    let count = mirror.children.count
    switch mirror.displayStyle {
    case .collection:
      let first = max(0, count - maxElements)
      return (nil, zip(first..., mirror.children.dropFirst(first)).map { ("[\($0)]", $1.value) })
    case .set where count <= maxElements:
      return (nil, mirror.children.map { ("{\(describer.text(of: $0.value))}", true) }.sorted { $0.0 < $1.0 })
    case .dictionary where count <= maxElements:
      let entries = mirror.children.map { Array(Mirror(reflecting: $0.value).children) }.filter {
        $0.count == 2
      }
      return (
        nil, entries.map { ("[\(describer.text(of: $0[0].value))]", $0[1].value) }.sorted { $0.0 < $1.0 }
      )
    default:
      // A flat struct inside a collection, such as a log entry, reads best as one line.
      let isExpanded =
        depth == 0
        || ValueText.hasFields(value, mirror)
          && (!isElement || mirror.children.contains { isCollection($0.value) })
      guard isExpanded else { return (describer.text(of: value), []) }
      return (nil, mirror.children.map { ("." + ($0.label ?? "").drop { $0 == "." }, $0.value) })
    }
  }

  private static func isCollection(_ value: Any) -> Bool {
    [.collection, .set, .dictionary].contains(Mirror(reflecting: value).displayStyle)
      && !ValueText.isBytes(value)
  }
}
