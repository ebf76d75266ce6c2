import Checkers
import LabKit
import Runner
import Workloads

/// What stage 1F's scripts require.
extension RaftChecker {
  func requireTransfer(from leader: Int, to target: Int, term: Int, since start: Int) throws {
    try require(
      isLeader(target) && self.term(target) == term + 1, .leadershipTransfer,
      """
      n\(leader), leader of term \(term), was asked to transfer leadership to n\(target). After \
      \(trial.nowMilliseconds - start) ms without faults, the target is not leader of the next term. \
      Nodes: \(describe(Array(trial.nodes)))
      """, about: [Subject(.member, NodeID(target))], at: [leader, target])
  }

  func stuckTransfer(from leader: Int, to target: Int, among others: [Int], afterMilliseconds elapsed: Int)
    -> Violation
  {
    violation(
      .noProgressLeadershipTransferIsStuck,
      """
      n\(leader) was asked to transfer leadership to n\(target), which is unreachable. No new command \
      was applied in the next \(elapsed) ms. Nodes: \(describe(others))
      """, about: [Subject(.member, NodeID(target))], at: [leader, target])
  }

  func requireTerm(_ term: Int, atIsolated away: Int) throws {
    try require(
      self.term(away) == term, .noElectionWithoutSuccessfulPreVote,
      """
      n\(away) was isolated for 4 s and could not win a pre-vote, but raised its term from \(term) to \
      \(self.term(away)).
      """, at: [away])
  }

  /// From now on, no leader may become a candidate without stepping down first.
  func forbidLeadersToCampaign() {
    statusChanged = { [unowned self] node, before, after in
      guard before[0] == 2, after[0] == 1, after[1] > before[1] else { return }
      throw violation(
        .leaderDoesNotStartElection,
        "n\(node) went directly from leader of term \(before[1]) to candidate in term \(after[1]).",
        at: [node])
    }
  }

  func requireStepDown(ofRemoved old: Int) throws {
    try require(
      trial.advance(
        until: { !isLeader(old) }, withinMilliseconds: RaftBounds.progressSeconds * 1_000),
      .removedLeaderStepsDown,
      "n\(old) is still leader, although its removal from the cluster is committed.",
      about: [Subject(.member, NodeID(old))], at: [old])
  }

  func requireRollback(to members: [Int], without spare: Int) throws {
    for node in members where self.members(node) != members {
      throw violation(
        .discardedMembershipChangeIsRolledBack,
        """
        The entry that added n\(spare) was removed from the log, but a node did not return to the \
        previous membership. Nodes: \(describeMembers(members))
        """, expected: "the members \(names(members.map { NodeID($0) }))",
        about: [Subject(.member, NodeID(spare))], at: [node])
    }
  }

  func requireRestoredMembers(_ members: [Int]) throws {
    for node in members where self.members(node) != members {
      throw violation(
        .snapshotIncludesMembership,
        """
        A node reports the wrong members after restarting from its snapshot. Nodes: \
        \(describeMembers(members))
        """, expected: "the members \(names(members.map { NodeID($0) }))",
        about: [Subject(.member, NodeID(trial.nodeCount))], at: [node])
    }
  }

  func requireNoElection(by laggard: Int, beyond newest: Int, voters: [Int]) throws {
    // It may have learned a newer term from another candidate. Only a candidate votes for itself.
    try require(
      term(laggard) <= newest || vote(laggard) != laggard, .preVoteComparesLogs,
      """
      n\(laggard) lacks an entry that all reachable nodes have, so it could not win a pre-vote. The \
      highest term was \(newest), but it started an election in term \(term(laggard)).
      """, at: [laggard] + voters)
  }

