import Checkers
import LabKit

/// Why a new-view message is invalid.
struct NewViewFlaw {
  let text: Text
  /// The assignment that is wrong or missing.
  var assignment: PBFT.Assignment?
  /// The signer of the view change concerned.
  var signers: [NodeID] = []
  /// What a primary that sends such a message violates.
  var requirement: Requirement = .newView
}

/// Says which condition a message fails. Each function takes a message that `isValid` has rejected.
extension ReplicaGroup {
  func flaw(in proposal: PBFT.PrePrepare) -> Text {
    let (signer, assignment) = (proposal.assignment.signer, proposal.assignment.content)
    let primary = primary(of: assignment.view)
    guard proposal.assignment.isValid else { return "the pre-prepare has a forged signature of \(signer)" }
    guard signer == primary else {
      return
        "the pre-prepare is signed by \(signer), but the primary of view \(assignment.view) is \(primary)"
    }
    guard Self.sequences.contains(assignment.sequence) else {
      return
        "the sequence number is not between \(Self.sequences.lowerBound) and \(Self.sequences.upperBound)"
    }
    guard let request = proposal.request else {
      return "the pre-prepare has no request, but its digest is not null"
    }
    guard request.isValid else { return "the request \(request.content) has a forged signature" }
    guard request.signer == request.content.client else {
      return "the request \(request.content) is signed by \(request.signer), not by its client"
    }
    return "the request \(request.content) does not match the digest \(assignment.digest)"
  }

  func flaw(in certificate: PBFT.Certificate) -> Text {
    guard isValid(certificate.prePrepare) else { return flaw(in: certificate.prePrepare) }
    let proposal = certificate.prePrepare.assignment
    var backups: Set<NodeID> = []
    let reasons = certificate.prepares.compactMap { vote -> Text? in
      if !vote.isValid { return "the prepare from \(vote.signer) has a forged signature" }
      if vote.content != proposal.content {
        return "the prepare from \(vote.signer) is for (\(vote.content))"
      }
      let copies = certificate.prepares.count { $0 == vote }
      if vote.signer == proposal.signer {
        return "the prepare from the primary \(vote.signer) does not count"
      }
      backups.insert(vote.signer)
      return copies > 1 ? "the prepare from \(vote.signer) appears \(copies) times" : nil
    }
    let shortfall: Text =
      "it needs valid prepares from \(2 * maxFaulty) different backups, and has \(backups.count)"
    return (reasons.prefix(1) + [shortfall]).joined(by: "; ")
  }

  /// Also takes a valid message from a replica that is not the view's primary.
  func flaw(in message: PBFT.NewView, from sender: NodeID) -> NewViewFlaw {
    let primary = primary(of: message.view)
    guard sender == primary else {
      return NewViewFlaw(text: "the primary of view \(message.view) is \(primary), not \(sender)")
    }
    if let flaw = missingQuorum(in: message) { return flaw }
    if let invalid = message.prePrepares.first(where: { !isValid($0) }) {
      let assignment = invalid.assignment.content
      return NewViewFlaw(
        text: "its pre-prepare (\(assignment)) is invalid: \(flaw(in: invalid))", assignment: assignment)
    }
    return trustedForgery(in: message) ?? wrongAssignment(in: message)
  }

  private func missingQuorum(in message: PBFT.NewView) -> NewViewFlaw? {
    let count = Set(validViewChanges(in: message).map(\.signer)).count
    guard count < quorum else { return nil }
    let shortfall: Text = "it needs valid view changes from \(quorum) different replicas, and has \(count)"
    var signers: Set<NodeID> = []
    for vote in message.viewChanges {
      let repeated: Text? =
        signers.insert(vote.signer).inserted
        ? nil : "the view change from \(vote.signer) appears more than once"
      guard let reason = flaw(in: vote, for: message.view) ?? repeated else { continue }
      return NewViewFlaw(text: "\(reason); \(shortfall)", signers: [vote.signer])
    }
    return NewViewFlaw(text: shortfall)
  }

  /// Why a view change does not count for a view; nil if it counts.
  private func flaw(in vote: Signed<PBFT.ViewChange>, for view: Int) -> Text? {
    guard vote.isValid else { return "the view change from \(vote.signer) has a forged signature" }
    guard vote.content.view != view else { return nil }
    return "the view change from \(vote.signer) is for view \(vote.content.view), not for view \(view)"
  }

  /// Finds a proposal that only an invalid certificate, or one in an invalid view change, supports.
  private func trustedForgery(in message: PBFT.NewView) -> NewViewFlaw? {
    let unjustified = Set(message.prePrepares.map(\.assignment.content)).subtracting(
      requiredAssignments(of: message))
    for vote in message.viewChanges {
      for certificate in vote.content.certificates {
        let claimed = certificate.prePrepare.assignment.content
        let proposed = PBFT.Assignment(view: message.view, sequence: claimed.sequence, digest: claimed.digest)
        guard unjustified.contains(proposed) else { continue }
        if let reason = flaw(in: vote, for: message.view) {
          return NewViewFlaw(
            text: "it takes (\(proposed)) from an invalid view change: \(reason)", assignment: proposed,
            signers: [vote.signer])
        }
        guard !isValid(certificate) else { continue }
        return NewViewFlaw(
          text: """
            it takes (\(proposed)) from an invalid certificate in the view change from \(vote.signer): \
            \(flaw(in: certificate))
            """, assignment: proposed, signers: [vote.signer], requirement: .invalidCertificateIgnored)
      }
    }
    return nil
  }

  /// Describes the first pre-prepare that differs from what the certificates require.
  private func wrongAssignment(in message: PBFT.NewView) -> NewViewFlaw {
    let (proposed, required) = (
      message.prePrepares.map(\.assignment.content), requiredAssignments(of: message)
    )
    let index = zip(proposed, required).prefix { $0 == $1 }.count
    guard index < required.count else {
      return NewViewFlaw(
        text: "it proposes (\(proposed[index])), which no valid certificate in its view changes requires",
        assignment: proposed[index])
    }
    let wanted = required[index]
    let difference: Text =
      index < proposed.count
      ? "it proposes (\(proposed[index])) instead of (\(wanted))" : "it leaves out (\(wanted))"
    let prepared = validViewChanges(in: message).flatMap { vote in
      vote.content.certificates.filter(isValid).map {
        (signer: vote.signer, content: $0.prePrepare.assignment.content)
      }
    }.filter { $0.content.sequence == wanted.sequence }
    guard let newest = prepared.max(by: { $0.content.view < $1.content.view }) else {
      return NewViewFlaw(
        text: "\(difference); a gap between the valid certificates gets the null request", assignment: wanted)
    }
    return NewViewFlaw(
      text: """
        \(difference); the newest valid certificate for that sequence number is (\(newest.content)), in the \
        view change from \(newest.signer)
        """, assignment: wanted, signers: [newest.signer])
  }
}
