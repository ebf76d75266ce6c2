import Checkers
import LabKit

/// The pre-prepares and new-view messages that a correct replica must reject, kept to explain a vote that follows one.
struct InvalidMessages {
  var prePrepares: [(message: PBFT.PrePrepare, sender: NodeID)] = []
  var newViews: [(message: PBFT.NewView, sender: NodeID, receivers: [NodeID]?)] = []

  /// The violation of a replica that prepared an assignment without a valid pre-prepare.
  func unproposed(_ assignment: PBFT.Assignment, preparedBy replica: NodeID, in group: ReplicaGroup)
    -> Violation
  {
    var seen: Text = "\(replica) sent a prepare for (\(assignment)), for which there is no valid pre-prepare."
    var nodes = [replica]
    let carried = newViews.flatMap { sent in
      sent.message.prePrepares.map { (message: $0, sender: sent.sender) }
    }
    if let (message, sender) = (prePrepares + carried).first(where: {
      $0.message.assignment.content == assignment && !group.isValid($0.message)
    }) {
      seen += " The pre-prepare that \(sender) sent is invalid: \(group.flaw(in: message))."
      nodes.append(sender)
    }
    return Violation(.validProposal, seen: seen, subjects: assignment.subjects, at: nodes)
  }

  /// The violation of a replica that voted in a view that no valid new-view message has started.
  func unstartedView(of assignment: PBFT.Assignment, votedBy replica: NodeID, in group: ReplicaGroup)
    -> Violation
  {
    var seen: Text =
      "\(replica) voted for (\(assignment)), but no valid new-view message has started that view."
    var nodes = [replica]
    let sent = newViews.filter { $0.message.view == assignment.view }
    if let (message, sender, _) = sent.last(where: { $0.receivers?.contains(replica) ?? true }) ?? sent.last {
      let flaw = group.flaw(in: message, from: sender)
      seen += " \(sender) sent an invalid new-view message for view \(message.view): \(flaw.text)."
      nodes += [sender] + flaw.signers
    } else {
      seen += " No replica has sent a new-view message for view \(assignment.view)."
    }
    return Violation(.verifiedNewView, seen: seen, subjects: assignment.subjects.reversed(), at: nodes)
  }
}
