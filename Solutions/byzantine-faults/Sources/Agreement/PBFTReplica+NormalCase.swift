import LabKit

/// Pre-prepare, prepare and commit (section 4.2). A replica sends each of its messages to itself too.
extension PBFTReplica {
  mutating func receive(request: Signed<PBFT.Request>, _ context: inout Context<Self>) {
    let (client, timestamp) = (request.content.client, request.content.timestamp)
    guard isValid(request),
      timestamp > max(lastExecuted[client] ?? 0, waiting[client]?.content.timestamp ?? 0)
    else { return }
    waiting[client] = request
    if isViewActive { startTimerIfStopped(&context) }
    proposeWaitingRequests(&context)
  }

  mutating func proposeWaitingRequests(_ context: inout Context<Self>) {
    guard isViewActive, id == primary(of: view) else { return }
    for (client, request) in waiting.sorted(by: { $0.key < $1.key })
    where request.content.timestamp > assignedTimestamps[client] ?? 0 {
      assignedTimestamps[client] = request.content.timestamp
      lastAssigned += 1
      let assignment = PBFT.Assignment(view: view, sequence: lastAssigned, digest: request.content.digest)
      context.send(.prePrepare(PBFT.PrePrepare(context.sign(assignment), request: request)), to: members)
    }
  }

  mutating func receive(prePrepare proposal: PBFT.PrePrepare, _ context: inout Context<Self>) {
    let assignment = proposal.assignment.content
    guard isValid(proposal), assignment.view >= view else { return }
    guard assignment.view == view, isViewActive else { return early.append(proposal) }
    guard accepted[assignment.sequence] == nil else { return }
    accepted[assignment.sequence] = proposal
    if id != primary(of: view) { context.send(.prepare(context.sign(assignment)), to: members) }
    advance(assignment.sequence, &context)
  }

  mutating func receive(prepare vote: Signed<PBFT.Assignment>, _ context: inout Context<Self>) {
    guard vote.isValid, vote.signer != primary(of: vote.content.view) else { return }
    prepares[vote.content, default: [:]][vote.signer] = vote
    advance(vote.content.sequence, &context)
  }

  mutating func receive(
    commit assignment: PBFT.Assignment, from sender: NodeID, _ context: inout Context<Self>
  ) {
    commits[assignment, default: []].insert(sender)
    advance(assignment.sequence, &context)
  }

  /// Takes a sequence number as far as its votes allow, in whatever order they arrived.
  private mutating func advance(_ sequence: Int, _ context: inout Context<Self>) {
    guard let proposal = accepted[sequence] else { return }
    let assignment = proposal.assignment.content
    let votes = prepares[assignment] ?? [:]
    guard votes.count >= 2 * maxFaulty else { return }
    if certificates[sequence]?.prePrepare != proposal {
      certificates[sequence] = PBFT.Certificate(
        proposal, prepares: votes.values.sorted { $0.signer < $1.signer })
      context.send(.commit(assignment), to: members)
    }
    guard commits[assignment, default: []].count > 2 * maxFaulty else { return }
    committed[sequence] = proposal
    while let next = committed[executed + 1] {
      executed += 1
      if let request = next.request { execute(request.content, &context) }
    }
  }

  private mutating func execute(_ request: PBFT.Request, _ context: inout Context<Self>) {
    guard request.timestamp > lastExecuted[request.client] ?? 0 else { return }
    lastExecuted[request.client] = request.timestamp
    total += request.amount
    context.output(PBFTExecution(request, sequence: executed))
    context.send(.reply(view: view, timestamp: request.timestamp, total: total), to: request.client)
    guard let own = waiting[request.client], own.content.timestamp <= request.timestamp else { return }
    waiting[request.client] = nil
    restartTimerIfWaiting(&context)
  }
}
