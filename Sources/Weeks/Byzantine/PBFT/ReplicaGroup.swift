import LabKit

/// The replicas of a run, and what makes a message valid among them.
package struct ReplicaGroup {
  static let sequences: ClosedRange<Int> = 1...10_000

  let size: Int

  /// Creates a group of the replicas 1 to `size`.
  package init(size: Int) { self.size = size }

  var maxFaulty: Int { (size - 1) / 3 }
  var quorum: Int { 2 * maxFaulty + 1 }

  func primary(of view: Int) -> NodeID { NodeID((view % size + size) % size + 1) }

  func isValid(_ proposal: PBFT.PrePrepare) -> Bool {
    let assignment = proposal.assignment
    guard assignment.isValid, assignment.signer == primary(of: assignment.content.view),
      Self.sequences.contains(assignment.content.sequence)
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

  /// The view changes in a new-view message that count towards its quorum.
  func validViewChanges(in message: PBFT.NewView) -> [Signed<PBFT.ViewChange>] {
    message.viewChanges.filter { $0.isValid && $0.content.view == message.view }
  }

  /// What a new-view message must propose.
  func requiredAssignments(of message: PBFT.NewView) -> [PBFT.Assignment] {
    carriedOver(by: validViewChanges(in: message)).enumerated().map {
      PBFT.Assignment(view: message.view, sequence: $0 + 1, digest: $1?.content.digest ?? .null)
    }
  }

  func isValid(_ message: PBFT.NewView) -> Bool {
    Set(validViewChanges(in: message).map(\.signer)).count >= quorum
      && message.prePrepares.map(\.assignment.content) == requiredAssignments(of: message)
      && message.prePrepares.allSatisfy(isValid)
  }
}
