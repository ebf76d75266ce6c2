import Checkers
import LabKit

/// A change of the store's members, as far as the view service and the clients know it.
package struct MembershipChange: Sendable {
  /// The last view that opened it.
  var view: Int
  let oldMembers: [NodeID]
  var newMembers: [NodeID]
  let openedMicroseconds: Int
  /// When the closing view was issued.
  package var closedMicroseconds: Int?
  /// When each node settled the opening view.
  package var settledMicroseconds: [NodeID: Int] = [:]
  /// The replicas before the change, for the keys that were located then.
  package var oldReplicas: [String: [NodeID]] = [:]
  /// The replicas after the change, for the keys that were located then.
  package var newReplicas: [String: [NodeID]] = [:]

  package init(view: Int, from oldMembers: [NodeID], to newMembers: [NodeID], openedMicroseconds: Int) {
    self.view = view
    self.oldMembers = oldMembers
    self.newMembers = newMembers
    self.openedMicroseconds = openedMicroseconds
  }

  /// The nodes that are known to have become replicas of a key.
  func newOwners(of key: String) -> [NodeID] {
    newReplicas[key, default: []].filter { !oldReplicas[key, default: oldMembers].contains($0) }
  }

  /// The nodes that are known to have been replicas of a key before the change.
  func holders(of key: String) -> [NodeID] {
    oldReplicas[key] ?? (isJoin ? newReplicas[key, default: []].filter(oldMembers.contains) : [])
  }

  /// False if the key is known to have kept its replicas.
  func mayMove(_ key: String) -> Bool {
    if let old = oldReplicas[key], newMembers.allSatisfy(oldMembers.contains) {
      return !old.allSatisfy(newMembers.contains)
    }
    return newReplicas[key] == nil || !newOwners(of: key).isEmpty || oldReplicas[key] == nil && !isJoin
  }

  private var isJoin: Bool { oldMembers.allSatisfy(newMembers.contains) }

  /// What the change means for a key.
  func description(for key: String) -> Text {
    if let old = oldReplicas[key], let new = newReplicas[key] {
      return "View \(view) moved \(key) from \(names(old.sorted())) to \(names(new.sorted()))."
    }
    let joined = newMembers.filter { !oldMembers.contains($0) }
    let left = oldMembers.filter { !newMembers.contains($0) }
    var sentences: [Text] = []
    if !joined.isEmpty { sentences.append("View \(view) added \(names(joined)).") }
    if !left.isEmpty { sentences.append("View \(view) removed \(names(left)).") }
    if let old = oldReplicas[key] {
      sentences.append("Before that, \(key) was on \(names(old.sorted())).")
    }
    if let new = newReplicas[key] {
      sentences.append("After that, \(key) belongs on \(names(new.sorted())).")
    }
    return sentences.joined(by: " ")
  }
}
