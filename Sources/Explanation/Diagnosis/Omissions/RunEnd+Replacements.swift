import Localization

/// Handlers that replace a node's state wholesale: restarts and snapshots.
extension RunEnd {
  /// The restart that most likely lost something that was needed later.
  var restartLosses: [Finding] {
    let identifiers = relatedIdentifiers
    let losses = handlers.filter { $0.boot ?? 1 > 1 }.suffix(30).map { restart in
      let lost = picture.rankedChanges(of: restart).filter { $0.before != nil }
        .map { (change: $0, weight: weight(ofLoss: $0, on: restart.node, identifiers)) }
        .sorted { $0.weight > $1.weight }
      let extra = restart.node == suspects.first ? 20 : suspects.contains(restart.node) ? 12 : 0
      return (
        restart: restart, changes: lost.map(\.change), weight: lost.first.map { $0.weight + extra } ?? 0
      )
    }
    // Of equal ones, the latest.
    guard let (restart, changes, weight) = losses.reversed().max(by: { $0.weight < $1.weight }),
      let top = changes.first
    else { return [] }
    let text = FieldSummary.text(of: changes, columns: Self.fieldColumns)
    let loss = Finding(
      text: "n\(restart.node)'s restart at \(restart.milliseconds) ms did not restore: \(text)",
      weight: weight, events: [restart.id])
    return [loss]
      + [diskNote(on: top, at: restart)].compactMap { $0.map { Finding(text: $0, weight: weight) } }
  }

  /// Tells a missing write from a missing read.
  private func diskNote(on loss: RunPicture.FieldChange, at restart: RunPicture.Event) -> Text? {
    let disk = picture.contents(of: restart.node, after: restart.id - 1).disk
    return switch PersistedCopy(ofField: loss.path, value: loss.before ?? "", on: disk) {
    case .found(let path): "n\(restart.node)'s disk did have \(path) at that restart"
    // Most other fields need not be persisted.
    case .missing where picture.subjects.contains(where: { $0.isKey(of: loss.path) }):
      "n\(restart.node) had not persisted that value of \(FieldPath(loss.path).element)"
    case .missing, .unknown: nil
    }
  }

  private func weight(ofLoss change: RunPicture.FieldChange, on node: Int, _ identifiers: [String]) -> Int {
    // Nodes with a replicated log rebuild their state from it, and their week notes what must not be lost.
    guard picture.roles.isEmpty, picture.noise?.contains(change) != true else { return 20 }
    let isStillLost = fields[node]?[change.path] != change.before
    let isElement = FieldPath(change.path).steps.contains(where: FieldPath.isSubscript)
    if picture.subjects.contains(where: { $0.isKey(of: change.path) }) {
      return !isStillLost ? 60 : isElement ? 70 : 78
    }
    if identifiers.contains(where: { !change.path.ranges(ofWord: $0).isEmpty }) {
      return isStillLost ? 72 : 40
    }
    if picture.mentionsSubject(change.before ?? "") { return 42 }
    if let before = change.before.flatMap({ Int($0) }), let after = change.after.flatMap({ Int($0) }) {
      return after < before ? 55 : 20
    }
    return isStillLost ? 32 : 24
  }

  /// Values that are stored beside a subject and look like identifiers, such as the transaction that holds a lock.
  private var relatedIdentifiers: [String] {
    nodes.flatMap { node in subjectPaths(on: node).prefix(20).compactMap { fields[node]?[$0] } }
      .filter { $0.count > 3 && $0.contains(where: \.isNumber) }
  }

  /// A handler that took over another node's state, and still differs from that node in a subject.
  var replacements: [Finding] {
    let candidates = handlers.filter { $0.meaning?.replacesState == true && suspects.contains($0.node) }
    for event in candidates.suffix(4).reversed() {
      guard let send = picture.sender(of: event.id), let sender = event.from else { continue }
      let states = [(event.node, event.id), (sender, send)].map { node, moment in
        let fields = picture.contents(of: node, after: moment).fields
        let paths = picture.subjectPaths(in: fields).keyed.filter { fields[$0]?.isEmpty == false }
        return FieldSummary.text(of: paths, in: fields, columns: Self.fieldColumns / 2)
      }
      guard states[0] != states[1] else { continue }
      let shown = states.map { $0.isEmpty ? "no such field" : Text(verbatim: $0) }
      let text: Text = """
        After it took over n\(sender)'s state at \(event.milliseconds) ms, n\(event.node) has \(shown[0]), \
        but the sender had \(shown[1])
        """
      return [Finding(text: text, weight: 90, events: [event.id])]
    }
    return []
  }
}
