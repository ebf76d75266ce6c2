import LabKit

/// Leaving a view and entering the next.
extension PBFTReplica {
  mutating func leave(for nextView: Int, _ context: inout Context<Self>) {
    view = nextView
    isChangingView = true
    elapsedTicks = 0
    timeoutTicks *= 2
    let proof = certificates.sorted { $0.key < $1.key }.map(\.value)
    broadcast(.viewChange(context.sign(PBFT.ViewChange(view: view, certificates: proof))), &context)
  }

  mutating func record(_ change: Signed<PBFT.ViewChange>, _ context: inout Context<Self>) {
    guard change.isValid, change.content.view > viewChanges[change.signer]?.content.view ?? 0 else { return }
    viewChanges[change.signer] = change
    let ahead = viewChanges.values.map(\.content.view).filter { $0 > view }.sorted(by: >)
    if let target = ahead.dropFirst(group.maxFaulty).first { leave(for: target, &context) }
    if isPrimary, isChangingView { announceView(&context) }
  }

  private mutating func announceView(_ context: inout Context<Self>) {
    let changes = group.members.compactMap { viewChanges[$0] }.filter { $0.content.view == view }
    guard changes.count >= group.strongQuorum else { return }
    let proposals = group.plan(view, from: changes).map {
      PBFT.PrePrepare(context.sign($0.assignment), request: $0.request)
    }
    broadcast(.newView(PBFT.NewView(view: view, viewChanges: changes, prePrepares: proposals)), &context)
  }

  mutating func enter(_ message: PBFT.NewView, from sender: NodeID, _ context: inout Context<Self>) {
    guard message.view > view || message.view == view && isChangingView else { return }
    guard sender == group.primary(of: message.view), group.isValid(message) else { return }
    view = message.view
    isChangingView = false
    elapsedTicks = 0
    log.discard(before: view)
    proposed = Set(message.prePrepares.map(\.assignment.content.digest))
    nextSequence = message.prePrepares.count + 1
    let proposals = message.prePrepares + backlog
    backlog = []
    for proposal in proposals { accept(proposal, &context) }
  }
}
