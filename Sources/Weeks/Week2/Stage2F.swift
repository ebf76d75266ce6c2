import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 2F: members come and go (Karger and others, 1997; DeCandia and others, 2007, 4.2 and 4.8; Ongaro and Ousterhout, 2014, 6).
  static let growing = Stage(
    "2F", "Membership changes", needs: ["2C"], hours: 9, isBonus: true,
    scenarios: [join, leave, lost, stale, crash, balance, churn])

  private static let settling: Text =
    "each view is settled within \(StoreBounds.settleMilliseconds / 1_000) s"

  private static let join = Scenario(
    "2F.join", "a node joins and serves the keys handed off to it", points: 4, bound: settling,
    seeds: 48, program: "store",
    clusterSizes: [3, 4, 5], spareNodes: 2, recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 8, busyKeys: 4, quorums: [(2, 2), (3, 1)], restMilliseconds: 0...150),
      level: .membership)
    return clients
  } script: { trial, clients in
    try clients.begin()
    let service = clients.viewService
    let asksStaleMember = Swarm(trial).choosesScript("stale-member", oneIn: 2)
    for node in [trial.nodeCount - 1, trial.nodeCount] {
      try clients.work(milliseconds: 300)
      let members = trial.choices.shuffled(service.members)
      service.first = members[0]
      var staleReads: [SentRequest] = []
      switch asksStaleMember ? 2 : trial.choices.next(in: 0...2) {
      case 0:
        // Some of those who hold keys cannot reach the new node for a time; the others can.
        for member in members.prefix(trial.choices.next(in: 1...2)) {
          trial.command(.cut(from: member, to: node, true))
          trial.command(.cut(from: node, to: member, true))
        }
      case 1:
        // One of them hears nothing at all: what it hands over then is out of date.
        trial.isolate([members[0]])
      default:
        // One of them is behind and reaches the new node alone. What these two say before the others have handed
        // the keys over counts no longer when the change is closed.
        try clients.ask(members[0], thatIsBehindAndReaches: node)
        staleReads = (0..<clients.behaviour.clients).compactMap(clients.pendingRequest)
      }
      let end = trial.choices.next(in: 500...3_000)
      try clients.change(service, to: service.members + [node]) { milliseconds in
        if service.next == nil, staleReads.contains(where: { !$0.isAnswered }) {
          trial.reachSituation()
        }
        if milliseconds >= end { trial.heal() }
        return milliseconds < end
      }
      trial.heal()
      try clients.requireKnowledge(service)
    }
    try clients.close()
  }
  .reaching("a read on a stale member is still pending when the change closes")

  private static let leave = Scenario(
    "2F.leave", "a node leaves without losing data", points: 3, bound: settling, seeds: 48, program: "store",
    clusterSizes: [5, 6], recovers: false
  ) { trial in
    if Swarm(trial).choosesScript("repeated-view", oneIn: 4) {
      return StoreClients.movingOneKey(trial, writeQuorum: 2)
    }
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 8, busyKeys: 4, quorums: [(1, 3), (2, 2)], restMilliseconds: 0...150),
      level: .membership)
    return clients
  } script: { trial, clients in
    try clients.begin()
    let service = clients.viewService
    if clients.movesOneKey { return try clients.removeWithRepeatedView(service) }
    let leavers = trial.choices.shuffled(service.members).prefix(2)
    for node in leavers {
      try clients.work(milliseconds: 200)
      try clients.settle()
      try clients.writeRestingKeys(through: node)
      // What it takes in last the others do not hear of before it is told to go.
      trial.isolate([node])
      for key in 0..<4 { try clients.write(key, by: key, through: node, quorum: 1) }
      trial.heal()
      try clients.change(service, to: service.members.filter { $0 != node })
      trial.crash(node)
      try clients.requireKnowledge(service)
    }
    try clients.takeBack(leavers[1], service)
    try clients.requireKnowledge(service)
    if Swarm(trial).enables("leaves-twice") {
      try clients.deliverOldRecords(to: leavers[1]) {
        try clients.removeWithCrashOnClosing(leavers[1], service)
      }
      try clients.takeBack(leavers[1], service)
      try clients.requireKnowledge(service)
    }
    try clients.checker.requireSiblings()
    try clients.close()
    guard try clients.trySloppyQuorums() else { return }
    if service.members.count < 5, trial.choices.chance(partsPerMillion: 400_000) {
      try clients.removeFallbackReplica(service)
    } else {
      try clients.removeWithWritesAfterTransfer(service)
    }
    try clients.requireAgreement()
    try clients.checker.requireSiblings()
  }
  .reaching("a sloppy write is stored after the leaving node has transferred its records")

  private static let lost = Scenario(
    "2F.lost", "a node is lost permanently, and its keys are re-replicated", points: 3, bound: settling,
    seeds: 32, program: "store", clusterSizes: [5, 6], spareNodes: 1, recovers: false
  ) { trial in
    if Swarm(trial).choosesScript("reopened-change", oneIn: 4) {
      return StoreClients.movingOneKey(trial, writeQuorum: 2)
    }
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 8, busyKeys: 4, quorums: [(2, 2), (3, 1)], restMilliseconds: 0...150),
      level: .membership)
    return clients
  } script: { trial, clients in
    try clients.begin()
    let service = clients.viewService
    if clients.movesOneKey { return try clients.reopenChangeAfterLoss(service) }
    if Swarm(trial).shapeHas("lost-joining-node") { try clients.loseJoiningNode(trial.nodeCount, service) }
    for node in trial.choices.shuffled(service.members).prefix(2) {
      trial.setAllLinks(.lossy)
      try clients.work(milliseconds: 800)
      // It may be lost while another node joins: then the change is opened again, without it.
      if !service.members.contains(trial.nodeCount), !service.gone.contains(trial.nodeCount),
        trial.choices.chance(partsPerMillion: 500_000)
      {
        try clients.beginJoin(of: trial.nodeCount, service)
      }
      trial.crash(node)
      clients.reachable.removeAll { $0 == node }
      trial.setAllLinks(LinkProfile())
      try clients.work(milliseconds: 500)
      let members = service.next ?? service.members
      try clients.change(service, to: members.filter { $0 != node }, lost: [node])
      try clients.requireKnowledge(service)
      try trial.advance(milliseconds: 15_000)
    }
    try clients.close()
  }

  private static let stale = Scenario(
    "2F.stale", "requests continue while views reach nodes seconds apart", points: 4,
    bound: "each request succeeds within \(StoreBounds.successMilliseconds) ms", seeds: 32, program: "store",
    clusterSizes: [4, 5], spareNodes: 1, fullSeeds: FullSeeds(clusterSizes: [4, 6, 6]), recovers: false
  ) { trial in
    if Swarm(trial).shape("split-views", false, or: true, true, true) {
      return StoreClients.movingOneKey(trial, writeQuorum: 3)
    }
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 8, busyKeys: 4, quorums: [(2, 2)], restMilliseconds: 0...250),
      level: .membership)
    return clients
  } script: { trial, clients in
    try clients.begin()
    let service = clients.viewService
    if clients.movesOneKey {
      trial.cancelHandOver()
      if trial.firstMembers > 4 { try clients.changeWithDelayedReply(service) }
      clients.behaviour.quorums = [(2, 2)]
      try clients.changeWithSplitViews(service)
      try clients.requireKnowledge(service)
      let holders = try clients.changeSlowly(service)
      try clients.requireKnowledge(service)
      try clients.changeWithWriteFromOldView(service, restoring: holders)
      try clients.requireKnowledge(service)
      return
    }
    service.delayMilliseconds = 0...4_000
    service.repeatsOldViews = Swarm(trial).enables("old-views")
    for members in service.joinThenLeave() {
      try clients.work(milliseconds: 200)
      var asked = 0
      try clients.change(service, to: members) { milliseconds in
        guard milliseconds / 700 > asked else { return false }
        asked = milliseconds / 700
        // Few messages arrive for a while, or all do again, and then requests are answered whoever knows the view.
        trial.setAllLinks(asked % 2 == 1 ? .lossy : LinkProfile())
        if asked % 2 == 0 { try clients.requireRequests() }
        return asked % 2 == 1 && milliseconds < 6_000
      }
      trial.setAllLinks(LinkProfile())
      try clients.requireKnowledge(service)
    }
    let all = Array(trial.nodes)
    for change in [clients.changeWithLateCoordinator, clients.changeWithStaleReplica] {
      for members in [all, Array(trial.choices.shuffled(all).dropFirst())] {
        try change(service, members)
        try clients.requireKnowledge(service)
      }
    }
    try clients.close()
  }
  .reaching("the two sides of a partition serve a key under different views")

  private static let crash = Scenario(
    "2F.crash", "nodes crash during handoff and restart", points: 2, bound: settling,
    seeds: 32, program: "store", clusterSizes: [4, 5], spareNodes: 1,
    fullSeeds: FullSeeds(clusterSizes: [4, 5, 6]), recovers: false
  ) { trial in
    if Swarm(trial).choosesScript("blocked-transfer", oneIn: 2) {
      return StoreClients.movingOneKey(trial, writeQuorum: trial.choices.next(in: 1...2))
    }
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 8, busyKeys: 4, quorums: [(2, 2), (3, 1)], restMilliseconds: 0...150),
      level: .membership, topics: [.unusualKeys])
    clients.recordsDiskKeys = true
    return clients
  } script: { trial, clients in
    try clients.begin()
    let service = clients.viewService
    if clients.movesOneKey {
      let removed = try clients.changeWithBlockedTransfer(service)
      try clients.requireKnowledge(service)
      // This node is certain to get the key.
      try clients.addWithRestartsBeforeWrites(removed, service)
      try clients.requireKnowledge(service)
      return
    }
    for members in service.joinThenLeave() {
      try clients.work(milliseconds: 200)
      var fallen = 0
      // In most runs nothing can be handed over before all have fallen.
      let joiner = members.contains(trial.nodeCount) && !service.members.contains(trial.nodeCount)
      if joiner, trial.choices.chance(partsPerMillion: 700_000) { trial.isolate([trial.nodeCount]) }
      try clients.change(service, to: members) { milliseconds in
        guard milliseconds < 3_000 else {
          trial.heal()
          trial.restartCrashedNodes()
          return false
        }
        guard milliseconds / 400 > fallen else { return true }
        if joiner, fallen == 3 {
          if service.next != nil, service.unsettled.contains(where: service.members.contains) {
            trial.reachSituation()
          }
          for node in service.members { trial.crash(node) }
          trial.boot(service.members)
          trial.heal()
        }
        fallen = milliseconds / 400
        trial.restartCrashedNodes()
        trial.planCrash(
          of: trial.choices.element(of: service.concerned),
          at: trial.choices.element(of: [.persisted, .replied]), occurrence: trial.choices.next(in: 1...3))
        return true
      }
      try clients.restartCrashedMembers()
      try clients.requireKnowledge(service)
    }
    let outside = trial.nodes.filter { !service.members.contains($0) }
    for node in outside {
      try clients.addWithRestartsBeforeWrites(node, service)
      try clients.requireKnowledge(service)
    }
    // A client may call its keys what the nodes call the places of other things on their disks.
    let names = Array(clients.unusedDiskKeys.filter { !$0.contains("cart") }.prefix(50))
    let store = ManyKeys(trial, named: names)
    clients.manyKeys = store
    try store.write(names.indices, quorum: 2, through: service.members)
    for node in service.members {
      trial.crash(node)
      trial.boot(node)
    }
    try trial.advance(milliseconds: 1)
    try store.requireNewest(
      names.indices, through: service.members[0], quorum: 2, citing: .restartAfterChanges)
    try clients.close()
  }
  .reaching("a member restarts before it has settled the view that opens a change")

  private static let balance = Scenario(
    "2F.balance",
    "\(StoreBounds.manyKeys) keys on \(StoreBounds.manyNodes) nodes: one node joins, one leaves",
    points: 2,
    bound:
      """
      each disk holds \(StoreBounds.diskPercent.lowerBound) to \(StoreBounds.diskPercent.upperBound) % \
      of its fair share
      """,
    seeds: 2, program: "store",
    clusterSizes: [StoreBounds.manyNodes], spareNodes: 1, isShrunk: false,
    fullSeeds: FullSeeds(handsOver: false, clusterSizes: [3]), recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(clients: 1, keys: 1, restMilliseconds: 20...40), level: .membership)
    return clients
  } script: { trial, clients in
    try clients.begin()
    if trial.firstMembers == StoreBounds.replicas {
      return try clients.requireExactTransfer(to: trial.nodeCount)
    }
    let store = ManyKeys(trial)
    clients.manyKeys = store
    let (early, writers) = (StoreBounds.manyKeys * 97 / 100, Array(1...trial.firstMembers))
    try store.write(0..<early, quorum: 3, through: writers)
    let traffic = try IdleTraffic(trial)
    let service = clients.viewService
    // Anti-entropy then runs between nodes that have different views.
    service.delayMilliseconds = 0...2_000
    let leaver = trial.choices.element(of: service.members)
    try clients.change(
      service, to: service.members + [trial.nodeCount],
      whenClosing: {
        try store.write(early..<StoreBounds.manyKeys, quorum: 3, through: writers)
      })
    try clients.checker.requireBalance(among: service.members)
    try clients.change(service, to: service.members.filter { $0 != leaver })
    // Who leaves may let go of what it has a little at a time.
    try trial.advance(milliseconds: 3_000)
    try clients.checker.requireBalance(among: service.members)
    try clients.settle()
    trial.crash(leaver)
    let some = trial.choices.next(in: 0...(StoreBounds.manyKeys - 100))
    for node in trial.choices.shuffled(service.members).prefix(3) {
      try store.requireNewest(some..<(some + 100), through: node, quorum: 2, citing: .allKeysTransferred)
    }
    try traffic?.requireUnchanged()
    try clients.checker.checkHistories()
  }

  private static let churn = Scenario(
    "2F.churn", "membership changes with all faults combined", points: 2, bound: settling,
    seeds: 32, program: "store", clusterSizes: [4, 5], spareNodes: 2,
    fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 4, clusterSizes: [4, 5, 6]), recovers: false
  ) { trial in
    let swarm = Swarm(trial)
    var behaviour = StoreBehaviour(swarm, concurrency: .lastWriterWins)
    (behaviour.busyKeys, behaviour.keys, behaviour.restMilliseconds) = (
      behaviour.keys, behaviour.keys + 6, 0...150
    )
    let clients = StoreClients(trial, behaviour, level: .membership, topics: [.wrongClocks])
    return clients
  } script: { trial, clients in
    try clients.begin()
    try clients.churn(changes: 2, endsWithSloppyChange: Swarm(trial).enables("sloppy"))
  }
}

