import Checkers

/// The fields that concern the subject or the stuck node, at the end of a run.
extension RunEnd {
  /// The fields that hold the subjects on a node.
  func subjectPaths(on node: Int) -> [String] {
    let paths = picture.subjectPaths(in: fields[node] ?? [:])
    let isWanted =
      isStuck || paths.keyed.isEmpty && picture.roles.isEmpty || picture.subjects.first?.kind == .lock
    guard isWanted else { return paths.keyed }
    // The checker's own last request is in the fields too, and explains nothing.
    let settled = paths.containing.grouped { FieldPath($0).element }.filter { element in
      !isStuck || lastWrite(of: element, on: node).map(isLongAgo) ?? true
    }
    return picture.subjects.first?.kind == .lock
      ? settled.joined() + paths.keyed : paths.keyed + settled.joined()
  }

  /// What each node holds of the subjects. Nodes that agree share a finding.
  var subjectStates: [Finding] {
    guard let subject = picture.subjects.first(where: { $0.kind == .key }) ?? picture.subjects.first else {
      return []
    }
    let held = (suspects + nodes.filter { !suspects.contains($0) }).map {
      (node: $0, paths: subjectPaths(on: $0))
    }
    guard held.contains(where: { !$0.paths.isEmpty }) else { return [] }
    let groups = held.grouped { summary(of: $0.paths, on: $0.node) }.filter { group in
      !group[0].paths.isEmpty || subject.kind == .key
    }
    return groups.prefix(3).enumerated().map { rank, group in
      let (node, paths) = group[0]
      let (holders, weight) = (names(group.map(\.node)), [80, 66, 40][rank])
      guard
        subject.kind != .key
          || paths.contains(where: { subject.isKey(of: $0) || subject.occurs(in: fields[node]?[$0] ?? "") })
      else {
        let rest = paths.isEmpty ? "" : "; " + summary(of: paths, on: node)
        return Finding(
          text: "\(holders): no field shows \(subject.name)" + Text(verbatim: rest), weight: weight)
      }
      let (state, write) = (summary(of: paths, on: node), lastWrite(of: paths, on: node))
      guard let write, group.count == 1 else {
        return Finding(text: "\(holders): \(state)", weight: weight, events: write.map { [$0.id] } ?? [])
      }
      return Finding(
        text: "\(holders), since \(write.milliseconds) ms: \(state)", weight: weight, events: [write.id])
    }
  }

  /// How the wrong or stuck node's numbers and flags have changed. It is for failures that have no other finding.
  var fieldHistories: [Finding] {
    // The events of a replicated log already show its terms and indices.
    guard picture.violation.index == nil, let node = suspects.first, states[node]?.isUp == true else {
      return []
    }
    let histories = FieldHistory.all(of: node, in: picture, through: picture.lastRelevantEvent).filter {
      !$0.isNoise
    }
    guard histories.contains(where: { $0.values.count > 1 }) else { return [] }
    let text = FieldHistory.text(of: histories, columns: Self.fieldColumns + 10)
    return [Finding(text: "n\(node)'s fields over time: \(text)", weight: Finding.minWeight)]
  }

  /// What the peers of a stuck node keep about it, where that differs from what they keep about others.
  var peerFields: [Finding] {
    guard picture.facts.kind == .progress, let stuck = picture.facts.blamedNodes?.first else { return [] }
    let findings = nodes.filter { $0 != stuck && states[$0]?.isUp == true }.compactMap { peer -> Finding? in
      let fields = fields[peer] ?? [:]
      let paths = fields.keys.sorted().filter { path in
        let element = FieldPath(path).element
        guard element.hasSuffix("[n\(stuck)]") || element.hasSuffix("{n\(stuck)}"),
          picture.noise?.contains(path, value: fields[path] ?? "") != true
        else { return false }
        return nodes.contains {
          $0 != peer
            && fields[path.replacing("n\(stuck)", with: "n\($0)", maxReplacements: 1)] != fields[path]
        }
      }
      guard let write = lastWrite(of: paths, on: peer) else { return nil }
      let elements = Set(paths.map { FieldPath($0).element })
      let whole =
        paths
        + Set(fields.keys).subtracting(paths).filter { elements.contains(FieldPath($0).element) }.sorted()
      return Finding(
        text: "n\(peer), about n\(stuck): \(summary(of: whole, on: peer))",
        weight: picture.roles.isEmpty ? 46 : 78, events: [write.id])
    }
    // The peer that last updated its record is the one in charge. That update itself is routine.
    guard let latest = findings.max(by: { $0.events[0] < $1.events[0] }) else { return [] }
    return [Finding(text: latest.text, weight: latest.weight)]
      + remainingTraffic(from: picture.events[latest.events[0]].node, to: stuck)
  }

  /// Fields of a stuck node that stopped at a value which its peers, or the other elements of a collection, do not have.
  var stuckFields: [Finding] {
    guard isStuck else { return [] }
    var counts: [String: [String: Int]] = [:]
    for node in nodes where states[node]?.isUp == true {
      for (path, value) in fields[node] ?? [:] {
        counts[FieldPath(path).shape, default: [:]][value, default: 0] += 1
      }
    }
    let findings = suspects.filter { states[$0]?.isUp == true }.compactMap { node -> Finding? in
      var writes: [String: (event: Int, count: Int)] = [:]
      for event in handlers where event.node == node {
        for change in picture.substantialChanges(of: event)
        where change.before != nil || change.after?.plainValue == "none" {
          writes[change.path] = (event.id, (writes[change.path]?.count ?? 0) + 1)
        }
      }
      let odd = writes.filter { path, write in
        guard let value = fields[node]?[path], isLongAgo(picture.events[write.event]) else { return false }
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
      return Finding(
        text: "n\(node), unchanged since \(latest.milliseconds) ms: \(state)",
        weight: picture.roles.isEmpty ? 70 : 30, events: [latest.id])
    }
    return Array(findings.prefix(1))
  }
}
