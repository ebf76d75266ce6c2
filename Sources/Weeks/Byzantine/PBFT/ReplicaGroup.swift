import LabKit

/// The replicas of a run, and what makes a message valid among them.
struct ReplicaGroup {
  let size: Int

  var maxFaulty: Int { (size - 1) / 3 }
  var quorum: Int { 2 * maxFaulty + 1 }

  func primary(of view: Int) -> NodeID { NodeID((view % size + size) % size + 1) }

  func isValid(_ proposal: PBFT.PrePrepare) -> Bool {
    let assignment = proposal.assignment
    guard assignment.isValid, assignment.signer == primary(of: assignment.content.view),
      (1...10_000).contains(assignment.content.sequence)
    else { return false }
    guard let request = proposal.request else { return assignment.content.digest == .null }
    return request.isValid && request.signer == request.content.client
      && request.content.digest == assignment.content.digest
  }

  func isValid(_ certificate: PBFT.Certificate) -> Bool {
    let proposal = certificate.prePrepare.assignment
    let signers = certificate.prepares.filter { $0.isValid && $0.content == proposal.content }.map(\.signer)
    return isValid(certificate.prePrepare)
      && Set(signers).subtracting([proposal.signer]).count >= 2 * maxFaulty
  }

  /// What a new view must propose again for each sequence number from 1; nil for the null request.
  ///
  /// An invalid certificate is ignored. A replica may instead ignore the whole message that has it.
  func carriedOver(by votes: [Signed<PBFT.ViewChange>]) -> [Signed<PBFT.Request>?] {
    let proposals = votes.flatMap(\.content.certificates).filter(isValid).map(\.prePrepare)
    let bySequence = Dictionary(grouping: proposals, by: \.assignment.content.sequence)
    return (0..<(bySequence.keys.max() ?? 0)).map { index in
      bySequence[index + 1]?.max { $0.assignment.content.view < $1.assignment.content.view }?.request
    }
  }

  /// Why a new-view message is invalid; nil if it is valid.
  func flaw(in news: PBFT.NewView) -> String? {
    let votes = news.viewChanges.filter { $0.isValid && $0.content.view == news.view }
    let voters = Set(votes.map(\.signer)).count
    guard voters >= quorum else {
      return "it has valid view changes from \(voters) replicas, and needs \(quorum)"
    }
    let wanted = carriedOver(by: votes).enumerated().map {
      PBFT.Assignment(view: news.view, sequence: $0 + 1, digest: $1?.content.digest ?? .null)
    }
    let proposed = news.prePrepares.map(\.assignment.content)
    guard proposed == wanted else { return "it proposes \(proposed), but its certificates require \(wanted)" }
    return news.prePrepares.allSatisfy(isValid) ? nil : "one of its pre-prepares is invalid"
  }
}
