/// Turns a value into a tree, again after each handler. It reflects only the parts that have changed.
struct ValueReflector {
  /// At least so many of an array's last elements are listed, and none of a larger set or dictionary.
  private static let maxElements: Int = 500
  /// A long array's first elements are dropped in blocks, because each drop sends the whole array again.
  private static let omittedBlock: Int = 100
  private static let describer = ValueText(maxElements: 8, maxStringLength: 80)

  private typealias Part = (key: String, value: Any)

  private var value: Any?
  private var tree: InspectedValue = .empty
  private var children: [String: ValueReflector] = [:]

  /// The tree of the value as it is now. A node's own tree has depth 0.
  mutating func tree(of new: Any, depth: Int = 1) -> InspectedValue {
    if let old = value as? any Equatable, Self.isEqual(old, new) { return tree }
    value = new
    let outline = Self.outline(of: new, depth: depth)
    tree = outline.root
    var previous = children
    children = [:]
    for (index, part) in outline.parts.enumerated() {
      // Different keys may have the same description.
      let key = children[part.key] == nil ? part.key : "\(part.key) #\(index)"
      var child = previous.removeValue(forKey: key) ?? ValueReflector()
      tree.children.append(InspectedValue.Child(key, child.tree(of: part.value, depth: depth + 1)))
      children[key] = child
    }
    return tree
  }

  /// A class instance that equals itself may still have changed.
  private static func isEqual<Value: Equatable>(_ old: Value, _ new: Any) -> Bool {
    !(Value.self is AnyClass) && old == new as? Value
  }

  private static func outline(of value: Any, depth: Int) -> (root: InspectedValue, parts: [Part]) {
    let mirror = Mirror(reflecting: value)
    let wrapped =
      mirror.displayStyle == .optional ? mirror.children.first?.value : ValueText.content(of: value)
    if let wrapped { return outline(of: wrapped, depth: depth) }
    if depth == 0 { return (.empty, fields(of: mirror)) }
    guard depth < InspectedValue.maxDepth, !ValueText.isBytes(value), let group = group(value, mirror) else {
      return (InspectedValue(value is Duration ? .duration : .atom, describer.text(of: value)), [])
    }
    return group
  }

  /// Nil for a value that is shown as an atom.
  private static func group(_ value: Any, _ mirror: Mirror) -> (root: InspectedValue, parts: [Part])? {
    let foreign = value as? ForeignValue
    let brackets = foreign?.brackets ?? (open: "[", close: "]")
    let count = mirror.children.count
    func root(_ shape: InspectedValue.Shape, separator: String = "") -> InspectedValue {
      InspectedValue(shape, brackets.open, separator: separator, closing: brackets.close)
    }
    switch mirror.displayStyle {
    case .collection:
      var list = root(.list)
      list.omittedCount = max(0, count - maxElements) / omittedBlock * omittedBlock
      let listed = zip(list.omittedCount..., mirror.children.dropFirst(list.omittedCount))
      return (list, listed.map { (String($0), $1.value) })
    case .set where count <= maxElements:
      return (root(.set), mirror.children.map { describer.text(of: $0.value) }.sorted().map { ($0, $0) })
    case .dictionary where count <= maxElements:
      let pairs = mirror.children.map { Array(Mirror(reflecting: $0.value).children) }.filter {
        $0.count == 2
      }
      let parts: [Part] = pairs.map { (describer.text(of: $0[0].value), $0[1].value) }
      // Only Swift's dictionaries have no order of their own.
      return (root(.dictionary, separator: ": "), foreign == nil ? parts.sorted { $0.key < $1.key } : parts)
    case _ where foreign?.hasFields == true:
      return (root(.record, separator: "="), fields(of: mirror))
    case .enum where !(value is any CustomStringConvertible):
      guard let payload = mirror.children.first else { return nil }
      let inner = Mirror(reflecting: payload.value)
      let parts = ValueText.hasFields(payload.value, inner) ? fields(of: inner) : [("0", payload.value)]
      return (InspectedValue(.record, (payload.label ?? "") + "(", separator: " ", closing: ")"), parts)
    default:
      guard ValueText.hasFields(value, mirror) else { return nil }
      return (InspectedValue(.record, "(", separator: " ", closing: ")"), fields(of: mirror))
    }
  }

  /// Unlabelled fields are named by their positions.
  private static func fields(of mirror: Mirror) -> [Part] {
    mirror.children.map { (String(($0.label ?? "").drop { $0 == "." }), $0.value) }
  }
}
