import Checkers
import LabKit
import Runner

extension RaftCluster {
  /// Loses a returning follower's replies from its second one on, so that it may hear nothing but the leader's snapshot.
  func loseReplies(of follower: Int, to leader: Int) throws {
    var (heardMicroseconds, campaignMicroseconds) = (0, Int?.none)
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
    // No election timeout is as short as the shortest heartbeat interval.
    guard let silence = campaignMicroseconds.map({ ($0 - heardMicroseconds) / 1_000 }),
      silence < RaftBounds.heartbeatMilliseconds.lowerBound
    else { return }
    throw Violation(
      .healthyLeaderStaysLeader.headed(
        "The leader's requests reset the election timer",
        rule: "Every request from the leader, InstallSnapshot included, must reset the election timer."),
      seen: "n\(follower) started an election only \(silence) ms after it heard from the leader n\(leader).",
      nodes: [NodeID(follower), NodeID(leader)])
  }
}
