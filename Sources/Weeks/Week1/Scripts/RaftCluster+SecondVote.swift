import LabKit
import Runner

extension RaftCluster {
  /// Three candidates of one term ask the same voter in turn, and it restarts after each. The first has an old log, so the
  /// voter is already in that term when it grants its vote. With five nodes, none of them can win.
  func requestVotesAcrossRestarts() throws {
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    trial.boot(trial.nodes)
    let leader = try awaitLeader()
    let candidates = Array(nodes.filter { $0 != leader }.prefix(3))
    trial.crash(candidates[0])
    try agree(among: nodes.filter { $0 != candidates[0] })
    let (voter, oldTerm) = (leader, term(leader))
    trial.isolate(nodes)
    for node in nodes { trial.crash(node) }
    trial.boot(nodes)
    for candidate in candidates {
      stopClocks(of: nodes.filter { $0 != candidate })
      trial.isolate(nodes.filter { $0 != candidate && $0 != voter })
      _ = try trial.advance(
        until: { term(candidate) > oldTerm },
        withinMilliseconds: RaftBounds.longestElectionTimeoutMilliseconds)
      stopClocks(of: nodes)
      try trial.advance(milliseconds: Self.roundMilliseconds)
      trial.crash(voter)
      trial.boot(voter)
    }
    try endScript()
  }
}
