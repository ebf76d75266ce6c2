import LabKit
import Runner
import Workloads

extension RaftCluster {
  /// Leaves two of three nodes: one has the longer log, and the other the newer term. Each rejects the other's pre-vote,
  /// so they elect a leader only if the first learns the newer term from that exchange.
  func electLongerLogFromOlderTerm() throws {
    try agree()
    let old = try awaitLeader()
    let oldTerm = term(old)
    let others = trial.nodes.filter { $0 != old }
    let timeout = RaftBounds.longestElectionTimeoutMilliseconds
    trial.isolate([old])
    propose(to: old)
    try trial.advance(milliseconds: 100)
    trial.crash(old)
    var candidate: Int? { others.first { term($0) > oldTerm } }
    _ = try trial.advance(until: { candidate != nil }, withinMilliseconds: 2 * timeout, stepMilliseconds: 1)
    let survivor = candidate ?? others[0]
    for node in others where node != survivor { trial.crash(node) }
    // Until its election times out, the survivor's RequestVote could still carry the term.
    try trial.advance(milliseconds: timeout)
    trial.heal()
    trial.boot(old)
    try agree(among: [old, survivor])
    try recover()
  }

  /// Restarts the leader while a node that receives nothing asks for pre-votes faster than any election timeout. The others
  /// grant them, so they never start an election if that resets their timers.
  func electDespitePreVotes() throws {
    let leader = try awaitLeader()
    let deaf = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let others = trial.nodes.filter { $0 != deaf }
    for node in others { trial.command(.cut(from: node, to: deaf, true)) }
    setClocks(of: [deaf], driftPartsPerMillion: 1_000_000)
    trial.crash(leader)
    trial.boot(leader)
    try trial.pass(milliseconds: 1)
    try awaitLeader(among: others)
    setClocks(of: [deaf], driftPartsPerMillion: 0)
    trial.heal()
  }
}
