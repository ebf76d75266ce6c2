import Checkers

/// The fields that concern the subject or the stuck node, at the end of a run.
extension RunEnd {
  /// What the nodes hold that concerns the failure, or else the wrong or stuck node's own fields.
  var state: [Text] {
    guard picture.facts.kind == .safety || picture.facts.kind == .progress else { return [] }
    let found = subjectStates.prefix(2) + peerFields
    return found.isEmpty ? Array((ownRecords + stuckFields).prefix(1)) + fieldHistories : Array(found)
  }

  /// The fields that hold the subjects on a node.
  func subjectPaths(on node: Int) -> [String] {
    let paths = picture.subjectPaths(in: fields[node] ?? [:])
    let isWanted = isStuck || paths.keyed.isEmpty || picture.subjects.first?.kind == .lock
    guard isWanted else { return paths.keyed }
    // The checker's own last request is in the fields too, and explains nothing.
    let settled = paths.containing.grouped { FieldPath($0).element }.filter { element in
      !isStuck || lastWrite(of: element, on: node).map(isLongAgo) ?? true
    }
    return picture.subjects.first?.kind == .lock
      ? settled.joined() + paths.keyed : paths.keyed + settled.joined()
  }

  /// What each node holds of the subjects. Nodes that agree share a line.
  private var subjectStates: [Text] {
    guard let subject = picture.subjects.first(where: { $0.kind == .key }) ?? picture.subjects.first else {
      return []
    }
    let held = (suspects + nodes.filter { !suspects.contains($0) }).map {
      (node: $0, paths: subjectPaths(on: $0))
    }
    // What was there from the start is a setting.
    guard held.contains(where: { lastWrite(of: $0.paths, on: $0.node).map { $0.boot != 1 } == true }) else {
      return []
    }
    let groups = held.grouped { summary(of: $0.paths, on: $0.node) }.filter { group in
      !group[0].paths.isEmpty || subject.kind == .key
    }
    return groups.map { group in
      let ((node, paths), holders) = (group[0], names(group.map(\.node)))
      guard
        subject.kind != .key
          || paths.contains(where: { subject.isKey(of: $0) || subject.occurs(in: fields[node]?[$0] ?? "") })
      else {
        let rest = paths.isEmpty ? "" : "; " + summary(of: paths, on: node)
        return "\(holders): no field shows \(subject.name)" + Text(verbatim: rest)
      }
      let state = summary(of: paths, on: node)
      guard let write = lastWrite(of: paths, on: node), group.count == 1 else {
        return "\(holders): \(state)"
      }
      return "\(holders), since \(write.milliseconds) ms: \(state)"
    }
  }

  /// How the wrong or stuck node's numbers, flags and small sets have changed.
  private var fieldHistories: [Text] {
    guard let node = suspects.first, states[node]?.isUp == true else { return [] }
    let histories = FieldHistory.all(of: node, in: picture, through: picture.lastRelevantEvent).filter {
      !$0.isNoise && !isReported($0.path, by: node)
    }
    guard histories.contains(where: { $0.values.count > 1 }) else { return [] }
    return [
      "n\(node)'s fields over time: \(FieldHistory.text(of: histories, columns: Self.fieldColumns + 80))"
    ]
  }

  /// Whether a field always changes with the node's status, which the screen shows anyway.
  private func isReported(_ path: String, by node: Int) -> Bool {
    let writes = handlers.filter { $0.node == node && $0.kind != .start }.compactMap { event in
      event.fieldChanges.first { $0.path == path }.map { (event, $0) }
    }
    return !writes.isEmpty
      && writes.allSatisfy { event, change in
        event.meaning != nil && event.changes.contains { $0.after == change.after?.plainValue }
      }
  }

  /// The peer that last updated a record of the stuck node, with that record and then those of other nodes.
  private var peerInCharge: (peer: Int, stuck: Int, paths: [String])? {
    guard picture.facts.kind == .progress, let stuck = picture.facts.blamedNodes?.first else { return nil }
    let records = nodes.filter { $0 != stuck && states[$0]?.isUp == true }.compactMap { peer in
      let paths = (fields[peer] ?? [:]).filter { picture.noise?.contains($0, value: $1) != true }.keys
        .sorted()
      let record = paths.filter { self.peer(keying: $0) == stuck }
      let containers = Set(record.map { FieldPath($0).container })
      let others = paths.filter { containers.contains(FieldPath($0).container) && !record.contains($0) }
      return lastWrite(of: record, on: peer).map { (write: $0, paths: record + others) }
    }
    return records.max { $0.write.id < $1.write.id }.map { ($0.write.node, stuck, $0.paths) }
  }

  /// What the wrong or stuck node keeps about each of its peers.
  private var ownRecords: [Text] {
    guard let node = suspects.first, picture.facts.blamedNodes?.contains(node) == true else { return [] }
    let paths = (fields[node] ?? [:]).keys.sorted().filter { peer(keying: $0) != nil }
    guard !paths.isEmpty else { return [] }
    return [
      "n\(node): \(FieldSummary.text(of: paths, in: fields[node] ?? [:], columns: 2 * Self.fieldColumns))"
    ]
  }

  /// The node under which a field is stored in a dictionary.
  private func peer(keying path: String) -> Int? {
    let path = FieldPath(path)
    let key = path.element.dropFirst(path.container.count)
    return key.hasPrefix("[") ? nodes.first { key.dropFirst().dropLast().plainValue == "n\($0)" } : nil
  }

  private var peerFields: [Text] {
    peerInCharge.map {
      [
        "n\($0), about n\($1): \(FieldSummary.text(of: $2, in: fields[$0] ?? [:], columns: Self.fieldColumns + 50))"
      ]
    } ?? []
  }

  /// Fields of a stuck node that stopped at a value which its peers, or the other elements of a collection, do not have.
  private var stuckFields: [Text] {
    guard isStuck else { return [] }
    var counts: [String: [String: Int]] = [:]
    for node in nodes where states[node]?.isUp == true {
      for (path, value) in fields[node] ?? [:] {
        counts[FieldPath(path).shape, default: [:]][value, default: 0] += 1
      }
    }
    let findings = suspects.filter { states[$0]?.isUp == true }.compactMap { node -> Text? in
      var writes: [String: (event: Int, count: Int)] = [:]
      for event in handlers where event.node == node {
        for change in picture.substantialChanges(of: event)
        where change.before != nil || change.after?.plainValue == "none" {
          writes[change.path] = (event.id, (writes[change.path]?.count ?? 0) + 1)
        }
      }
      let odd = writes.filter { path, write in
        guard let value = fields[node]?[path], isLongAgo(picture.events[write.event]),
          !isReported(path, by: node)
        else { return false }
        guard let all = counts[FieldPath(path).shape], all.count <= 2, let same = all[value] else {
          return false
        }
        let others = all.values.reduce(0, +) - same
        let plain = value.plainValue
        let isFlag = plain == "true" || plain == "false"
        if others == 0 { return same == 1 && (isFlag || plain == "none") }
        return others >= same && (isFlag || others > 1 && plain.allSatisfy(\.isLetter))
      }.sorted { ($1.value.event, $0.key) < ($0.value.event, $1.key) }
      guard let latest = odd.first.map({ picture.events[$0.value.event] }) else { return nil }
      let state = summary(of: odd.map(\.key), on: node)
      return "n\(node), unchanged since \(latest.milliseconds) ms: \(state)"
    }
    return Array(findings.prefix(1))
  }
}
