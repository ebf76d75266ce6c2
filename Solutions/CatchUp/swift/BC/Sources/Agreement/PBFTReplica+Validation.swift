import LabKit

/// What a replica checks before it believes a message.
extension PBFTReplica {
  func isValid(_ request: Signed<PBFT.Request>) -> Bool {
    request.isValid && request.signer == request.content.client
  }

  func isValid(_ proposal: PBFT.PrePrepare) -> Bool {
    let assignment = proposal.assignment
    guard assignment.isValid, assignment.signer == primary(of: assignment.content.view) else { return false }
    // The primary's signature covers only the digest, so the attached request must match it.
    guard assignment.content.digest == proposal.request?.content.digest ?? .null else { return false }
    return proposal.request.map(isValid) ?? true
  }
}
