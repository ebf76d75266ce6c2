import Checkers
import LabKit
import Runner
import Workloads

/// What whoever runs a cluster does to it.
extension RaftCluster {
  /// The members that the cluster begins with.
  var firstMembers: [Int] { Array(1...trial.firstMembers) }

  /// The members as a node shows them.
  func members(_ node: Int) -> [Int] {
    trial.nodes.filter { trial.statuses[node][7] & (1 << Int64($0 - 1)) != 0 }
  }

  /// Every member shows who the members are, as far as its log tells.
  func requireMembersShown() throws {
    for node in firstMembers where trial.isUp[node] && members(node).isEmpty {
      throw Violation(
        .statusReportsMembers,
        seen:
          "n\(node) reports no members. From stage 1F on, `status` must pass the current members as `members:`.",
        nodes: [NodeID(node)])
    }
  }

  /// Returns the number under which the reply appears.
  @discardableResult
  func administer(_ request: AdminRequest, at node: Int, isStep: Bool = true) -> Int {
    isAdministered = true
    switch request {
    case .add: trial.note(operation: "add-member")
    case .remove: trial.note(operation: "remove-member")
    case .transfer: trial.note(operation: "transfer-leadership")
    }
    return trial.request(RaftRequest.administer(request), to: node, isStep: isStep)
  }

  /// Asks every leader for a transfer or a membership change, of the kinds that a swarm enables.
  func administerAtRandom(_ swarm: Swarm) {
    let changes = swarm.subset("changes", of: ["transfer", "add", "add", "remove", "remove"])
    let isRedundant = swarm.shapeHas("redundant-changes")
    // With compaction, a single member's change could disappear into a snapshot before the checker has seen it.
    let minMembers = !replicatesLedger && swarm.shapeHas("single-member") ? 1 : 2
    for node in trial.nodes where isLeader(node) {
      let other = trial.choices.next(in: trial.nodes)
      let members = members(node)
      switch trial.choices.element(of: changes) {
      case "transfer": administer(.transfer(to: NodeID(other)), at: node)
      case "add" where !members.contains(other) || isRedundant: administer(.add(NodeID(other)), at: node)
      case "remove" where (members.contains(other) || isRedundant) && members.count > minMembers:
        administer(.remove(NodeID(other)), at: node)
      default: break
      }
    }
  }

  /// Starts a leadership transfer, then sends requests that the leader and a follower must turn down.
  func interruptTransfer(from leader: Int, to target: Int, follower: Int) throws -> [(
    node: Int, request: Int
  )] {
    let transfer = AdminRequest.transfer(to: NodeID(target))
    let first = administer(transfer, at: leader, isStep: false)
    try trial.pass(milliseconds: 1)
    return [
      (leader, first), (leader, administer(transfer, at: leader, isStep: false)),
      (follower, administer(transfer, at: follower, isStep: false)), (leader, proposeForReply(to: leader)),
    ]
  }

  /// Deposes a leader during a transfer to an unreachable node, makes it the leader again, and requires it to accept commands.
  func reElectAfterInterruptedTransfer() throws {
    let first = try awaitLeader()
    let target = trial.choices.element(of: trial.nodes.filter { $0 != first })
    let others = trial.nodes.filter { $0 != target }
    trial.isolate([first, target])
    propose(to: first)
    // A transfer must still be in progress whenever the leader steps down.
    for _ in 0..<20 where leader(among: others) == first {
      try trial.advance(milliseconds: 50)
      administer(.transfer(to: NodeID(target)), at: first)
    }
    trial.isolate([target])
    try agree(among: others)
    let second = try awaitLeader(among: others)
    if second != first { administer(.transfer(to: NodeID(first)), at: second) }
    try trial.advance(milliseconds: 200)
    try agree(among: others)
  }

  /// Requires a reply to each request. Their nodes have stayed up.
  func requireReplies(to requests: [(node: Int, request: Int)]) throws {
    func silent() -> Int? { requests.first { trial.replies[$0.request] == nil }?.node }
    _ = try trial.advance(until: { silent() == nil }, withinMilliseconds: RaftBounds.abandonMilliseconds)
    guard let node = silent() else { return }
    throw Violation(
      .transferRequestsGetReplies,
      seen:
        """
        Each request needs a reply: `.accepted`, `.refused` or `.notLeader`. n\(node) did not reply to a \
        transfer request, or to a proposal during the transfer.
        """,
      nodes: [NodeID(node)])
  }

