import Checkers
import LabKit
import Runner

extension RaftCluster {
  /// Loses a returning follower's replies from its second one on, so that it may hear nothing but the leader's snapshot.
  func loseReplies(of follower: Int, to leader: Int) throws {
    var heardMicroseconds = 0
    var campaignMicroseconds: Int?
    let campaigns = StatusCondition(
      field: RaftStatus.Field.role.rawValue, .became, RaftState.Role.candidate.rawValue)
    let watches = [
      trial.watch(Watch(.received, on: leader, peer: follower)) { [unowned trial] _, _ in
        trial.command(.setLink(from: follower, to: leader, .losingEverything))
      },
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
    trial.setAllLinks(LinkProfile())
    guard let campaignMicroseconds else { return }
    try checker.requireTimerReset(
      at: follower, by: leader, silence: (campaignMicroseconds - heardMicroseconds) / 1_000)
  }
}
