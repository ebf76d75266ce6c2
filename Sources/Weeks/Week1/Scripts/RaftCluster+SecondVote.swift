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

  /// Two sides of a partition need the same voter for a majority. It restarts when it has sent its first vote, before any later write.
  ///
  /// Its links are so slow that both candidates' pre-votes arrive before either's RequestVote, and those before a heartbeat.
  func electOnBothSidesOfVoter() throws {
    trial.boot(trial.nodes)
    try awaitLeader()
    try agree()
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    let voter = nodes[0]
    let sides = [nodes[1..<trial.majority], nodes[trial.majority...]].map(Array.init)
    let timeout = RaftBounds.longestElectionTimeoutMilliseconds
    let delay = timeout + Self.roundMilliseconds
    trial.isolate(nodes)
    for node in nodes { trial.crash(node) }
    trial.boot(nodes)
    stopClocks(of: nodes)
    try trial.advance(milliseconds: Self.roundMilliseconds)
    trial.partition(sides.map { $0 + [voter] })
    for candidate in sides.map({ $0[0] }) {
      trial.command(
        .setLink(from: candidate, to: voter, LinkProfile(delayMicroseconds: 1_000 * delay...1_000 * delay)))
      stopClocks(of: nodes.filter { $0 != candidate })
      let campaign = trial.watch(Watch(.sent, on: candidate)) { _, _ in }
      _ = try trial.advance(until: { trial.hits(of: campaign) > 0 }, withinMilliseconds: timeout)
      trial.unwatch(campaign)
    }
    stopClocks(of: nodes)
    let crashes = StatusCrashes(
      trial, of: voter, whenChanged: [.term, .vote], partsPerMillion: 1_000_000, at: [.afterLastSend])
    _ = try trial.advance(until: { !trial.isUp[voter] }, withinMilliseconds: 2 * delay, stepMilliseconds: 4)
    try crashes.end()
    trial.boot(voter)
    try trial.advance(milliseconds: delay)
    try endScript()
  }
}
