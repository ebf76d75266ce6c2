import LabKit
import Runner
import Workloads

extension RaftCluster {
  /// A node reaches only nodes with a longer log and no leader. They would not vote for it, so it must not campaign.
  func requireQuietLaggard() throws {
    let leader = try awaitLeader()
    let laggard = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let others = trial.nodes.filter { $0 != laggard }
    trial.isolate([laggard])
    try agree(among: others)
    // After a restart they remember no leader. Their clocks almost stop, so that they do not campaign themselves.
    for node in others { trial.crash(node) }
    let voters = others.filter { $0 != leader }
    setClocks(of: voters, driftPartsPerMillion: -999_000)
    trial.boot(voters)
    trial.heal()
    let newest = trial.nodes.map { term($0) }.max() ?? 0
    let timeout = RaftBounds.longestElectionTimeoutMilliseconds
    _ = try trial.advance(until: { self.term(laggard) > newest }, withinMilliseconds: timeout)
    try checker.requireNoElection(by: laggard, beyond: newest, voters: voters)
    setClocks(of: voters, driftPartsPerMillion: 0)
    trial.boot(leader)
    try agree()
  }
}
