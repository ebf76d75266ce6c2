import LabKit
import Runner
import Workloads

extension RaftCluster {
  /// A nemesis that aims at the leader, and follows up on elections, snapshots and membership changes.
  func makeNemesis() -> Nemesis {
    let swarm = Swarm(trial)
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
    if swarm.shapeHas("partial-partitions"), nemesis.disturbsNetwork {
      nemesis.add("partial-partition") { [unowned self] _ in cutRandomLinks() }
    }
    return nemesis
  }

  /// Cuts links so that two nodes may both reach a third one but not each other.
  private func cutRandomLinks() {
    guard trial.takesFault(.partition) else { return }
    for first in trial.nodes {
      for second in trial.nodes where first < second {
        let isCut = trial.choices.chance(partsPerMillion: 400_000)
        trial.commandAlways(.cut(from: first, to: second, isCut))
        trial.commandAlways(.cut(from: second, to: first, isCut))
      }
    }
  }

  /// Isolates a leader, whose next entries will conflict. If it must persist its log, it restarts as soon as it commits again.
  private func isolateUntilRepaired(_ leader: Int, by nemesis: Nemesis) {
    trial.isolate([leader])
    guard stage.isDurable, trial.takesFault(.crash) else { return }
    let commits = StatusCondition(
      field: RaftStatus.Field.commitIndex.rawValue, .roseTo, commitIndex(leader) + 1)
    let restart = trial.watch(Watch(.statusChanged, on: leader, where: [commits])) { [unowned trial] hit, _ in
      trial.applyFirst(hit.effects.count)
      trial.commandAlways(.crash(node: leader))
      trial.commandAlways(.boot(node: leader))
    }
    nemesis.followUps.keep(restart)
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
  func injectFaults(rounds: Int) throws {
    let swarm = Swarm(trial)
    let usual = stage.maxProposals
    let limit = swarm.setting("proposals", usual, or: min(1, usual), 2 * usual)
    let nemesis = makeNemesis()
    var bursts = swarm.shapeHas("bursts") ? stage.maxBursts : 0
    let asksAnyNode = stage != .leaderElection && swarm.shapeHas("proposals-to-any-node")
    try nemesis.run(rounds: rounds, milliseconds: 5...400) { milliseconds in
      proposeToLeaders(trial.choices.next(in: 0...limit))
      if bursts > 0, let leader = leader(among: trial.survivors),
        trial.choices.chance(partsPerMillion: 300_000)
      {
        bursts -= 1
        if nemesis.disturbsNetwork, trial.choices.chance(partsPerMillion: 700_000) {
          isolateUntilRepaired(leader, by: nemesis)
        }
        for _ in 0..<trial.choices.next(in: 30...100) { propose(to: leader) }
      }
      if stage == .administration { administerAtRandom(swarm) }
      if asksAnyNode {
        let request = proposeForReply(to: trial.choices.next(in: trial.nodes))
        if extraChecks.contains(.proposalReplies) { try checker.requireReply(toProposal: request) }
      }
      try trial.advance(milliseconds: milliseconds * slowness)
    }
  }
}
