import LabKit
import Runner

/// Faults that take many rounds, or never end. `FullSeeds` says which seeds have them.
extension Nemesis {
  /// How far a stage lets the lasting faults go.
  package struct LastingFaults {
    /// The one-way delay that a slowdown may reach; 0 for no slowdowns.
    package var maxDelayMilliseconds: Int = 1_200
    /// The longest outage; 0 for none.
    package var maxOutageSeconds: Int = 120
    /// Whether the lasting fault is always an outage of that length, as a scenario with few such seeds needs.
    package var alwaysHasLongestOutage: Bool = false
    /// The nodes of which one may crash and never restart. The stage must be able to progress without it.
    package var expendable: [Int] = []
    /// Lets the quiet part of an outage pass; nil to just advance the time.
    package var idle: ((_ milliseconds: Int) throws -> Void)?
  }

  /// Lets clients work for a time.
  package typealias Work = (_ milliseconds: Int) throws -> Void

  /// Less than any week's timeouts, so that no gap between two messages looks like a failure.
  private static let delayStepMilliseconds: Int = 60
  private static let workMilliseconds: Int = 300

  /// Injects the lasting faults that this seed has. `run` does that once, in a random round.
  package func injectLastingFaults(work: Work) throws {
    guard trial.hasLastingFaults, trial.faultScript.isEmpty else { return }
    if lasting.maxOutageSeconds > 0, swarm.hasLongOutage || lasting.alwaysHasLongestOutage {
      try holdOutage(work: work)
    } else if lasting.maxDelayMilliseconds > 0, disturbsNetwork {
      try slowDown(work: work)
    }
    if !lasting.expendable.isEmpty, trial.lostNodes.isEmpty, swarm.losesNode {
      let victim = nextVictim()
      trial.crashForever(
        lasting.expendable.contains(victim) ? victim : trial.choices.element(of: lasting.expendable))
      trial.note(situation: "node-never-returns")
      try trial.pass(milliseconds: 1)
    }
  }

  /// Delays one direction of a node's links more and more, and then cuts the other direction.
  private func slowDown(work: Work) throws {
    try repairAll(work: work)
    let victim = preferredVictim() ?? nextVictim()
    let isInbound = trial.choices.chance(partsPerMillion: 600_000)
    let limit = trial.choices.next(in: lasting.maxDelayMilliseconds / 3...lasting.maxDelayMilliseconds)
    let step = max(1, min(Self.delayStepMilliseconds, limit / 4))
    for delay in stride(from: step, through: limit, by: step) {
      let link = LinkProfile(delayMicroseconds: delay * 1_000...(delay + 2) * 1_000)
      if trial.takesFault(.link) {
        for (from, to) in targets.links where (isInbound ? to : from) == victim {
          trial.commandAlways(.setLink(from: from, to: to, link))
        }
      }
      try work(2 * step)
    }
    trial.note(situation: "gradual-slowdown")
    cut { from, to in (isInbound ? from : to) == victim }
    for _ in 0..<4 { try work(limit / 3 + 1) }
    healNetwork()
  }

  /// Keeps one node down or cut off for long enough that retries give up, backoffs grow and records expire.
  private func holdOutage(work: Work) throws {
    try repairAll(work: work)
    let victim = nextVictim()
    let canIsolate = disturbsNetwork && targets.allowsPartitions
    if crashesNodes, targets.restartable.contains(victim),
      !canIsolate || trial.choices.chance(partsPerMillion: 500_000)
    {
      trial.crash(victim)
    } else if canIsolate {
      isolate(victim)
    }
    try trial.pass(milliseconds: 1)
    try work(Self.workMilliseconds)
    // Heartbeats cost processor time, so most outages are well below the limit.
    let divisor = lasting.alwaysHasLongestOutage ? 1 : trial.choices.element(of: [1, 3, 6, 12])
    let length = lasting.maxOutageSeconds * 1_000 / divisor
    try hold(milliseconds: length, work: work)
    trial.note(situation: "long-outage")
    try work(Self.workMilliseconds)
    try repairAll(work: work)
  }

  private func repairAll(work: Work) throws {
    continuation = nil
    try restartCrashedNodes()
    healNetwork()
    try work(Self.workMilliseconds)
  }
}

extension Swarm {
  /// Whether a `Nemesis` has a long outage in this seed, and not a slowdown. Of the seeds with lasting faults, three in eight do.
  package var hasLongOutage: Bool { trial.hasLastingFaults && !enables("no-outage") }

  /// Whether a `Nemesis` stops one of its expendable nodes permanently in this seed.
  package var losesNode: Bool { trial.hasLastingFaults && !enables("no-lost-node") }
}
