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
    try checker.requireSteadyTerms(in: minority, forMilliseconds: timeout)
    trial.healNetwork()
    trial.restartCrashedNodes()
    try agree()
  }
}
