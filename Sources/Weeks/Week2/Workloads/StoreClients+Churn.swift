import LabKit
import Runner
import Workloads

/// Membership changes with random faults before and during them.
extension StoreClients {
  /// Changes the members several times under faults, and runs every check of 2F.
  func churn(changes: Int, endsWithSloppyChange: Bool) throws {
    for phase in 0..<changes {
      try changeUnderFaults(viewService, Swarm(trial, phase: phase))
      try requireKnowledge(viewService)
    }
    try trial.always {
      if behaviour.busyKeys != 0 { try work(untilSucceeded: 20) }
      try close()
    }
    try checker.requireSiblings()
    guard endsWithSloppyChange, try trySloppyQuorums() else { return }
    try changeUnderFaults(viewService, Swarm(trial, phase: changes))
    try requireAgreement()
  }

  /// Finishes a script's change, or else adds nodes, removes some, or both. All faults have ended when it returns.
  private func changeUnderFaults(_ service: ViewService, _ swarm: Swarm) throws {
    let isResumed = service.isChanging
    let members = isResumed ? service.next ?? service.members : drawMembers(after: service.members, swarm)
    let leavers = (isResumed ? service.concerned : service.members).filter { !members.contains($0) }
    let leaver = leavers.first
    let nemesis = swarm.storeNemesis(allowsWrongClocks: topics.contains(.wrongClocks))
    nemesis.preferredVictim = { leaver }
    try nemesis.run(rounds: 2, milliseconds: 50...300) { try work(milliseconds: $0) }
    try overwriteRestingKeys(through: leaver ?? trial.choices.element(of: reachable))
    service.delayMilliseconds = swarm.setting("view-delay", 0...1_500, or: 0...0)
    var steps = swarm.setting("faults-during-change", 10, or: 0)
    let (total, interval) = (steps, 300)
    let joinersCoordinate = swarm.shapeHas("joiners-coordinate")
    var isRepaired = false
    nemesis.begin()
    if !isResumed { service.open(members) }
    try finishChange(service) { milliseconds in
      // A joining node can coordinate once it has the view.
      if joinersCoordinate, service.next != nil {
        reachable = service.concerned.filter {
          service.members.contains($0) || !service.unsettled.contains($0)
        }
      }
      if steps > 0, milliseconds >= (total - steps + 1) * interval {
        steps -= 1
        try nemesis.step()
      } else if steps == 0, !isRepaired {
        nemesis.end()
        try trial.always { try trial.endFaults() }
        isRepaired = true
      }
      return !isRepaired
    }
    nemesis.end()
    try trial.always { try repairCluster() }
    for node in leavers { trial.crash(node) }
  }

  private func drawMembers(after current: [Int], _ swarm: Swarm) -> [Int] {
    var members = current
    let outside = trial.nodes.filter { !members.contains($0) && !trial.lostNodes.contains($0) }
    if swarm.shapeHas("large-change") {
      let joiners = trial.choices.shuffled(outside).prefix(2)
      let maxLeavers = min(2, current.count + joiners.count - replicas)
      let leavers = trial.choices.next(in: (joiners.isEmpty ? min(1, maxLeavers) : 0)...maxLeavers)
      return Array(trial.choices.shuffled(current).dropFirst(leavers) + joiners)
    }
    if members.count > 3, outside.isEmpty || trial.choices.chance(partsPerMillion: 600_000) {
      members.remove(at: trial.choices.next(in: 0...(members.count - 1)))
    }
    if members.count == current.count || trial.choices.chance(partsPerMillion: 500_000),
      let joiner = trial.choices.shuffled(outside).first
    {
      members.append(joiner)
    }
    return members
  }

  /// Writes or deletes each key that clients otherwise leave alone, so that no later request repairs what a replica misses.
  private func overwriteRestingKeys(through node: Int) throws {
    try settle()
    for key in restingKeys {
      let deletes = trial.choices.chance(partsPerMillion: behaviour.deletionsPartsPerMillion)
      guard trial.takesRequest(about: [name(of: key)]) else { continue }
      try read(key, through: node)
      guard try write(key, through: node, deletes: deletes) == .stored else { continue }
      trial.note(situation: deletes ? "last-delete-before-handoff" : "last-put-before-handoff")
    }
  }

