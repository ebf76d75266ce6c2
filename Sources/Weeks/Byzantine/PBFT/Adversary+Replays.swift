import LabKit

/// Messages that tell a correct replica nothing new.
extension Adversary {
  /// Shorter than any first timeout.
  static let distractionMilliseconds: Int = 150

  var distracts: Bool { shape.distraction != nil && !tricks.isEmpty && !nodes.faulty.isEmpty }

  /// Sends the seed's distraction once, if it is possible now.
  func distract() {
    switch shape.distraction {
    case nil: break
    case .repeatedRequest: replay(requests.suffix(PBFTRun.clientCount))
    case .repeatedViewChange: if let view = viewChanges.keys.max() { ask(forView: view) }
    case .nullProposal: proposeAfterStopping(nil)
    case .replayedProposal: proposeAfterStopping(proposals.first?.request)
    }
  }

  /// Sends the oldest and the newest requests again, after the clients have their results.
  func replayToIdleReplicas() {
    guard !tricks.isEmpty else { return }
    replay(requests.prefix(1) + requests.dropFirst().suffix(PBFTRun.clientCount))
  }

  /// Has a primary that has stopped propose the oldest requests again.
  func proposeOldestAgain() {
    for old in proposals.prefix(PBFTRun.clientCount) { proposeAfterStopping(old.request) }
  }

  /// Passes on a correct replica's signed vote, which must not count as a second one.
  func forward(_ vote: PBFTMessage) {
    guard shape.forwardsVotes, !tricks.isEmpty, let liar = nodes.faulty.last else { return }
    send(vote, from: liar, to: nodes.correct)
  }

  private func replay(_ requests: ArraySlice<Signed<PBFT.Request>>) {
    guard let liar = nodes.faulty.first else { return }
    for request in requests { send(.request(request), from: liar, to: nodes.correct) }
  }

  private func proposeAfterStopping(_ request: Signed<PBFT.Request>?) {
    guard let (view, next, remaining) = leadership, remaining == 0, viewChanges[view + 1] == nil else {
      return
    }
    leadership?.next += 1
    offer(proposal(request, view: view, sequence: next), to: nodes.correct)
  }
}