  /// Adds a node or, if all are members, removes one.
  func requireMembershipChange() throws {
    let members = members(try agreeAmongMembers())
    if let outsider = trial.nodes.first(where: { !members.contains($0) }) {
      _ = try add(outsider, to: members)
    } else {
      _ = try remove(trial.choices.element(of: members), from: members)
    }
  }

  /// Has the leader add a node, and returns the members with it. `reachable` are those of them that nothing keeps away.
  func add(_ node: Int, to members: [Int], reachable: [Int]? = nil) throws -> [Int] {
    let wanted = (members + [node]).sorted()
    try change(.add(NodeID(node)), "add n\(node)", at: members, to: wanted, reachable ?? wanted)
    return wanted
  }

  /// Has the leader remove a node, and returns the members without it.
  func remove(_ node: Int, from members: [Int]) throws -> [Int] {
    let wanted = members.filter { $0 != node }
    try change(.remove(NodeID(node)), "remove n\(node)", at: members, to: wanted, wanted)
    return wanted
  }

  /// Asks the leader again and again, until everyone in reach shows the new members and they agree.
  private func change(
    _ request: AdminRequest, _ words: Text, at members: [Int], to wanted: [Int], _ reachable: [Int]
  ) throws {
    try insist(
      until: { reachable.allSatisfy { self.members($0) == wanted } }, everyMilliseconds: 200,
      { if let leader = self.leader(among: members) { self.administer(request, at: leader) } },
      otherwise: {
        Violation(
          .noProgressMembershipDoesNotChange,
          seen:
            """
            The leader was repeatedly asked to \(words), but the change did not complete within \
            \(RaftBounds.progressSeconds) s without new faults. Nodes: \(self.describeMembers(wanted))
            """,
          subjects: request.subjects,
          nodes: self.leaderFirst(
            trial.nodes.filter { self.isLeader($0) || (reachable.contains($0) && self.members($0) != wanted) }
          ))
      })
    try agree(among: reachable)
  }

  func describeMembers(_ nodes: [Int]) -> Text {
    nodes.map { node -> Text in
      let names = members(node).map { "n\($0)" }.joined(separator: " ")
      let shown: Text = names.isEmpty ? "none" : Text(verbatim: names)
      return "\(describe([node])), members \(shown)"
    }.joined(by: "; ")
  }

  /// Waits until the leader of the newest term and all of its members have agreed on a new command, and returns it.
  @discardableResult
  func agreeAmongMembers() throws -> Int {
    let nodes = Array(trial.nodes)
    var mine: [UInt64] = []
    var agreed: Int?
    try insist(
      until: {
        agreed = self.leader(among: nodes).flatMap { leader in
          let members = self.members(leader)
          let isAgreed = mine.contains { command in members.allSatisfy { self.hasApplied($0, command) } }
          return isAgreed && !members.isEmpty ? leader : nil
        }
        return agreed != nil
      }, everyMilliseconds: 300,
      { if let leader = self.leader(among: nodes) { mine.append(self.propose(to: leader)) } },
      otherwise: {
        let members = self.leader(among: nodes).map(self.members) ?? nodes
        return Violation(
          .membersApplyCommands,
          seen:
            """
            No command was applied by a leader and all of its members within \(RaftBounds.progressSeconds) s \
            without faults. Nodes: \(self.describeMembers(nodes))
            """,
          subjects: self.stalledEntry(among: members), nodes: self.stalledNodes(among: members))
      })
    guard let agreed else { throw NotExercised("the leader changed just as the command was applied") }
    return agreed
  }

  /// Tries again and again until `isDone` holds. Throws what is to be said if that takes too long.
  func insist(
    until isDone: () -> Bool, everyMilliseconds pause: Int,
    withinMilliseconds limit: Int = RaftBounds.progressSeconds * 1_000, _ attempt: () -> Void,
    otherwise violation: () -> Violation
  ) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while !isDone() {
      guard trial.nowMilliseconds < end else { throw violation() }
      attempt()
      _ = try trial.advance(until: isDone, withinMilliseconds: pause)
    }
  }

  /// Nothing fails, and the leader and its term stay.
  func requireStable(_ leader: Int, milliseconds: Int, disruptor: Int, because: Text) throws {
    let term = term(leader)
    let stays = { self.isLeader(leader) && self.term(leader) == term }
    _ = try trial.advance(until: { !stays() }, withinMilliseconds: milliseconds)
    guard stays() else {
      throw Violation(
        .leaderIsNotDisrupted,
        seen:
          """
          n\(leader) lost its leadership of term \(term), although a majority could always reach it. \
          \(because) Nodes: \(describe(Array(trial.nodes)))
          """,
        nodes: [NodeID(leader), NodeID(disruptor)])
    }
  }
}
