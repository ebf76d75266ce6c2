import LabKit
import Runner
import Workloads

/// Membership changes that move one key while a partition separates its old quorum from its new one.
///
/// No request has to succeed during these partitions, but one that succeeds must be correct.
extension StoreClients {
  /// Removes a replica and adds it again. Each view reaches only one side of a partition at first.
  func changeWithSplitViews(_ service: ViewService) throws {
    let (all, before) = (service.members, try shuffledReplicas())
    try changeWithSplitViews(service, to: all.filter { $0 != before[0] }, behind: Array(before.prefix(2)))
    let displaced = try shuffledReplicas().filter { !before.contains($0) }
    try changeWithSplitViews(service, to: all, behind: displaced + [before[1]])
  }

  /// Removes a replica in a change that stays open for up to a minute, during which the view service is silent.
  ///
  /// - Returns: The replicas before the change, the removed one first.
  func changeSlowly(_ service: ViewService) throws -> [Int] {
    let holders = try shuffledReplicas()
    try changeWithSplitViews(
      service, to: service.members.filter { $0 != holders[0] }, behind: Array(holders.prefix(2)),
      openMilliseconds: trial.choices.element(of: [15_000, 60_000]))
    return holders
  }

  /// Adds the first of the key's former `holders` again. After the transfer, a coordinator that still has the old view
  /// writes to an old quorum, which does not overlap the new quorum that is read next.
  func changeWithWriteFromOldView(_ service: ViewService, restoring holders: [Int]) throws {
    let current = try shuffledReplicas()
    guard let late = service.members.first(where: { !current.contains($0) }) else { return }
    let behind = [late, holders[1]] + current.filter { !holders.contains($0) }
    let ahead = trial.nodes.filter { !behind.contains($0) }
    service.withheld = late
    try change(
      service, to: service.members + [holders[0]],
      during: { milliseconds in
        guard service.withheld != nil, service.unsettled == [late] || milliseconds > 500 else { return false }
        try read(0, through: late, quorum: replicas)
        trial.partition([behind, ahead])
        try write(0, through: late)
        service.withheld = nil
        try deliverView(of: service, to: [late])
        try service.serve()
        if !service.isSettled { trial.heal() }
        return true
      },
      whenClosing: {
        try deliverView(of: service, to: ahead)
        try read(0, by: 1, through: holders[2])
        try checker.checkHistories()
        trial.heal()
      })
  }

  private func changeWithSplitViews(
    _ service: ViewService, to members: [Int], behind: [Int], openMilliseconds: Int? = nil
  ) throws {
    var lastView = service.number
    try change(service, to: members) { _ in
      guard service.number != lastView else { return false }
      lastView = service.number
      if service.next == nil, let openMilliseconds { try trial.advance(milliseconds: openMilliseconds) }
      let ahead = service.concerned.filter { !behind.contains($0) }
      try read(0, through: behind[0], quorum: replicas)
      trial.partition([behind, ahead])
      try deliverView(of: service, to: ahead)
      let nodes = trial.choices.shuffled([behind, ahead]).map { trial.choices.element(of: $0) }
      let lists = try nodes.map { Set(try locate(name(of: 0), askingNode: $0)) }
      if lists[0] != lists[1] { trial.reachSituation() }
      try write(0, through: nodes[0])
      try read(0, by: 1, through: nodes[1])
      try checker.checkHistories()
      trial.heal()
      return true
    }
  }

  /// Removes a replica during a read. The new owner replies before it has the key, and that reply arrives after the change.
  func changeWithDelayedReply(_ service: ViewService) throws {
    let holders = try shuffledReplicas()
    let outsiders = trial.choices.shuffled(service.members.filter { !holders.contains($0) })
    let (reader, delay) = (outsiders[0], trial.choices.next(in: 300_000...900_000))
    trial.partition([outsiders, trial.nodes.filter { $0 != reader }])
    for node in outsiders.dropFirst() {
      trial.command(.setLink(from: node, to: reader, LinkProfile(delayMicroseconds: delay...delay)))
    }
    var hasAsked = false
    try change(service, to: service.members.filter { $0 != holders[0] }) { _ in
      if !hasAsked {
        hasAsked = true
        try deliverView(of: service, to: outsiders)
        openRead(0, by: 1, through: reader, quorum: 1)
        try trial.advance(milliseconds: 30)
      }
      guard pendingRequest(of: 1) == nil else { return true }
      trial.healNetwork()
      return false
    }
    try settle()
    try checker.checkHistories()
    trial.healNetwork()
  }

  /// Removes a replica while the only nodes that have a write cannot reach the new owner, for up to a minute.
  ///
  /// - Returns: The removed replica, which is down.
  func changeWithBlockedTransfer(_ service: ViewService) throws -> Int {
    let holders = Array(try shuffledReplicas().prefix(quorums(of: 0).write))
    let others = service.members.filter { !holders.contains($0) }
    try read(0, through: holders[0])
    trial.partition([holders, others])
    try write(0, through: holders[0])
    var hasWaited = false
    try change(
      service, to: service.members.filter { $0 != holders[0] },
      during: { _ in
        guard !hasWaited else { return false }
        hasWaited = true
        try awaitEarlySettling(
          service, restarting: trial.choices.chance(partsPerMillion: 600_000) ? holders : [])
        if !service.isSettled { trial.heal() }
        return true
      },
      whenClosing: {
        trial.partition([holders, others])
        try deliverView(of: service, to: others)
        try read(0, by: 1, through: trial.choices.element(of: others))
        try checker.checkHistories()
        trial.heal()
      })
    trial.crash(holders[0])
    return holders[0]
  }

  /// Loses one of the two replicas that got a write after the key's transfer. The other must transfer the key again.
  func reopenChangeAfterLoss(_ service: ViewService) throws {
    let (all, holders) = (service.members, try shuffledReplicas())
    let (joiner, survivor, lost) = (holders[0], holders[1], holders[2])
    try change(service, to: all.filter { $0 != joiner })
    service.open(all)
    try settle(service) { _ in false }
    try checker.requireCurrentMembers(locate(name(of: 0), askingNode: survivor), of: 0, reportedBy: survivor)
    try read(0, through: survivor)
    trial.partition([[survivor, lost], trial.nodes.filter { $0 != survivor && $0 != lost }])
    try write(0, through: survivor)
    // Until the coordinator stops retrying, it could deliver the write without a transfer.
    try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
    trial.crash(lost)
    trial.heal()
    try change(service, to: all.filter { $0 != lost }, lost: [lost])
    let others = try shuffledReplicas().filter { $0 != survivor }
    trial.isolate(trial.nodes.filter { !others.contains($0) })
    try requireRead(0, by: 1, through: others[0], nodes: others.count)
    trial.heal()
    try checker.checkHistories()
  }

  private func awaitEarlySettling(_ service: ViewService, restarting nodes: [Int]) throws {
    try deliverView(of: service, to: service.concerned)
    for node in nodes {
      trial.crash(node)
      trial.commandAlways(.boot(node: node))
    }
    for _ in 0..<trial.choices.element(of: [4, 15, 60]) where !service.isSettled {
      try trial.advance(milliseconds: 1_000)
      try service.serve()
    }
  }

  private func shuffledReplicas() throws -> [Int] {
    trial.choices.shuffled(try locate(name(of: 0), askingNode: reachable[0]))
  }

  private func deliverView(of service: ViewService, to nodes: [Int]) throws {
    for node in nodes { try service.serve(only: node) }
    try trial.pass(milliseconds: 1)
  }
}
