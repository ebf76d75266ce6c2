import LabKit
import Runner

extension Trial {
  /// Whether a message from another node reaches `node` while `body` runs.
  func deliversMessage(to node: Int, during body: () throws -> Void) rethrows -> Bool {
    let previous = observe
    defer { observe = previous }
    var isDelivered = false
    observe = { time, record in
      if case .delivered(node, let sender, _, _) = record, sender != node { isDelivered = true }
      try previous?(time, record)
    }
    try body()
    return isDelivered
  }
}
