import LabKit

/// What a faulty primary does within its view.
extension Adversary {
  /// Starts to lead a view. After a few proposals the primary falls silent.
  func lead(view: Int, from sequence: Int) {
    guard !tricks.isDisjoint(with: [.lead, .mislead]) else { return }
    var random = nodes.trial.stream(for: "lead-\(view)")
    var lies = shape.endsAtThreshold ? random.element(of: [1, 1, 2]) : random.next(in: 1...5)
    // Most lies leave a gap, behind which the replicas would never get to the distracting proposals.
    if shape.distraction?.isProposal == true, random.chance(percent: 50) { lies = 0 }
    leadership = (view, sequence, lies + (view == 0 ? shape.honestProposals : 0))
    for request in random.shuffled(Array(requests.suffix(2))) { propose(request) }
  }

  /// Has the faulty primary of view 0 order some requests correctly, and then fall silent.
  func leadCorrectly(requests count: Int) {
    shape.honestProposals = count
    leadership = (view: 0, next: 1, remaining: count)
  }

  func propose(_ request: Signed<PBFT.Request>) {
    guard let (view, next, remaining) = leadership, remaining > 0 else { return }
    var random = nodes.trial.stream(for: "propose-\(view)-\(next)")
    let isHonest = view == 0 && next <= shape.honestProposals
    let sequence = next + (random.chance(percent: 10) && !isHonest ? 1 : 0)
    leadership = (view, sequence + 1, remaining - 1)
    let honest = proposal(request, view: view, sequence: sequence)
    if isHonest { return offer(honest, to: nodes.correct) }
    if shape.endsAtThreshold, remaining == 1 { return offerAtThreshold(honest, &random) }
    if shape.usesNearMisses, tricks.contains(.mislead), random.chance(percent: 60) {
      return misuse(honest, &random)
    }
    let rival = proposal(requests.last { $0 != request }, view: view, sequence: sequence)
    let shuffled = random.shuffled(nodes.correct)
    let cut = random.next(in: 1...shuffled.count - 1)
    let (some, others) = (shuffled[..<cut].sorted(), shuffled[cut...].sorted())
    switch random.next(in: 0...(tricks.contains(.mislead) ? 9 : 4)) {
    case 0...2: offer(honest, to: nodes.correct)
    case 3...4: offer(honest, to: some)
    case 5:
      offer(honest, to: some)
      offer(rival, to: others)
    case 6:
      offer(honest, to: nodes.correct)
      offer(rival, to: nodes.correct)
    case 7: offer(PBFT.PrePrepare(rival.assignment, request: request), to: nodes.correct)
    case 8:
      offer(proposal(forgery(like: request, &random), view: view, sequence: sequence), to: nodes.correct)
    default:
      offer(honest, to: nodes.correct)
      offer(proposal(random.element(of: requests), view: view, sequence: sequence + 1), to: nodes.correct)
      leadership?.next += 1
    }
  }

  /// Leaves a request one prepare short of a certificate, or has too few replicas execute it for its client.
  private func offerAtThreshold(_ proposal: PBFT.PrePrepare, _ random: inout RandomStream) {
    let (primary, isShort) = (proposal.assignment.signer, random.chance(percent: 50))
    let receivers = random.shuffled(nodes.correct).prefix(2 * group.maxFaulty - (isShort ? 1 : 0))
    proposals.append(proposal)
    send(.prePrepare(proposal), from: primary, to: receivers.sorted())
    guard !isShort else { return }
    let executing = receivers.prefix(random.next(in: 1...group.maxFaulty))
    send(.commit(proposal.assignment.content), from: primary, to: executing.sorted())
  }

  /// Spends a sequence number on something that must not be executed, and proposes the request with the next.
  private func misuse(_ honest: PBFT.PrePrepare, _ random: inout RandomStream) {
    let (view, sequence) = (honest.assignment.content.view, honest.assignment.content.sequence)
    if random.chance(percent: 50) {
      for (invalid, receiver) in zip(nearMisses(of: honest), random.shuffled(nodes.correct)) {
        offer(invalid, to: [receiver])
      }
    } else {
      let skipped = random.chance(percent: 75) ? requests.first : nil
      offer(proposal(skipped, view: view, sequence: sequence), to: nodes.correct)
    }
    offer(proposal(honest.request, view: view, sequence: sequence + 1), to: nodes.correct)
    leadership?.next += 1
  }

  func offer(_ proposal: PBFT.PrePrepare, to receivers: [NodeID]) {
    send(.prePrepare(proposal), from: proposal.assignment.signer, to: receivers)
    vote(on: proposal)
  }
}
