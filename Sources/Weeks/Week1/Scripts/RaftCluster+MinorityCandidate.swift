import Checkers
import LabKit
import Runner
import Workloads

extension RaftCluster {
  /// Cuts a node off when it becomes a candidate, with as many others as a minority allows. Their links duplicate messages.
  /// No later pre-vote can succeed there, so their terms must stop rising.
  func requireQuietMinority() throws {
    let old = try awaitLeader()
    var minority: [Int] = []
    let campaigns = StatusCondition(
      field: RaftStatus.Field.role.rawValue, .became, RaftState.Role.candidate.rawValue)
    let watch = trial.watch(Watch(.statusChanged, where: [campaigns])) { [unowned trial] hit, _ in
      minority = [hit.node] + trial.nodes.filter { $0 != hit.node && $0 != old }.prefix(trial.majority - 2)
      trial.partition([minority, trial.nodes.filter { !minority.contains($0) }])
    }
    trial.crash(old)
    let timeout = RaftBounds.longestElectionTimeoutMilliseconds
    _ = try trial.advance(until: { !minority.isEmpty }, withinMilliseconds: 2 * timeout)
    trial.unwatch(watch)
    trial.setAllLinks(LinkProfile(duplicationPartsPerMillion: 1_000_000))
    // A pre-vote that began before the partition may still succeed.
    try trial.pass(milliseconds: timeout)
    let highest = minority.map(term).max() ?? 0
    var riser: Int? { minority.first { term($0) > highest } }
    _ = try trial.advance(until: { riser != nil }, withinMilliseconds: timeout)
    if let riser {
      throw Violation(
        .noElectionWithoutSuccessfulPreVote,
        seen: """
          Every election needs a new pre-vote from a majority. n\(riser) could reach only \(minority.count) of \
          \(trial.nodeCount) nodes, but raised its term to \(term(riser)).
          """,
        nodes: [NodeID(riser)])
    }
    trial.endFaults(restart: trial.restartCrashedNodes)
    try agree()
  }
}
