import Checkers

/// Requests that got no reply.
extension RunEnd {
  /// What became of the stuck node's last unanswered request: the node ignored it, still keeps it, or dropped it.
  var unansweredRequests: [Finding] {
    guard picture.facts.kind == .progress else { return [] }
    let open = picture.operations.filter(\.replies.isEmpty)
    let asked = Set(
      (open.contains(where: \.isConcerned) ? open.filter(\.isConcerned) : open).flatMap(\.requests))
    guard
      let request = handlers.last(where: {
        asked.contains($0.id) && suspects.contains($0.node) && isLongAgo($0)
      }),
      request.isInspected == true, request.isInterrupted != true
    else { return [] }
    let (node, time) = (request.node, request.milliseconds)
    let later = handlers.filter { $0.node == node && $0.id > request.id }
    // A restart ends the duty to reply.
    guard states[node]?.isUp == true, !later.contains(where: { $0.kind == .start }) else { return [] }
    if request.effects.isEmpty, picture.substantialChanges(of: request).isEmpty {
      let text: Text = "n\(node) did not answer, keep or forward the request of \(time) ms"
      return [Finding(text: text, weight: 76, events: [request.id])]
    }
    // A token prints as "c7#1".
    let tokens = request.fieldChanges.flatMap { change in
      (change.after ?? "").matches(of: /\bc\d+#\d+/).map { String($0.output) }.filter {
        !(change.before ?? "").contains($0)
      }
    }
    guard let token = tokens.last else { return [] }
    func holdsToken(_ value: String?) -> Bool { value?.ranges(ofWord: token).isEmpty == false }
    let elements = Set((fields[node] ?? [:]).filter { holdsToken($1) }.keys.map { FieldPath($0).element })
    if !elements.isEmpty {
      // A node that asked others is rightly waiting for them.
      guard request.sends.isEmpty else { return [] }
      let paths = (fields[node] ?? [:]).keys.filter { elements.contains(FieldPath($0).element) }.sorted()
      let text: Text =
        "n\(node) still keeps the unanswered request of \(time) ms: \(summary(of: paths, on: node))"
      return [Finding(text: text, weight: 72, events: [request.id])]
    }
    // A repeated request replaces the earlier one.
    guard let removal = later.last(where: { $0.fieldChanges.contains { holdsToken($0.before) } }),
      removal.kind != .request
    else {
      return []
    }
    let text: Text =
      "n\(node) dropped the request of \(time) ms at \(removal.milliseconds) ms without a reply"
    return [Finding(text: text, weight: 76, events: [request.id, removal.id])]
  }
}
