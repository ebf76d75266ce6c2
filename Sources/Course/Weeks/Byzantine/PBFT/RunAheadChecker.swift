import Checkers
import LabKit

/// Checks that a replica waits for the view that it has asked for, until enough replicas have asked too.
///
/// A view change counts from when it is sent to any replica, so the check holds for all delays and timeouts.
package struct RunAheadChecker {
  private let group: ReplicaGroup
  /// The highest view that each replica has asked for, faulty replicas included.
  private var highest: [NodeID: Int] = [:]

  /// Creates a checker that has seen no message.
  package init(_ group: ReplicaGroup) { self.group = group }

  /// Notes the view changes in a message.
  package mutating func note(_ message: PBFTMessage) {
    if case .viewChange(let vote) = message, vote.isValid {
      highest[vote.signer] = max(vote.content.view, highest[vote.signer] ?? 0)
    } else if case .newView(let announcement) = message {
      for vote in announcement.viewChanges { note(.viewChange(vote)) }
    }
  }

  /// Checks and notes a message of a correct node.
  package mutating func check(_ message: PBFTMessage, from sender: NodeID) throws {
    defer { note(message) }
    guard case .viewChange(let vote) = message, vote.signer == sender, let awaited = highest[sender],
      vote.content.view > awaited
    else { return }
    let asking = replicas(askingAtLeast: awaited)
    guard asking.count < group.quorum, replicas(askingAtLeast: awaited + 1).count <= group.maxFaulty else {
      return
    }
    throw Violation(
      .noRunningAhead,
      seen: """
        \(sender) gave up on view \(awaited) and asked for view \(vote.content.view). Its timer may run only once \
        \(group.quorum) replicas have asked for the view that it waits for or a later one, but only \(asking.text) had.
        """, subjects: [Subject(.view, vote.content.view), Subject(.view, awaited)], at: [sender])
  }

  private func replicas(askingAtLeast view: Int) -> [NodeID] {
    highest.filter { $0.value >= view }.keys.sorted()
  }
}
