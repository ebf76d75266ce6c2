import LabKit
import Runner

extension ConsumerClients {
  static let refusal: ServiceMessage = .answer(.refused(generation: 0), call: 0)

  /// Rebalances while a commit is in flight, and delays its refusal until after the next assignment. Some other replies
  /// from the old generation arrive just as late. No further rebalance follows, because it would wake a stuck consumer.
  func rebalanceWithLateReplies() throws {
    trial.cancelHandOver()
    mix.restMilliseconds = 0...50
    let delay = trial.choices.element(of: [150, 400, 900, 2_000])
    let othersPartsPerMillion = trial.choices.element(of: [0, 150_000, 400_000])
    let commit = ServiceMessage.ask(.commit(.dispatch, member: "", generation: 0, offsets: [:]), call: 0).kind
    var hasRebalanced = false
    addIdleMember()
    try work(milliseconds: 300)
    let replies = watchMessages(from: NodeID.log.number, to: service.node) { [unowned self] kind, hit in
      let isLate =
        kind == Self.refusal.kind
        || !hasRebalanced && trial.choices.chance(partsPerMillion: othersPartsPerMillion)
      if isLate { delayReply(of: hit, milliseconds: delay) }
    }
    try work(milliseconds: 400)
    let commits = watchMessages(from: service.node, to: NodeID.log.number) { [unowned self] kind, _ in
      guard kind == commit else { return }
      removeIdleMember(leaving: true)
      hasRebalanced = true
    }
    for _ in 0..<10 where !hasRebalanced { try work(milliseconds: 200) }
    trial.unwatch(commits)
    removeIdleMember(leaving: true)
    try work(milliseconds: 100)
    trial.unwatch(replies)
    try work(milliseconds: delay + 400)
  }

  /// Reacts to each message on a link. `ServiceMessage` fixes the kinds, so they are the same in every design.
  private func watchMessages(
    from sender: Int, to receiver: Int, _ reaction: @escaping (_ kind: String, WatchHit) -> Void
  ) -> Int {
    trial.watch(Watch(.sent, on: sender, peer: receiver, maximumHits: 2_000)) { hit, effect in
      guard let effect, case .send(_, let kind) = hit.effects[effect] else { return }
      reaction(TraceMessage.kind(in: kind), hit)
    }
  }

  private func delayReply(of hit: WatchHit, milliseconds: Int) {
    guard trial.takesFault(.link) else { return }
    let slow = LinkProfile(delayMicroseconds: milliseconds * 1_000...(milliseconds + 50) * 1_000)
    trial.commandAlways(.setLink(from: hit.node, to: service.node, slow))
    trial.applyFirst(hit.effects.count)
    trial.commandAlways(.setLink(from: hit.node, to: service.node, LinkProfile()))
  }
}
