import LabKit

extension RunPicture {
  /// A line of a node's stored properties or disk, before and after a handler, for the page and its JSON.
  public struct FieldChange: Codable, Sendable, Hashable {
    /// Such as `balances[a4]`, or `votes{n2}` for a member of a set.
    public var path: String
    /// Nil if the line is new.
    public var before: String?
    /// Nil if the line is gone.
    public var after: String?
    /// The student's line that last wrote it in this handler, where that is known.
    public var source: String?

    private static let maxColumns: Int = 300

    /// The lines that differ between two values. An element of a list has one line, and any other part has one for itself.
    static func lines(
      from old: InspectedValue?, to new: InspectedValue?, at path: FieldPath = FieldPath(),
      source: (FieldPath) -> String? = { _ in nil }
    )
      -> [FieldChange]
    {
      func children(of value: InspectedValue?) -> [String: InspectedValue] {
        Dictionary((value?.children ?? []).map { ($0.key, $0.value) }) { $1 }
      }
      guard let parent = new ?? old else { return [] }
      if let old, old.shape != parent.shape {
        return Self.lines(from: old, to: nil, at: path, source: source)
          + Self.lines(from: nil, to: new, at: path, source: source)
      }
      let isExpanded = parent.shape == .record || parent.shape == .dictionary
      func text(_ value: InspectedValue) -> String {
        if parent.shape == .set { return "" }
        if value.children.isEmpty { return value.text + value.closing }
        return isExpanded ? value.text + "…" + value.closing : value.text(columns: maxColumns)
      }
      let before = children(of: old)
      let after = children(of: new)
      let keys = ((new?.children ?? []) + (old?.children ?? []).filter { after[$0.key] == nil }).map(\.key)
      return keys.filter { before[$0] != after[$0] }.flatMap { key in
        let path = path.appending(key, in: parent)
        let own = FieldChange(
          path: path.text, before: before[key].map(text), after: after[key].map(text), source: source(path))
        return (own.before == own.after ? [] : [own])
          + (isExpanded ? Self.lines(from: before[key], to: after[key], at: path, source: source) : [])
      }
    }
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
  package struct Contents: Sendable {
    package var fields: InspectedValue = .empty
    package var disk: InspectedValue = .empty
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
      contents = start.contents ?? contents
      contents.log = start.log ?? contents.log
    }
    for event in events.prefix(last + 1) where event.node == node {
      contents.fields.apply(event.allFieldChanges ?? [])
      contents.disk.apply(event.diskChanges)
      if let edit = event.logEdit { contents.log.apply(edit) }
    }
    return contents
  }
}

extension RunPicture.Event {
  /// What the handler changed in the node's stored properties; nothing for the first start, which sets them all.
  package var fieldChanges: [ValueChange] { boot == 1 ? [] : allFieldChanges ?? [] }

  /// What the handler changed on the disk.
  package var diskChanges: [ValueChange] { allDiskChanges ?? [] }
}