  /// Changes the members, with writes through a node that still has the old view after all others have settled the new one.
  func changeWithLateCoordinator(_ service: ViewService, to members: [Int]) throws {
    let late = trial.choices.element(of: service.members)
    (service.withheld, service.delayMilliseconds) = (late, 0...0)
    try change(service, to: members) { milliseconds in
      // The others cannot settle while they wait for the late node to confirm a transfer.
      guard service.withheld != nil, service.unsettled == [late] || milliseconds > 500 else { return false }
      try settle()
      for key in restingKeys {
        try read(key, through: late)
        let replica = trial.choices.element(
          of: try locate(name(of: key), askingNode: late).filter { $0 != late })
        trial.command(.cut(from: late, to: replica, true))
        if try write(key, through: late) == .stored { trial.note(situation: "put-through-old-view") }
        trial.heal()
      }
      service.withheld = nil
      return true
    }
  }

  /// Changes the members after one has missed deletions. It is the last to hand its records over.
  func changeWithStaleReplica(_ service: ViewService, to members: [Int]) throws {
    let stale = trial.choices.element(of: service.members.filter(members.contains))
    let coordinator = trial.choices.element(of: service.members.filter { $0 != stale })
    try settle()
    for deletes in [false, true] {
      if deletes { trial.isolate([stale]) }
      for key in restingKeys {
        try read(key, through: coordinator)
        try write(key, through: coordinator, deletes: deletes)
      }
    }
    try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
    let before = try restingKeys.map { try locate(name(of: $0), askingNode: coordinator) }
    (service.withheld, service.delayMilliseconds) = (stale, 0...0)
    try change(service, to: members) { milliseconds in
      guard service.withheld != nil, milliseconds > 100 else { return false }
      trial.heal()
      service.withheld = nil
      return true
    }
    try settle()
    for (key, oldReplicas) in zip(restingKeys, before) {
      let pair = try locate(name(of: key), askingNode: stale).filter {
        $0 == stale || !oldReplicas.contains($0)
      }
      guard pair.count == 2, oldReplicas.contains(stale) else { continue }
      trial.note(situation: "missed-delete-handed-over")
      trial.isolate(trial.nodes.filter { !pair.contains($0) })
      try requireRead(key, by: 3, through: pair[0], quorum: 2, nodes: 2)
    }
    trial.heal()
  }

  /// Removes a member that has the only copies of some sloppy writes, and switches it off as soon as it has settled.
  func removeFallbackReplica(_ service: ViewService) throws {
    let holders = try locate(name(of: restingKeys.upperBound - 1), askingNode: reachable[0])
    guard let leaver = trial.choices.shuffled(service.members).first(where: { !holders.contains($0) }) else {
      return
    }
    for key in restingKeys { try read(key, through: leaver) }
    trial.isolate([leaver])
    for key in restingKeys { try write(key, through: leaver, quorum: 1) }
    // Until the coordinator stops retrying, it could still deliver the writes without a handoff.
    try removeAfterIsolation(leaver, service)
  }

  /// Switches the clients to sloppy quorums, and returns whether the store has them. Stage 2F does not require 2E.
  func trySloppyQuorums() throws -> Bool {
    // The random phases start with strict quorums, and the program may end here.
    trial.cancelHandOver()
    return try trial.always {
      try settle()
      behaviour.isSloppy = true
      let key = restingKeys.lowerBound
      let holders = try locate(name(of: key), askingNode: reachable[0])
      guard let fallback = reachable.first(where: { !holders.contains($0) }) else { return false }
      return try trial.hasOptionalFeature {
        trial.isolateToProbe(fallback)
        defer { trial.heal() }
        return try write(key, through: fallback, quorum: 1) == .stored
      }
    }
  }
}
