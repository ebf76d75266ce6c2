import LabKit

/// Pre-prepare, prepare and commit (section 4.2). A replica sends each of its messages to itself too.
extension PBFTReplica {
  /// A client's request. The primary gives it the next sequence number.
  mutating func receive(request: Signed<PBFT.Request>, _ context: inout Context<Self>) {
    guard isValid(request) else { return }
    if id == primary(of: view) { propose(request, &context) }
  }

  mutating func propose(_ request: Signed<PBFT.Request>, _ context: inout Context<Self>) {
    let (client, timestamp) = (request.content.client, request.content.timestamp)
    // A replayed request must not get a second sequence number.
    guard timestamp > assignedTimestamps[client] ?? 0 else { return }
    assignedTimestamps[client] = timestamp
    lastAssigned += 1
    let assignment = PBFT.Assignment(view: view, sequence: lastAssigned, digest: request.content.digest)
    context.send(.prePrepare(PBFT.PrePrepare(context.sign(assignment), request: request)), to: members)
  }

  /// The primary's proposal. A backup that accepts it sends a prepare.
  mutating func receive(prePrepare proposal: PBFT.PrePrepare, _ context: inout Context<Self>) {
    let assignment = proposal.assignment.content
    guard isValid(proposal), assignment.view == view else { return }
    // A faulty primary may propose two requests for one sequence number. Only the first gets a vote.
    guard accepted[assignment.sequence] == nil else { return }
    accepted[assignment.sequence] = proposal
    if id != primary(of: view) { context.send(.prepare(context.sign(assignment)), to: members) }
    advance(assignment.sequence, &context)
  }

  /// A backup's vote. It may arrive before the pre-prepare.
  mutating func receive(prepare vote: Signed<PBFT.Assignment>, _ context: inout Context<Self>) {
    // The pre-prepare already counts as the primary's vote.
    guard vote.isValid, vote.signer != primary(of: vote.content.view) else { return }
    prepares[vote.content, default: [:]][vote.signer] = vote
    advance(vote.content.sequence, &context)
  }

  /// The sender says that it has a prepared certificate.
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
    if prepared.insert(assignment).inserted { context.send(.commit(assignment), to: members) }
    guard commits[assignment, default: []].count > 2 * maxFaulty else { return }
    committed[sequence] = proposal
    // Requests can commit in any order, but every replica must execute them in the same order.
    while let next = committed[executed + 1] {
      executed += 1
      if let request = next.request { execute(request.content, &context) }
    }
  }

  private mutating func execute(_ request: PBFT.Request, _ context: inout Context<Self>) {
    // A faulty primary may give one request several sequence numbers.
    guard request.timestamp > lastExecuted[request.client] ?? 0 else { return }
    lastExecuted[request.client] = request.timestamp
    total += request.amount
    context.output(PBFTExecution(request, sequence: executed))
    context.send(.reply(view: view, timestamp: request.timestamp, total: total), to: request.client)
  }
}
