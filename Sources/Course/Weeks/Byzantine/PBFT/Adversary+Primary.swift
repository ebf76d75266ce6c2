import LabKit

/// What a faulty primary does within its view.
extension Adversary {
  /// Starts to lead a view. After a few proposals the primary falls silent.
  func lead(view: Int, from sequence: Int) {
    guard !tricks.isDisjoint(with: [.lead, .mislead]) else { return }
    var random = nodes.trial.stream(for: "lead-\(view)")
    leadership = (view, sequence, random.next(in: 1...5))
    for request in random.shuffled(Array(requests.suffix(2))) { propose(request) }
  }

  func propose(_ request: Signed<PBFT.Request>) {
    guard let (view, next, remaining) = leadership, remaining > 0 else { return }
    var random = nodes.trial.stream(for: "propose-\(view)-\(next)")
    let sequence = next + (random.chance(percent: 10) ? 1 : 0)
    leadership = (view, sequence + 1, remaining - 1)
    let honest = proposal(request, view: view, sequence: sequence)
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

  private func offer(_ proposal: PBFT.PrePrepare, to receivers: [NodeID]) {
    send(.prePrepare(proposal), from: proposal.assignment.signer, to: receivers)
    vote(on: proposal)
  }
}
