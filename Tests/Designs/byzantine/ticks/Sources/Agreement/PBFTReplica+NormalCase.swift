import LabKit

/// Ordering and executing requests within one view.
extension PBFTReplica {
  mutating func enqueue(_ request: Signed<PBFT.Request>) {
    if group.isValid(request), isNew(request.content), !queue.contains(request) { queue.append(request) }
  }

  mutating func proposeQueue(_ context: inout Context<Self>) {
    for request in queue where proposed.insert(request.content.digest).inserted {
      let assignment = PBFT.Assignment(view: view, sequence: nextSequence, digest: request.content.digest)
      nextSequence += 1
      broadcast(.prePrepare(PBFT.PrePrepare(context.sign(assignment), request: request)), &context)
    }
  }

  mutating func accept(_ proposal: PBFT.PrePrepare, _ context: inout Context<Self>) {
    let assignment = proposal.assignment.content
    guard assignment.view >= view, group.isValid(proposal) else { return }
    guard assignment.view == view, !isChangingView else { return backlog.append(proposal) }
    guard log[assignment].proposal == nil else { return }
    log[assignment].proposal = proposal
    if !isPrimary { broadcast(.prepare(context.sign(assignment)), &context) }
    advance(assignment, &context)
  }

  mutating func record(prepare: Signed<PBFT.Assignment>, _ context: inout Context<Self>) {
    guard group.isValid(prepare: prepare),
      !log[prepare.content].prepares.contains(where: { $0.signer == prepare.signer })
    else { return }
    log[prepare.content].prepares.append(prepare)
    advance(prepare.content, &context)
  }

  mutating func record(commit: PBFT.Assignment, from sender: NodeID, _ context: inout Context<Self>) {
    log[commit].commits.add(commit.digest, from: sender)
    advance(commit, &context)
  }

  private mutating func advance(_ assignment: PBFT.Assignment, _ context: inout Context<Self>) {
    guard assignment.view == view else { return }
    let slot = log[assignment]
    guard let proposal = slot.proposal, proposal.assignment.content == assignment else { return }
    if !slot.isPrepared {
      let matching = slot.prepares.filter { $0.content == assignment }
      guard matching.count >= 2 * group.maxFaulty else { return }
      log[assignment].isPrepared = true
      certificates[assignment.sequence] = PBFT.Certificate(proposal, prepares: matching)
      broadcast(.commit(assignment), &context)
    } else if assignment.sequence > executed, slot.commits.count(for: assignment.digest) >= group.strongQuorum
    {
      committed[assignment.sequence] = proposal
      executeCommitted(&context)
    }
  }

  private mutating func executeCommitted(_ context: inout Context<Self>) {
    while let proposal = committed.removeValue(forKey: executed + 1) {
      executed += 1
      guard let request = proposal.request?.content, isNew(request) else { continue }
      executedTimestamps[request.client] = request.timestamp
      total += request.amount
      context.output(PBFTExecution(request, sequence: executed))
      context.send(.reply(view: view, timestamp: request.timestamp, total: total), to: request.client)
      queue = queue.filter { isNew($0.content) }
      elapsedTicks = 0
      timeoutTicks = Self.firstTimeoutTicks
    }
  }

  private func isNew(_ request: PBFT.Request) -> Bool {
    request.timestamp > executedTimestamps[request.client] ?? 0
  }
}
