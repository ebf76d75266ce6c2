import LabKit

/// Replacing the primary (sections 4.4 and 4.5.2).
extension PBFTReplica {
  /// A request or a new view has taken too long.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    isTimerRunning = false
    timeoutMilliseconds *= 2
    move(to: view + 1, &context)
  }

  mutating func startTimerIfStopped(_ context: inout Context<Self>) {
    if !isTimerRunning { context.setTimer("view", after: .milliseconds(timeoutMilliseconds)) }
    isTimerRunning = true
  }

  mutating func restartTimerIfWaiting(_ context: inout Context<Self>) {
    stopTimer(&context)
    if !waiting.isEmpty { startTimerIfStopped(&context) }
  }

  private mutating func stopTimer(_ context: inout Context<Self>) {
    if isTimerRunning { context.cancelTimer("view") }
    isTimerRunning = false
  }

  private mutating func move(to newView: Int, _ context: inout Context<Self>) {
    (view, isViewActive) = (newView, false)
    accepted = [:]
    stopTimer(&context)
    let own = certificates.sorted { $0.key < $1.key }.map(\.value)
    context.send(.viewChange(context.sign(PBFT.ViewChange(view: view, certificates: own))), to: members)
  }

  mutating func receive(viewChange vote: Signed<PBFT.ViewChange>, _ context: inout Context<Self>) {
    guard vote.content.view >= view, isValid(vote) else { return }
    viewChanges[vote.content.view, default: [:]][vote.signer] = vote
    // One of f + 1 is correct, so it is worth following them before this replica's own timer fires.
    if let next = viewChanges.keys.filter({ $0 > view && voters(from: $0) > maxFaulty }).max() {
      move(to: next, &context)
    }
    guard !isViewActive, voters(from: view) > 2 * maxFaulty else { return }
    startTimerIfStopped(&context)
    let votes = viewChanges[view, default: [:]].values.sorted { $0.signer < $1.signer }
    guard id == primary(of: view), votes.count > 2 * maxFaulty else { return }
    let proposals = carriedOver(by: votes, into: view).map {
      PBFT.PrePrepare(context.sign($0.assignment), request: $0.request)
    }
    let announcement = PBFT.NewView(view: view, viewChanges: votes, prePrepares: proposals)
    context.send(.newView(announcement), to: members.filter { $0 != id })
    enter(announcement, &context)
  }

  /// How many replicas have asked for this view or a later one.
  private func voters(from view: Int) -> Int {
    Set(viewChanges.filter { $0.key >= view }.values.flatMap(\.keys)).count
  }

  /// For each sequence number, the request that was prepared in the highest view, or the null request.
  func carriedOver(
    by votes: [Signed<PBFT.ViewChange>], into view: Int
  ) -> [(assignment: PBFT.Assignment, request: Signed<PBFT.Request>?)] {
    var newest: [Int: PBFT.PrePrepare] = [:]
    for proposal in votes.flatMap(\.content.certificates).map(\.prePrepare) {
      let assignment = proposal.assignment.content
      if assignment.view > newest[assignment.sequence]?.assignment.content.view ?? -1 {
        newest[assignment.sequence] = proposal
      }
    }
    return (0..<(newest.keys.max() ?? 0)).map { index in
      let request = newest[index + 1]?.request
      return (
        PBFT.Assignment(view: view, sequence: index + 1, digest: request?.content.digest ?? .null), request
      )
    }
  }

  mutating func receive(
    newView announcement: PBFT.NewView, from sender: NodeID, _ context: inout Context<Self>
  ) {
    guard announcement.view >= (isViewActive ? view + 1 : view), sender == primary(of: announcement.view)
    else { return }
    if isValid(announcement) { enter(announcement, &context) }
  }

  private mutating func enter(_ announcement: PBFT.NewView, _ context: inout Context<Self>) {
    (view, isViewActive) = (announcement.view, true)
    (accepted, assignedTimestamps) = ([:], [:])
    lastAssigned = announcement.prePrepares.count
    restartTimerIfWaiting(&context)
    // The announcement's own come first, so that an early pre-prepare cannot take one of their sequence numbers.
    let proposals = announcement.prePrepares + early
    early = []
    for proposal in proposals { receive(prePrepare: proposal, &context) }
    proposeWaitingRequests(&context)
  }
}
