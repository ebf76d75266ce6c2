import LabKit
import Runner

extension RaftCluster {
  /// Starts the cluster so that the first candidate's votes arrive during a later election, whose requests are lost.
  func deliverVotesInLaterTerm() throws {
    let candidate = trial.choices.next(in: trial.nodes)
    let voters = trial.nodes.filter { $0 != candidate }
    let delay = RaftBounds.longestElectionTimeoutMilliseconds + 100
    trial.boot(trial.nodes)
    stopClocks(of: voters)
    let votes = StatusCondition(field: RaftStatus.Field.vote.rawValue, .became, candidate)
    let watches = voters.map { voter in
      trial.watch(Watch(.statusChanged, on: voter, where: [votes])) { [unowned trial] _, _ in
        trial.command(.setLink(from: voter, to: candidate, .constant(milliseconds: delay)))
        trial.command(.cut(from: candidate, to: voter, true))
      }
    }
    try trial.advance(milliseconds: 2 * delay)
    if isCandidate(candidate), voters.allSatisfy({ vote($0) == candidate && term($0) < term(candidate) }) {
      trial.reachSituation()
    }
    for watch in watches { trial.unwatch(watch) }
    stopClocks(of: [])
    try endFaults()
    try awaitLeader()
  }
}
