extension InspectedValue {
  /// Replaces, adds or removes one part of a value.
  public struct Edit: WireValue, Codable {
    /// The keys that lead to the part; none for the whole value.
    public let keys: [String]
    /// Nil removes the part.
    public let value: InspectedValue?

    /// Creates an edit.
    public init(_ keys: [String], _ value: InspectedValue?) {
      self.keys = keys
      self.value = value
    }

    /// Writes the wire format.
    public func write(to writer: inout WireWriter) {
      writer.unsigned(UInt64(keys.count))
      for key in keys { writer.text(key) }
      writer.byte(value == nil ? 0 : 1)
      value?.write(to: &writer)
    }

    /// Reads the wire format.
    public init(from reader: inout WireReader) throws(WireError) {
      var keys: [String] = []
      for _ in 0..<(try reader.count()) { keys.append(try reader.text()) }
      self.init(keys, try reader.byte() == 0 ? nil : InspectedValue(from: &reader, depth: keys.count))
    }
  }

  /// A set of at most so many members reads better whole than as added and removed members.
  private static let maxWholeSet: Int = 7

  /// The edits that turn this value into another.
  public func edits(to new: InspectedValue, at keys: [String] = []) -> [Edit] {
    guard self != new else { return [] }
    guard isEditable(into: new) else { return [Edit(keys, new)] }
    let common = zip(children, new.children).prefix { $0 == $1 }.count
    var old = Dictionary(children[common...].map { ($0.key, $0.value) }) { $1 }
    let edits = new.children[common...].flatMap { child in
      old.removeValue(forKey: child.key)?.edits(to: child.value, at: keys + [child.key])
        ?? [Edit(keys + [child.key], child.value)]
    }
    return edits + children[common...].filter { old[$0.key] != nil }.map { Edit(keys + [$0.key], nil) }
  }

  private func isEditable(into new: InspectedValue) -> Bool {
    guard (shape, text, closing, omittedCount) == (new.shape, new.text, new.closing, new.omittedCount) else {
      return false
    }
    if shape == .set { return max(children.count, new.children.count) > Self.maxWholeSet }
    // After a removal in front, every later element would look changed.
    let hasShrunk = shape == .list && new.children.count < children.count
    return !hasShrunk || children.starts(with: new.children)
  }

  /// Applies an edit. One whose keys lead nowhere changes nothing.
  public mutating func apply(_ edit: Edit) {
    guard let key = edit.keys.first else {
      self = edit.value ?? .empty
      return
    }
    if edit.keys.count == 1 {
      self[key] = edit.value
    } else {
      self[key]?.apply(Edit(Array(edit.keys.dropFirst()), edit.value))
    }
  }
}
