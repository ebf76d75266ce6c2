import Runner

extension Trial {
  /// Whether a message from another node reaches `node` while `body` runs.
  func deliversMessage(to node: Int, during body: () throws -> Void) rethrows -> Bool {
    var isDelivered = false
    try observe(.everything) { event in
      if case .received(let message) = event.kind, message.to == node, message.from != node {
        isDelivered = true
      }
    } during: {
      try body()
    }
    return isDelivered
  }
}
