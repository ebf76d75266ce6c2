extension RunPicture {
  /// A line of a node's stored properties or disk, before and after a handler.
  public struct FieldChange: Codable, Sendable, Hashable {
    /// Such as `balances[a4]`, or `votes{n2}` for a member of a set.
    public var path: String
    /// Nil if the line is new.
    public var before: String?
    /// Nil if the line is gone.
    public var after: String?

    /// The change in one line: "balances[a4]: 46 → 41".
    var text: String {
      switch (before, after) {
      case (let before?, let after?): "\(path): \(Self.difference(before, after))"
      case (nil, let after?): after.isEmpty ? "+ \(path)" : "+ \(path): \(after)"
      case (_, nil): "− \(path)"
      }
    }

    /// Of two values with the same fields, only the fields that differ.
    private static func difference(_ before: String, _ after: String) -> String {
      let (old, new) = (
        before.dropFirst().dropLast().split(separator: ", "),
        after.dropFirst().dropLast().split(separator: ", ")
      )
      guard before.hasPrefix("("), after.hasPrefix("("), old.count == new.count else {
        return "\(before) → \(after)"
      }
      return zip(old, new).filter { $0 != $1 }.map { "\($0) → \($1)" }.joined(separator: ", ")
    }

    /// Whether it only says that a collection became empty or stopped being empty, which its elements' lines show too.
    var isRedundant: Bool { before == nil && after == "[]" || before == "[]" && after == nil }
  }

  /// A log keeps its entries below `first`, and then holds entries of these terms.
  public struct LogEdit: Codable, Sendable, Hashable {
    /// The index of the first entry that is replaced.
    public var first: Int
    /// One term per entry.
    public var terms: [Int]

    /// Applies a later edit to a whole log. After a gap, which only a snapshot explains, the log starts over.
    mutating func apply(_ edit: LogEdit) {
      guard edit.first >= first, (0...terms.count).contains(edit.first &- first) else {
        self = edit
        return
      }
      terms.replaceSubrange((edit.first - first)..., with: edit.terms)
    }
  }

  /// What is inside a node at one moment.
  struct Contents {
    var fields: [String: String] = [:]
    var disk: [String: String] = [:]
    var log: LogEdit = LogEdit(first: 1, terms: [])
  }

  /// What is inside a node after an event.
  func contents(of node: Int, after last: Int) -> Contents {
    var contents = Contents()
    if let start = nodesAtStart.first(where: { $0.node == node }) {
      contents = Contents(
        fields: start.fields ?? [:], disk: start.disk ?? [:], log: start.log ?? contents.log)
    }
    for event in events.prefix(last + 1) where event.node == node {
      for change in event.fields ?? [] { contents.fields[change.path] = change.after }
      for change in event.disk ?? [] { contents.disk[change.path] = change.after }
      if let edit = event.logEdit { contents.log.apply(edit) }
    }
    return contents
  }
}

extension RunPicture.Event {
  /// What the handler changed in the node's stored properties; nothing for the first start, which sets them all.
  var fieldChanges: [RunPicture.FieldChange] { boot == 1 ? [] : (fields ?? []).filter { !$0.isRedundant } }

  /// What the handler changed on the disk.
  var diskChanges: [RunPicture.FieldChange] { (disk ?? []).filter { !$0.isRedundant } }
}
