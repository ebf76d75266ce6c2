import LabKit
import Runner
import Workloads

extension RaftCluster {
  /// A nemesis that aims at the leader, and follows up on elections, snapshots and membership changes.
  func nemesis(_ swarm: Swarm) -> Nemesis {
    let nodes = Array(trial.nodes)
    let nemesis = Nemesis(swarm, FaultTargets(crashable: stage.isDurable ? nodes : [], connected: nodes))
    nemesis.preferredVictim = { self.leader(among: nodes) }
    nemesis.lasting.maxOutageSeconds = 60
    // Where the members change, a cluster may shrink until it needs every one of them.
    if stage != .administration, trial.nodeCount > 2 { nemesis.lasting.expendable = nodes }
    nemesis.followUps.add("election", Self.election)
    for (name, field) in [("snapshot", RaftStatus.Field.snapshotIndex), ("membership-change", .members)] {
      nemesis.followUps.add(
        name, Watch(.statusChanged, where: [StatusCondition(field: field.rawValue, .changed)]))
    }
    nemesis.didRestartWithDelayedMessages = { node in
      if self.leader(among: nodes) == node { self.favourInNextElection(node) }
    }
    return nemesis
  }

  static var election: Watch {
    let role = RaftStatus.Field.role.rawValue
    return Watch(
      .statusChanged, where: [StatusCondition(field: role, .became, RaftState.Role.leader.rawValue)])
  }

  /// Lets a node's election timeout expire first. Its clock is right again before any new leader can rely on a lease.
  func favourInNextElection(_ node: Int) {
    setClocks(of: [node], driftPartsPerMillion: 1_000_000)
    trial.watch(Self.election) { [unowned self] hit, _ in
      setClocks(of: [node], driftPartsPerMillion: 0)
      if hit.node == node { trial.note(situation: "leader-re-elected") }
    }
  }

  /// Restarts a long-serving leader, lets it win again, and waits until messages from its previous term have arrived.
  func reElectWithDelayedMessages() throws {
    let delay = 1_000
    try trial.advance(milliseconds: 2 * delay)
    let leader = try awaitLeader()
    let slow = LinkProfile(delayMicroseconds: delay * 1_000...delay * 1_000)
    for peer in trial.nodes where peer != leader { trial.command(.setLink(from: leader, to: peer, slow)) }
    try trial.advance(milliseconds: 60)
    trial.setAllLinks(LinkProfile())
    trial.crash(leader)
    trial.boot(leader)
    favourInNextElection(leader)
    try trial.advance(milliseconds: delay + 20)
  }

  /// Proposes commands to every leader while the nemesis runs. In 1F, it also asks for transfers and membership changes.
  func endureFaults(rounds: Int) throws {
    let (swarm, usual) = (Swarm(trial), stage.maxProposals)
    let limit = swarm.setting("proposals", usual, or: min(1, usual), 2 * usual)
    try nemesis(swarm).run(rounds: rounds, milliseconds: 5...400) { milliseconds in
      proposeToLeaders(trial.choices.next(in: 0...limit))
      if stage == .administration { administerAtRandom(swarm) }
      try trial.advance(milliseconds: milliseconds)
    }
  }
}
