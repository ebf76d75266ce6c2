import Checkers
import LabKit
import Runner
import Workloads

/// An operator's requests: leadership transfers and membership changes.
extension RaftCluster {
  @discardableResult
  func administer(_ request: AdminRequest, at node: Int, isStep: Bool = true) -> SentRequest {
    isAdministered = true
    switch request {
    case .add: trial.note(operation: "add-member")
    case .remove: trial.note(operation: "remove-member")
    case .transfer: trial.note(operation: "transfer-leadership")
    }
    return trial.send(RaftRequest.administer(request), to: node, isStep: isStep)
  }

  /// Asks every leader for a transfer or a membership change, of the kinds that a swarm enables.
  func administerAtRandom(_ swarm: Swarm) {
    let changes = swarm.subset("changes", of: ["transfer", "add", "add", "remove", "remove"])
    let isRedundant = swarm.shapeHas("redundant-changes")
    // With compaction, a single member's change could disappear into a snapshot before the checker has seen it.
    let minMembers = !checker.replicatesLedger && swarm.shapeHas("single-member") ? 1 : 2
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

  /// Starts a leadership transfer, then sends requests that the leader and a follower must refuse.
  func interruptTransfer(from leader: Int, to target: Int, follower: Int) throws -> [SentRequest] {
    let transfer = AdminRequest.transfer(to: NodeID(target))
    let first = administer(transfer, at: leader, isStep: false)
    try trial.pass(milliseconds: 1)
    return [
      first, administer(transfer, at: leader, isStep: false),
      administer(transfer, at: follower, isStep: false),
      proposeForReply(to: leader),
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

  /// Adds a node or, if all are members, removes one.
  func requireMembershipChange() throws {
    let members = members(try agreeAmongMembers())
    if let outsider = trial.nodes.first(where: { !members.contains($0) }) {
      _ = try add(outsider, to: members)
    } else {
      _ = try remove(trial.choices.element(of: members), from: members)
    }
  }

  /// Has the leader add a node, and returns the members with it. `reachable` are those of them that are connected.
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

  /// Asks the leader repeatedly, until all reachable nodes report the new members and apply a command.
  private func change(
    _ request: AdminRequest, _ description: Text, at members: [Int], to wanted: [Int], _ reachable: [Int]
  ) throws {
    var requests: [SentRequest] = []
    try insist(
      until: { reachable.allSatisfy { self.members($0) == wanted } }, everyMilliseconds: 200,
      { if let leader = leader(among: members) { requests.append(administer(request, at: leader)) } },
      otherwise: { checker.unfinished(request, description, toward: wanted, reachable: reachable) })
    try agree(among: reachable)
    if extraChecks.contains(.membershipReplies) { try checker.requireReply(toOneOf: requests) }
  }

  /// Waits until the leader of the newest term and all of its members have agreed on a new command, and returns it.
  @discardableResult
  func agreeAmongMembers() throws -> Int {
    let nodes = Array(trial.nodes)
    var commands: [UInt64] = []
    var agreed: Int?
    try insist(
      until: {
        agreed = leader(among: nodes).flatMap { leader in
          let members = self.members(leader)
          let isAgreed = commands.contains { command in members.allSatisfy { hasApplied($0, command) } }
          return isAgreed && !members.isEmpty ? leader : nil
        }
        return agreed != nil
      }, everyMilliseconds: 300,
      { if let leader = leader(among: nodes) { commands.append(propose(to: leader)) } },
      otherwise: checker.notAppliedByMembers)
    guard let agreed else { throw NotExercised("the leader changed just as the command was applied") }
    return agreed
  }

  /// Repeats an attempt until `isDone` holds, and throws a violation if that takes too long.
  func insist(
    until isDone: () -> Bool, everyMilliseconds pause: Int,
    withinMilliseconds limit: Int = RaftBounds.progressSeconds * 1_000, _ attempt: () -> Void,
    otherwise failure: () -> Violation
  ) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while !isDone() {
      guard trial.nowMilliseconds < end else { throw failure() }
      attempt()
      _ = try trial.advance(until: isDone, withinMilliseconds: pause)
    }
  }
}
