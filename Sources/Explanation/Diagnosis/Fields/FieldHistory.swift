import LabKit

/// The changes of a field or a disk key in a run. They come from the inspected states, so they are complete.
package struct FieldHistory {
  /// What one event did.
  package struct Entry {
    /// The event's id.
    package let event: Int
    /// Its changes in memory.
    package let fields: [ValueChange]
    /// Its changes on the disk.
    package let disk: [ValueChange]
  }

  /// The events that changed it, and the restarts of the nodes that have it.
  package let entries: [Entry]
  /// By node, what it is at the end in memory, and on the disk. Nodes that never had it are left out.
  package let ends: [(node: Int, fields: [ValueChange], disk: [ValueChange])]

  /// A name is looked for inside other values only if no field has it. So a disk key does not hide the elements of that name.
  package init(of query: FieldQuery, in run: RunPicture) {
    let anchored = FieldHistory(query, run, isAnchored: true)
    let isField =
      anchored.entries.contains { !$0.fields.isEmpty } || anchored.ends.contains { !$0.fields.isEmpty }
    self = isField ? anchored : FieldHistory(query, run, isAnchored: false)
  }

  private init(_ query: FieldQuery, _ run: RunPicture, isAnchored: Bool) {
    func parts(of value: InspectedValue?, at path: FieldPath = FieldPath()) -> [ValueChange] {
      value?.parts(at: path) { path, _ in query.names(path.keys, isAnchored: isAnchored) } ?? []
    }
    func narrowed(_ change: ValueChange) -> [ValueChange] {
      let keys = change.path.keys
      if keys.indices.contains(where: { query.names(keys[...$0], isAnchored: isAnchored) }) {
        return [change]
      }
      return Self.differences(
        from: parts(of: change.before, at: change.path), to: parts(of: change.after, at: change.path),
        // The front of a long list is no longer reported, but it is still there.
        includesRemovals: change.after?.omittedCount ?? 0 == 0)
    }
    let all = run.events.filter { query.node ?? $0.node == $0.node }.map { event in
      Entry(
        event: event.id, fields: (event.allFieldChanges ?? []).flatMap(narrowed),
        disk: event.diskChanges.flatMap(narrowed))
    }
    let writers = Set(all.filter { !$0.fields.isEmpty || !$0.disk.isEmpty }.map { run.events[$0.event].node })
    ends = (1...max(1, run.facts.nodeCount)).filter { query.node ?? $0 == $0 }.map { node in
      let contents = run.contents(of: node, after: run.events.count - 1)
      return (node: node, fields: parts(of: contents.fields), disk: parts(of: contents.disk))
    }.filter { writers.contains($0.node) || !$0.fields.isEmpty || !$0.disk.isEmpty }
    let holders = Set(ends.map(\.node))
    entries = all.filter { entry in
      let event = run.events[entry.event]
      let isRestart = event.boot ?? 1 > 1 && event.isInspected == true && holders.contains(event.node)
      return isRestart || !entry.fields.isEmpty || !entry.disk.isEmpty
    }
  }

  private static func differences(from old: [ValueChange], to new: [ValueChange], includesRemovals: Bool)
    -> [ValueChange]
  {
    var before = Dictionary(old.map { ($0.path, $0.after) }) { first, _ in first }
    let changed = new.map {
      ValueChange(path: $0.path, before: before.removeValue(forKey: $0.path) ?? nil, after: $0.after)
    }
    let removed = old.filter { includesRemovals && before[$0.path] != nil }
    return changed.filter { $0.before != $0.after }
      + removed.map { ValueChange(path: $0.path, before: $0.after, after: nil) }
  }
}
