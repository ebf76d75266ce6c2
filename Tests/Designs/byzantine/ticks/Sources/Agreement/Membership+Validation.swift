import LabKit

/// The checks on messages that need no state of a replica.
extension Membership {
  func isValid(_ request: Signed<PBFT.Request>) -> Bool {
    request.isValid && request.signer == request.content.client
  }

  func isValid(_ proposal: PBFT.PrePrepare) -> Bool {
    let signed = proposal.assignment
    guard signed.isValid, signed.signer == primary(of: signed.content.view) else { return false }
    guard let request = proposal.request else { return signed.content.digest == .null }
    return isValid(request) && request.content.digest == signed.content.digest
  }

  func isValid(prepare: Signed<PBFT.Assignment>) -> Bool {
    prepare.isValid && prepare.signer != primary(of: prepare.content.view)
  }

  func isValid(_ certificate: PBFT.Certificate) -> Bool {
    let assignment = certificate.prePrepare.assignment.content
    let matching = certificate.prepares.filter { isValid(prepare: $0) && $0.content == assignment }
    return isValid(certificate.prePrepare) && Set(matching.map(\.signer)).count >= 2 * maxFaulty
  }

  func isValid(_ message: PBFT.NewView) -> Bool {
    let changes = message.viewChanges.filter { $0.isValid && $0.content.view == message.view }
    return Set(changes.map(\.signer)).count >= strongQuorum && message.prePrepares.allSatisfy(isValid)
      && message.prePrepares.map(\.assignment.content) == plan(message.view, from: changes).map(\.assignment)
  }

  /// What a view must propose first, given the view changes that start it.
  func plan(_ view: Int, from changes: [Signed<PBFT.ViewChange>]) -> [(
    assignment: PBFT.Assignment, request: Signed<PBFT.Request>?
  )] {
    let prepared = changes.flatMap(\.content.certificates).filter(isValid).map(\.prePrepare)
      .sorted { $0.assignment.content.view > $1.assignment.content.view }
    let highest = prepared.map(\.assignment.content.sequence).max() ?? 0
    return stride(from: 1, through: highest, by: 1).map { sequence in
      let request = prepared.first { $0.assignment.content.sequence == sequence }?.request
      return (
        PBFT.Assignment(view: view, sequence: sequence, digest: request?.content.digest ?? .null), request
      )
    }
  }
}
