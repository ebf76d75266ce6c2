import Checkers
import LabKit
import Runner

/// Scripts in which a follower's replies are lost, so that the leader repeats a request which must reset the election timer.
extension RaftCluster {
  /// Loses a returning follower's replies from its second one on, so that it may hear nothing but the leader's snapshot.
  func loseReplies(of follower: Int, to leader: Int) throws {
    let firstReply = trial.watch(Watch(.received, on: leader, peer: follower)) { [unowned trial] _, _ in
      trial.command(.setLink(from: follower, to: leader, .losingEverything))
    }
    try requireTimerResets(at: follower, by: leader)
    trial.unwatch(firstReply)
    trial.setAllLinks(LinkProfile())
  }

  /// Lets a follower miss an entry and then loses its replies, so that it may have to reject every request.
  func loseRejections() throws {
    let leader = try awaitLeader()
    let follower = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    stopClocks(of: [follower])
    trial.isolate([follower])
    try agree(among: trial.nodes.filter { $0 != follower })
    stopClocks(of: [])
    trial.command(.cut(from: leader, to: follower, false))
    try requireTimerResets(at: follower, by: leader)
    trial.heal()
    try agree()
  }

  /// Watches a follower for one election timeout. It must not start an election right after it has heard from its leader.
  private func requireTimerResets(at follower: Int, by leader: Int) throws {
    var heardMicroseconds = 0
    var campaignMicroseconds: Int?
    let campaigns = StatusCondition(
      field: RaftStatus.Field.role.rawValue, .became, RaftState.Role.candidate.rawValue)
    let watches = [
      trial.watch(Watch(.received, on: follower, peer: leader, maximumHits: 1_000)) { [unowned self] _, _ in
        if campaignMicroseconds == nil, isLeader(leader), term(leader) == term(follower) {
          heardMicroseconds = trial.nowMicroseconds
        }
      },
      trial.watch(Watch(.statusChanged, on: follower, where: [campaigns])) { [unowned trial] _, _ in
        campaignMicroseconds = trial.nowMicroseconds
      },
    ]
    _ = try trial.advance(
      until: { campaignMicroseconds != nil },
      withinMilliseconds: RaftBounds.longestElectionTimeoutMilliseconds)
    for watch in watches { trial.unwatch(watch) }
    guard let campaignMicroseconds else { return }
    try checker.requireTimerReset(
      at: follower, by: leader, silence: (campaignMicroseconds - heardMicroseconds) / 1_000)
  }
}
