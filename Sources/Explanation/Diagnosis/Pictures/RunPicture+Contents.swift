extension RunPicture {
  /// A line of a node's stored properties or disk, before and after a handler.
  public struct FieldChange: Codable, Sendable, Hashable {
    /// Such as `balances[a4]`, or `votes{n2}` for a member of a set.
    public var path: String
    /// Nil if the line is new.
    public var before: String?
    /// Nil if the line is gone.
    public var after: String?

    package init(path: String, before: String? = nil, after: String? = nil) {
      (self.path, self.before, self.after) = (path, before, after)
    }

    /// The change in one line: "balances[a4]: 46 → 41".
    package var text: String {
      switch (before, after) {
      case (let before?, let after?): "\(path): \(Self.difference(before, after))"
      case (nil, let after?): after.isEmpty ? "+ \(path)" : "+ \(path): \(after)"
      case (_, nil): "− \(path)"
      }
    }

    /// The values without the path.
    var valueText: String {
      guard let before, let after else { return after ?? before ?? "" }
      return Self.difference(before, after)
    }

    /// Of two values with the same fields, only the fields that differ.
    private static func difference(_ before: String, _ after: String) -> String {
      // Python writes "Entry(term=1, command=None)".
      let name =
        before.first?.isUppercase == true && before.contains("=") && before.hasSuffix(")")
        ? before.prefix { $0 != "(" } : ""
      let (old, new) = (parts(of: before.dropFirst(name.count)), parts(of: after.dropFirst(name.count)))
      guard before.hasPrefix(name + "("), after.hasPrefix(name + "("), old.count == new.count else {
        // The old object's fields would push the new one off the line.
        return name.isEmpty || after.hasPrefix(name + "(") ? "\(before) → \(after)" : "\(name)(…) → \(after)"
      }
      let separator: Character = name.isEmpty ? " " : "="
      return zip(old, new).filter { $0 != $1 }.map { old, new in
        let label = old.prefix { $0 != separator } + [separator]
        return "\(old) → \(new.trimmingPrefix(label))"
      }.joined(separator: ", ")
    }

    /// The fields of "(a 1, b (c 2, d 3))", split only at its own commas.
    package static func parts(of value: Substring) -> [Substring] {
      var depth = 0
      return value.dropFirst().dropLast().split { character in
        depth += "([{".contains(character) ? 1 : ")]}".contains(character) ? -1 : 0
        return character == "," && depth == 0
      }.map { $0.trimmingPrefix(" ") }
    }

    /// Whether it only says that a collection became empty or stopped being empty, which its elements' lines show too.
    var isRedundant: Bool { (before == nil || after == nil) && (before ?? after)?.plainValue == "[]" }
  }

  /// A log keeps its entries below `first`, and then holds entries of these terms.
  public struct LogEdit: Codable, Sendable, Hashable {
    /// The index of the first entry that is replaced.
    public var first: Int
    /// One term per entry.
    public var terms: [Int]

    /// Applies a later edit to a whole log. After a gap, which only a snapshot explains, the log starts over.
    package mutating func apply(_ edit: LogEdit) {
      guard edit.first >= first, (0...terms.count).contains(edit.first &- first) else {
        self = edit
        return
      }
      terms.replaceSubrange((edit.first - first)..., with: edit.terms)
    }
  }

  /// What is inside a node at one moment.
  package struct Contents {
    package var fields: [String: String] = [:]
    package var disk: [String: String] = [:]
    package var log: LogEdit = LogEdit(first: 1, terms: [])
  }

  /// A handler's effects, with those that were applied after a pause.
  package func effects(ofHandler event: Event) -> [Effect] {
    event.effects + events[event.id...].lazy.filter { $0.continues == event.id }.flatMap(\.effects)
  }

  /// What is inside a node after an event.
  package func contents(of node: Int, after last: Int) -> Contents {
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
  package var fieldChanges: [RunPicture.FieldChange] {
    boot == 1 ? [] : (fields ?? []).filter { !$0.isRedundant }
  }

  /// What the handler changed on the disk.
  package var diskChanges: [RunPicture.FieldChange] { (disk ?? []).filter { !$0.isRedundant } }
}
