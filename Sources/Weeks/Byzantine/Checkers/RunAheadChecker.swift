import Checkers
import LabKit

/// Checks that a replica waits for the view that it has asked for, until enough replicas have asked too, and that it
/// skips views only to join f + 1 others.
///
/// A view change counts from when it is sent to any replica, so the check holds for all delays and timeouts.
package struct RunAheadChecker {
  private let group: ReplicaGroup
  /// The highest view that each replica has asked for, faulty replicas included.
  private var highest: [NodeID: Int] = [:]
  /// The views whose primary has sent an invalid new-view message. Some implementations give up on those at once.
  private var discredited: Set<Int> = []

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

  /// Notes a message of a faulty replica.
  package mutating func note(_ message: PBFTMessage, fromFaulty sender: NodeID) {
    note(message)
    guard case .newView(let announcement) = message, sender == group.primary(of: announcement.view) else {
      return
    }
    if !group.isValid(announcement) { discredited.insert(announcement.view) }
  }

  /// Checks and notes a message of a correct node.
  package mutating func check(_ message: PBFTMessage, from sender: NodeID) throws {
    defer { note(message) }
    guard case .viewChange(let vote) = message, vote.signer == sender else { return }
    try checkWaiting(before: vote, by: sender)
    try checkTarget(vote.content.view, of: sender)
  }

  private func checkTarget(_ view: Int, of sender: NodeID) throws {
    let asking = replicas(askingAtLeast: view)
    // A quorum for the view before it may have started that view, which the replica then entered without asking.
    guard view > (highest[sender] ?? 0) + 1, asking.count <= group.maxFaulty,
      replicas(askingAtLeast: view - 1).count < group.quorum
    else { return }
    throw Violation(
      .joining,
      seen: """
        \(sender) skipped ahead to view \(view). That needs \(group.maxFaulty + 1) replicas that have asked for that \
        view or a later one, but there were \(asking.count).
        """, subjects: [Subject(.view, view)], at: [sender] + asking)
  }

  private func checkWaiting(before vote: Signed<PBFT.ViewChange>, by sender: NodeID) throws {
    guard let awaited = highest[sender], vote.content.view > awaited, !discredited.contains(awaited) else {
      return
    }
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
