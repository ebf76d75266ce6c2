import LabKit
import Runner

extension KeyValueClients {
  /// Reads at a replaced leader that still receives replies to its old heartbeats, so that check-quorum does not stop it.
  func readWhileOldRepliesArrive() throws {
    turn(0, to: try cluster.awaitLeader())
    try perform(.put("k0", "before"), by: 0)
    let old = try cluster.awaitLeader()
    let others = trial.nodes.filter { $0 != old }
    // The delay grows in steps too small to look like a failure, until it may exceed any election.
    let limit = trial.choices.next(in: 600...2 * RaftBounds.longestElectionTimeoutMilliseconds)
    for delay in stride(from: 50, through: limit, by: 50) where cluster.isLeader(old) {
      for node in others { trial.command(.setLink(from: node, to: old, .constant(milliseconds: delay))) }
      try trial.advance(milliseconds: 100)
    }
    // The confirmation of an earlier read must not count for a later one either.
    if trial.choices.chance(partsPerMillion: 500_000) {
      turn(1, to: old)
      try tryOnce(.get("k0"), by: 1, withinMilliseconds: 20)
    }
    for node in others { trial.command(.cut(from: old, to: node, true)) }
    _ = try trial.advance(until: { cluster.leader(among: others) != nil }, withinMilliseconds: limit)
    guard let new = cluster.leader(among: others) else { return }
    let answeredBefore = answered
    turn(0, to: new)
    try tryOnce(.put("k0", "after"), by: 0, withinMilliseconds: 500)
    if answered > answeredBefore, cluster.isLeader(old) { trial.reachSituation() }
    turn(1, to: old)
    try tryOnce(.get("k0"), by: 1, withinMilliseconds: limit)
  }
}
