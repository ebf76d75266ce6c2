import Checkers
import LabKit

/// The fields that concern the subject or the stuck node, at the end of a run.
extension RunEnd {
  /// What the nodes hold that concerns the failure, or else the leader's or the wrong node's own fields.
  ///
  /// - Parameter columns: The room for each text's values.
  package func state(columns: Int) -> [Text] {
    guard picture.facts.kind == .safety || picture.facts.kind == .progress else { return [] }
    let ofSubject = subjectStates(columns: columns)
    guard ofSubject.isEmpty else { return ofSubject }
    let leader = picture.facts.explainer.leader(in: states)
    if let leader, picture.violation.index != nil, case let tables = peerTables(of: leader), !tables.isEmpty {
      return ["n\(leader), the leader: \(summary(of: tables, on: leader, columns: columns * 5 / 2))"]
    }
    return suspects.prefix(1).filter { states[$0]?.isUp == true }.compactMap { node in
      picture.fieldsText(of: node, after: picture.lastRelevantEvent, columns: 2 * columns).map {
        "n\(node): \($0)"
      }
    }
  }

  /// What a node stores under the subjects' names, and then the elements of its collections that contain one.
  func subjectParts(on node: Int) -> [ValueChange] {
    guard let fields = fields[node], !picture.subjects.isEmpty else { return [] }
    let all = picture.subjects.map { subject in
      (kind: subject.kind, parts: fields.parts { path, _ in subject.isKey(of: path) })
    }
    // A value is also in the bookkeeping of requests, and matters only under its key.
    let hasKey = all.contains { $0.kind == .key }
    let keyed = all.filter { !hasKey || $0.kind != .value }.flatMap(\.parts).grouped(by: \.path).map { $0[0] }
    guard isStuck || keyed.isEmpty else { return keyed }
    let holders = fields.parts { path, value in
      path.isElement && picture.subjects.contains { $0.kind != .view && $0.occurs(in: value) }
    }.filter { part in !keyed.contains { $0.path.keys.starts(with: part.path.keys) } }
    // A collection that has the subject many times is a history. The checker's own last request explains nothing.
    return keyed
      + holders.grouped(by: \.path.container).filter { $0.count <= 2 }.joined().filter {
        !isStuck || lastWrite(of: [$0], on: node).map(isLongAgo) ?? true
      }
  }

  /// What each node holds of the subjects. Nodes that agree share a line.
  private func subjectStates(columns: Int) -> [Text] {
    let running = (suspects + nodes.filter { !suspects.contains($0) }).filter { states[$0]?.isUp == true }
    let held = running.map { (node: $0, parts: subjectParts(on: $0)) }.filter { !$0.parts.isEmpty }
    // What was there from the start is a setting.
    guard held.contains(where: { lastWrite(of: $0.parts, on: $0.node).map { $0.boot != 1 } == true }) else {
      return []
    }
    let groups = held.grouped(by: \.parts)
    let columns = groups.count == 1 ? columns * 3 / 2 : columns
    return groups.map { group in
      let holders = names(group.map(\.node))
      return
        "\(holders): \(summary(of: group[0].parts, on: group[0].node, columns: columns + 2 - holders.count))"
    }
  }

  /// The dictionaries in which a node keeps something about each peer.
  private func peerTables(of node: Int) -> [ValueChange] {
    let peers = (1...picture.facts.nodeCount).map { Subject(.member, "n\($0)") }
    return (fields[node] ?? .empty).parts { _, value in
      value.shape == .dictionary
        && value.children.contains { child in peers.contains { $0.occurs(in: child.key) } }
    }.map { part in
      // Peers with equal entries share one.
      var table = part.after ?? .empty
      let suspect = Subject(.member, "n\(suspects.first ?? 0)")
      table.children.sort { suspect.occurs(in: $0.key) && !suspect.occurs(in: $1.key) }
      table.children = table.children.grouped(by: \.value).map {
        InspectedValue.Child($0.map(\.key).joined(separator: " & "), $0[0].value)
      }
      return ValueChange(path: part.path, before: nil, after: table)
    }
  }

  private func summary(of parts: [ValueChange], on node: Int, columns: Int) -> String {
    let changed = picture.changedPaths(of: node, through: picture.lastRelevantEvent)
    return FieldSummary.text(of: parts, columns: columns, marksAdditions: false) { keys, value in
      picture.subjects.contains { $0.kind == .value }
        ? picture.mentionsSubject(keys, value) : changed.contains(keys)
    }
  }
}

extension RunPicture {
  /// The keys that lead to what a node's handlers have changed, and its status does not show.
  fileprivate func changedPaths(of node: Int, through last: Int) -> Set<[String]> {
    var changed: Set<[String]> = []
    for event in events[...last] where event.node == node {
      for change in substantialChanges(of: event) where event.meaning == nil || !event.reports(change) {
        changed.formUnion(change.path.keys.indices.map { Array(change.path.keys[...$0]) })
      }
    }
    return changed
  }

  /// A node's fields after an event, first those that have changed; nil if they are unknown.
  package func fieldsText(of node: Int, after last: Int, columns: Int) -> String? {
    let changed = changedPaths(of: node, through: last)
    var fields = contents(of: node, after: last).fields
    fields.children.sort { changed.contains([$0.key]) && !changed.contains([$1.key]) }
    return fields.children.isEmpty ? nil : fields.text(columns: columns) { keys, _ in changed.contains(keys) }
  }
}