extension StoreClients {
  /// Clients of one key, without view delays and without random requests, which would repair what a script loses.
  fileprivate static func movingOneKey(_ trial: Trial, writeQuorum: Int) -> StoreClients {
    let quorums = (write: writeQuorum, read: StoreBounds.replicas + 1 - writeQuorum)
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 1, busyKeys: 0, quorums: [quorums]), level: .membership)
    clients.viewService.delayMilliseconds = 0...0
    return clients
  }

  fileprivate var movesOneKey: Bool { behaviour.keys == 1 }

  /// Writes the keys that clients leave alone from then on. The clients ask the members.
  fileprivate func begin() throws {
    reachable = Array(1...trial.firstMembers)
    try writeRestingKeys()
  }

  /// Writes the keys that clients leave alone, in the place of what they hold.
  fileprivate func writeRestingKeys(through node: Int? = nil) throws {
    for key in restingKeys {
      try requireRead(key, by: 0)
      try requireWrite(key, by: 0, through: node)
    }
  }

  /// Lets a member miss a write of each busy key. Then it reaches a new node and nobody else, and clients ask it
  /// for these keys.
  fileprivate func ask(_ member: Int, thatIsBehindAndReaches joiner: Int) throws {
    try settle()
    trial.isolate([member])
    let other = trial.choices.element(of: reachable.filter { $0 != member })
    for key in 0..<restingKeys.lowerBound {
      try read(key, by: key, through: other, quorum: 2)
      try write(key, by: key, through: other, quorum: 2)
    }
    trial.partition([[member, joiner], trial.nodes.filter { $0 != member }])
    for key in 0..<restingKeys.lowerBound { openRead(key, by: key, through: member, quorum: 2) }
  }

  /// Lets a node that has left come back. It hears of that first. Before it is given the keys again, it takes
  /// writes in, of a client that has not read them: it must not number these as it numbered others before.
  fileprivate func takeBack(_ node: Int, _ service: ViewService) throws {
    trial.boot(node)
    try work(milliseconds: 200)
    service.first = node
    var hasWritten = false
    try change(service, to: service.members + [node]) { milliseconds in
      guard milliseconds > 0, !hasWritten else { return false }
      hasWritten = true
      try settle()
      for key in restingKeys { try write(key, by: 2, through: node) }
      // Meanwhile the others were not told of the view: the time to settle it begins now.
      return true
    }
  }

  /// Opens a change that adds a node, and leaves it open after a moment.
  fileprivate func beginJoin(of node: Int, _ service: ViewService) throws {
    service.open(service.members + [node])
    _ = try work(
      polling: {
        try service.serve()
        return service.isSettled
      }, withinMilliseconds: trial.choices.next(in: 100...600))
  }

  /// Loses a node before its transfers are complete, so that the change is opened again with the members unchanged.
  fileprivate func loseJoiningNode(_ node: Int, _ service: ViewService) throws {
    trial.isolate([node])
    try beginJoin(of: node, service)
    trial.crash(node)
    trial.heal()
    try change(service, to: service.members, lost: [node])
    try requireKnowledge(service)
  }

  /// Requires that a key that all clients use is read and written in time, by a client that has nothing open.
  fileprivate func requireRequests() throws {
    try settle()
    try requireRead(0, by: 0)
    try requireWrite(0, by: 0)
  }

  /// Requires that keys lie on members, by the word of each, and that a quorum of their replicas knows what was acknowledged:
  /// they are asked with everybody else out of reach.
  func requireKnowledge(_ service: ViewService) throws {
    try settle()
    try requirePlacement(service)
    for key in trial.choices.shuffled(Array(0..<restingKeys.lowerBound)).prefix(2) + Array(restingKeys) {
      let holders = trial.choices.shuffled(try locate(name(of: key), askingNode: reachable[0]))
      let quorum = quorums(of: key).read
      // Where one replica is enough, each is asked: an heir is among them.
      for inside in quorum == 1 ? holders.map({ [$0] }) : [Array(holders.prefix(quorum))] {
        trial.isolate(trial.nodes.filter { !inside.contains($0) })
        try requireRead(key, by: 3, through: inside[0], nodes: quorum)
      }
      trial.heal()
    }
    try checker.checkHistories()
  }

  /// So many that each of a few members holds some of them.
  private static let placedKeys = 40

  /// Asks every member where it places keys, and checks that.
  func requirePlacement(_ service: ViewService) throws {
    let keys = (0..<Self.placedKeys).map(name(of:))
    try checker.requirePlacement(of: keys, locate(keys, askingNodes: service.members))
  }
}
