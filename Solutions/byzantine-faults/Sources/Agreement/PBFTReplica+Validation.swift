import LabKit

/// What a replica checks before it believes a message.
extension PBFTReplica {
  func isValid(_ request: Signed<PBFT.Request>) -> Bool {
    request.isValid && request.signer == request.content.client
  }

  func isValid(_ proposal: PBFT.PrePrepare) -> Bool {
    let assignment = proposal.assignment
    guard assignment.isValid, assignment.signer == primary(of: assignment.content.view) else { return false }
    guard assignment.content.digest == proposal.request?.content.digest ?? .null else { return false }
    return proposal.request.map(isValid) ?? true
  }

  func isValid(_ certificate: PBFT.Certificate) -> Bool {
    let proposal = certificate.prePrepare.assignment
    let votes = certificate.prepares.filter {
      $0.isValid && $0.content == proposal.content && $0.signer != proposal.signer
    }
    return isValid(certificate.prePrepare) && Set(votes.map(\.signer)).count >= 2 * maxFaulty
  }

  func isValid(_ vote: Signed<PBFT.ViewChange>) -> Bool {
    vote.isValid && vote.content.certificates.allSatisfy(isValid)
  }

  func isValid(_ announcement: PBFT.NewView) -> Bool {
    let votes = announcement.viewChanges
    guard votes.allSatisfy({ isValid($0) && $0.content.view == announcement.view }) else { return false }
    guard Set(votes.map(\.signer)).count > 2 * maxFaulty else { return false }
    let expected = carriedOver(by: votes, into: announcement.view).map(\.assignment)
    return announcement.prePrepares.map(\.assignment.content) == expected
      && announcement.prePrepares.allSatisfy(isValid)
  }
}
