import Checkers

/// Requests that got no reply.
extension RunEnd {
  /// What became of the stuck node's last unanswered request: the node ignored it, still keeps it, or dropped it.
  var unansweredRequest: Note? {
    let answered = Set(handlers.flatMap(\.effects).compactMap(\.operation))
    let open = handlers.filter { event in
      event.operation.map { !answered.contains($0) } == true && suspects.contains(event.node)
    }
    let cited = open.last { picture.violation.cited?.contains($0.id) == true }
    guard let request = cited ?? (picture.facts.kind == .progress ? open.last(where: isLongAgo) : nil),
      request.isInspected == true, request.isInterrupted != true
    else { return nil }
    let (node, time) = (request.node, request.milliseconds)
    let later = handlers.filter { $0.node == node && $0.id > request.id }
    // A restart ends the duty to reply.
    guard states[node]?.isUp == true, !later.contains(where: { $0.kind == .start }) else { return nil }
    if request.effects.isEmpty, picture.substantialChanges(of: request).isEmpty {
      let text: Text = "n\(node) did not answer, keep or forward the request of \(time) ms"
      return Note(.unansweredRequest, text, events: [request.id])
    }
    // A token prints as "c7#1".
    let tokens = request.fieldChanges.flatMap { change in
      (change.after ?? "").matches(of: /\bc\d+#\d+/).map { String($0.output) }.filter {
        !(change.before ?? "").contains($0)
      }
    }
    guard let token = tokens.last else {
      guard cited != nil, picture.facts.kind == .progress,
        !request.effects.contains(where: { picture.output(of: $0).contains(/\bc\d+#\d+/) })
      else {
        return nil
      }
      let text: Text = "n\(node) neither answered the request of \(time) ms nor kept its token"
      return Note(.unansweredRequest, text, events: [request.id])
    }
    func holdsToken(_ value: String?) -> Bool { value?.ranges(ofWord: token).isEmpty == false }
    let elements = Set((fields[node] ?? [:]).filter { holdsToken($1) }.keys.map { FieldPath($0).element })
    if !elements.isEmpty {
      // A node that asked others is rightly waiting for them, and so may one that the checker does not wait for.
      guard request.sends.isEmpty, cited != nil else { return nil }
      let paths = (fields[node] ?? [:]).keys.filter { elements.contains(FieldPath($0).element) }.sorted()
      let text: Text =
        "n\(node) still keeps the unanswered request of \(time) ms: \(summary(of: paths, on: node))"
      return Note(.unansweredRequest, text, events: [request.id])
    }
    // A repeated request replaces the earlier one.
    guard let removal = later.last(where: { $0.fieldChanges.contains { holdsToken($0.before) } }),
      removal.kind != .request
    else {
      return nil
    }
    let text: Text =
      "n\(node) dropped the request of \(time) ms at \(removal.milliseconds) ms without a reply"
    return Note(.unansweredRequest, text, events: [request.id, removal.id])
  }
}
