import LabKit
import Runner
import Workloads

/// Faults at the two moments of a membership change when a record has the fewest copies: its transfer and its removal.
extension StoreClients {
  /// Removes a member that crashes while it handles the closing view, and accepts writes before it gets that view again.
  func removeWithCrashOnClosing(_ node: Int, _ service: ViewService) throws {
    service.first = node
    try change(
      service, to: service.members.filter { $0 != node },
      whenClosing: {
        try settle()
        try restart(node, inNextViewOf: service)
        for key in restingKeys { try write(key, by: 1, through: node) }
      })
    trial.crash(node)
  }

  /// Delivers a view that is due, and restarts the node between two effects of its handler.
  private func restart(_ node: Int, inNextViewOf service: ViewService) throws {
    let isEarly = trial.choices.chance(partsPerMillion: 700_000)
    trial.planCrash(of: node) { hit, _ in isEarly ? hit.afterFirstWrite : 0...hit.effects.count }
    try service.serve(only: node)
    try trial.advance(milliseconds: 1)
    if !trial.isUp[node] { trial.note(situation: "crash-while-dropping-records") }
    try restartCrashedMembers()
  }

  /// Keeps outdated records in flight to a node while `leave` removes it, and delivers them after it has dropped its own.
  func deliverOldRecords(to node: Int, after leave: () throws -> Void) throws {
    let (delay, others) = (6_000, reachable.filter { $0 != node })
    func overwrite(through coordinator: Int) throws {
      for key in restingKeys {
        try read(key, through: coordinator, quorum: 2)
        try write(key, through: coordinator)
      }
    }
    try settle()
    try overwrite(through: node)
    let slow = LinkProfile(delayMicroseconds: delay * 1_000...delay * 1_000)
    for other in others { trial.command(.setLink(from: other, to: node, slow)) }
    try overwrite(through: others[0])
    try trial.advance(milliseconds: 20)
    trial.setAllLinks(LinkProfile())
    let arrival = trial.nowMilliseconds + delay
    for _ in 0..<2 { try overwrite(through: node) }
    try leave()
    trial.boot(node)
    try trial.advance(milliseconds: max(1, arrival - trial.nowMilliseconds))
  }

  /// Adds a node that restarts in every handler in which it sends or persists something before its last write.
  func addWithRestartsBeforeWrites(_ node: Int, _ service: ViewService) throws {
    var strike: Int? = trial.planCrashBeforeLastWrite(of: node, restarts: true)
    func endStrike() { if let watch = strike.take() { trial.unwatch(watch) } }
    try change(service, to: service.members + [node]) { milliseconds in
      if milliseconds >= 1_500 || service.next == nil { endStrike() }
      if !trial.isUp[node] { trial.boot(node) }
      return strike != nil
    }
    endStrike()
  }

  /// Removes a replica that gets the only copies of sloppy writes after it has transferred its records.
  func removeWithWritesAfterTransfer(_ service: ViewService) throws {
    let key = name(of: restingKeys.lowerBound)
    let holders = try locate(key, askingNode: reachable[0])
    let (leaver, outsiders) = (holders[0], service.members.filter { !holders.contains($0) })
    service.delayMilliseconds = 0...0
    var fallback: Int?
    try change(
      service, to: service.members.filter { $0 != leaver },
      whenClosing: {
        // One of them becomes a replica, so it takes two to have a fallback replica.
        if outsiders.count > 1 {
          fallback = try handOffHints(for: key, from: Array(outsiders.prefix(2)), to: leaver, service)
        } else {
          try writeAlone(through: [leaver], restartsAfterEach: false)
          try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
          if trial.choices.chance(partsPerMillion: 800_000) { try restart(leaver, inNextViewOf: service) }
        }
        trial.heal()
      })
    trial.crash(leaver)
    if let fallback { try removeAfterIsolation(fallback, service) }
  }

  /// Removes a replica that gets the only copy of a sloppy write after its transfer, and then the opening view again.
  func removeWithRepeatedView(_ service: ViewService) throws {
    guard try trySloppyQuorums() else { return }
    // The hint of that first write must be gone, or it could hide the loss of the next one.
    try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
    let leaver = trial.choices.element(of: try locate(name(of: 0), askingNode: reachable[0]))
    try change(
      service, to: service.members.filter { $0 != leaver },
      whenClosing: {
        try writeAlone(through: [leaver], restartsAfterEach: false)
        try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
        service.repeatPreviousView(to: leaver)
        try trial.advance(milliseconds: 20)
        try service.serve(only: leaver)
        try trial.advance(milliseconds: 20)
        trial.heal()
      })
    trial.crash(leaver)
    try requireAgreement()
  }

  /// Isolates a member until its retries have ended, then removes it and switches it off as soon as it has settled.
  func removeAfterIsolation(_ node: Int, _ service: ViewService) throws {
    trial.isolate([node])
    try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
    trial.heal()
    service.delayMilliseconds = 0...0
    try change(service, to: service.members.filter { $0 != node })
    trial.crash(node)
  }

  /// Lets fallback replicas reach only a leaving replica. If that gets the closing view before they do, this returns the one
  /// that is left with a hint for a former replica.
  private func handOffHints(for key: String, from writers: [Int], to leaver: Int, _ service: ViewService)
    throws -> Int?
  {
    try writeAlone(through: writers, restartsAfterEach: true)
    var fallback: Int?
    if trial.choices.chance(partsPerMillion: 500_000) {
      trial.note(situation: "hint-for-former-replica")
      try service.serve(only: leaver)
      try trial.advance(milliseconds: 1)
      let replicas = try locate(key, askingNode: leaver)
      fallback = writers.first { !replicas.contains($0) }
    }
    let group = (fallback.map { [$0] } ?? writers) + [leaver]
    trial.partition([group, trial.nodes.filter { !group.contains($0) }])
    try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
    return fallback
  }

  /// Isolates nodes and overwrites the resting keys through each with W = 1. A restart keeps them from making more copies.
  private func writeAlone(through writers: [Int], restartsAfterEach: Bool) throws {
    try settle()
    for (client, writer) in writers.enumerated() {
      for key in restingKeys { try read(key, by: client, through: writer) }
    }
    trial.isolate(writers)
    for (client, writer) in writers.enumerated() {
      for key in restingKeys {
        if restartsAfterEach { planCrashAfterReply(writer) }
        if try write(key, by: client, through: writer, quorum: 1) == .stored {
          trial.note(situation: "sloppy-put-after-transfer")
          trial.reachSituation()
        }
        try restartCrashedMembers()
      }
    }
  }
}