  func requireSteadyTerms(in minority: [Int], forMilliseconds timeout: Int) throws {
    let highest = minority.map(term).max() ?? 0
    var riser: Int? { minority.first { term($0) > highest } }
    _ = try trial.advance(until: { riser != nil }, withinMilliseconds: timeout)
    if let riser {
      throw violation(
        .noElectionWithoutSuccessfulPreVote,
        """
        Every election needs a new pre-vote from a majority. n\(riser) could reach only \(minority.count) of \
        \(trial.nodeCount) nodes, but raised its term to \(term(riser)).
        """, at: [riser])
    }
  }

  /// Requires every member to report the members.
  func requireMembersShown() throws {
    for node in firstMembers where trial.isUp[node] && members(node).isEmpty {
      throw violation(
        .statusReportsMembers,
        "n\(node) reports no members. From stage 1F on, `status` must pass the current members as `members:`.",
        at: [node])
    }
  }

  /// Lets time pass, during which a leader must keep its term.
  func requireStable(_ leader: Int, milliseconds: Int, disruptor: Int, because: Text) throws {
    let term = term(leader)
    func stays() -> Bool { self.isLeader(leader) && self.term(leader) == term }
    _ = try trial.advance(until: { !stays() }, withinMilliseconds: milliseconds)
    try require(
      stays(), .leaderIsNotDisrupted,
      """
      n\(leader) lost its leadership of term \(term), although a majority could always reach it. \
      \(because) Nodes: \(describe(Array(trial.nodes)))
      """, at: [leader, disruptor])
  }

  /// Requires a reply to each request. Their nodes have stayed up.
  func requireReplies(to requests: [SentRequest]) throws {
    func silent() -> Int? { requests.first { !$0.isAnswered }?.node }
    _ = try trial.advance(until: { silent() == nil }, withinMilliseconds: RaftBounds.abandonMilliseconds)
    guard let node = silent() else { return }
    throw violation(
      .transferRequestsGetReplies,
      """
      Each request needs a reply: `.accepted`, `.refused` or `.notLeader`. n\(node) did not reply to a \
      transfer request, or to a proposal during the transfer.
      """, at: [node])
  }

  /// Requires a reply to one of the requests for a membership change that has taken effect.
  func requireReply(toOneOf requests: [SentRequest]) throws {
    guard let last = requests.last else { return }
    try require(
      trial.advance(
        until: { requests.contains { $0.isAnswered || $0.isInterrupted } },
        withinMilliseconds: RaftBounds.progressSeconds * 1_000),
      .membershipRequestsGetReplies,
      "n\(last.node) changed the members, but never replied to the request for that change.", in: last)
  }

  /// A node that has accepted a removal, and has heard from no other leader since, must have that change in its log.
  func requireRemoval(of member: Int, ifAccepted request: SentRequest) throws {
    guard case .accepted = try request.reply(as: RaftReply.self) else { return }
    try require(
      !members(request.node).contains(member), .membershipRequestsGetReplies,
      "n\(request.node) replied `.accepted` to the removal of n\(member), but still reports that node as a member.",
      about: [Subject(.member, NodeID(member))], in: request)
  }

  func unfinished(_ change: AdminRequest, _ description: Text, toward wanted: [Int], reachable: [Int])
    -> Violation
  {
    violation(
      .noProgressMembershipDoesNotChange,
      """
      The leader was repeatedly asked to \(description), but the change did not complete within \
      \(RaftBounds.progressSeconds) s without new faults. Nodes: \(describeMembers(wanted))
      """, about: change.subjects,
      at: leaderFirst(
        trial.nodes.filter { isLeader($0) || (reachable.contains($0) && members($0) != wanted) }
      ))
  }

  func notAppliedByMembers() -> Violation {
    let nodes = Array(trial.nodes)
    let members = leader(among: nodes).map(self.members) ?? nodes
    return violation(
      .membersApplyCommands,
      """
      No command was applied by a leader and all of its members within \(RaftBounds.progressSeconds) s \
      without faults. Nodes: \(describeMembers(nodes))
      """, about: stalledEntry(among: members), at: stalledNodes(among: members))
  }
}
