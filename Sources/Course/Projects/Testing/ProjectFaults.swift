@_spi(Checker) import LabKit
import Runner
import Workloads

/// The course's nemesis, limited to the faults that a project's scenario has chosen.
package final class ProjectFaults {
  private let trial: Trial
  private let plan: ProjectManifest.Scenario
  private let kinds: Set<AnyProject.Fault>
  private let victims: [Int]
  private let nemesis: Nemesis
  private var paused: Set<Int> = []
  private var skewed: Set<Int> = []
  /// The node that is to crash permanently.
  private var doomed: Int?

  /// - Parameter outageSeconds: How long a lasting fault keeps a node down or cut off.
  package init(_ trial: Trial, _ plan: ProjectManifest.Scenario, outageSeconds: Int = 0) {
    self.trial = trial
    self.plan = plan
    kinds = Set(plan.faults.compactMap(AnyProject.Fault.init))
    victims = trial.nodes.filter { plan.victims?.contains($0) ?? trial.ownNodes.contains($0) }
    var targets = FaultTargets(
      crashable: kinds.contains(.crash) ? victims : [], connected: Array(trial.nodes),
      allowsDuplicates: kinds.contains(.duplication))
    targets.allowsPartitions = kinds.contains(.partition)
    targets.allowsLoss = kinds.contains(.loss)
    targets.allowsDelays = kinds.contains(.delay)
    nemesis = Nemesis(Swarm(trial), targets)
    nemesis.lasting.maxOutageSeconds = kinds.isDisjoint(with: [.crash, .partition]) ? 0 : outageSeconds
    nemesis.lasting.alwaysHasLongestOutage = true
    nemesis.lasting.maxDelayMilliseconds = 0
    guard !victims.isEmpty else { return }
    if kinds.contains(.pause) { nemesis.add("pause") { [unowned self] _ in pause() } }
    if kinds.contains(.clockSkew) { nemesis.add("clock-skew") { [unowned self] _ in skewClock() } }
    nemesis.didHeal = { [unowned self] in resume() }
  }

  package func run(rounds: Int, work: (_ milliseconds: Int) throws -> Void) throws {
    var roundsUntilLoss = trial.choices.next(in: 0...rounds - 1)
    try nemesis.run(rounds: rounds, milliseconds: 1...plan.intervalMilliseconds) { milliseconds in
      if roundsUntilLoss == 0, kinds.contains(.permanentCrash), !victims.isEmpty { planPermanentCrash() }
      roundsUntilLoss -= 1
      try work(milliseconds)
    }
    if let doomed, trial.lostNodes.isEmpty { trial.crashForever(doomed) }
  }

  /// Repairs everything but a permanent crash.
  package func end() throws {
    resume()
    for node in skewed.sorted() {
      trial.command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: 0))
    }
    try trial.endFaults()
  }

  /// A crash in a handler that sends is likelier to interrupt a protocol than one at a random time.
  private func planPermanentCrash() {
    let victim = trial.choices.element(of: victims)
    doomed = victim
    let watch = Watch(.sent, on: victim, occurrence: trial.choices.next(in: 1...6))
    nemesis.followUps.keep(
      trial.watch(watch) { [unowned trial] hit, _ in
        trial.applyFirst(trial.choices.next(in: 0...hit.effects.count))
        trial.crashForever(victim)
      })
  }

  private func pause() {
    let node = trial.choices.element(of: victims)
    guard trial.takesFault(.pause), trial.isUp[node], paused.insert(node).inserted else { return }
    trial.commandAlways(.pause(node: node))
  }

  private func resume() {
    for node in paused.sorted() { trial.command(.resume(node: node)) }
    paused = []
  }

  private func skewClock() {
    let node = trial.choices.element(of: victims)
    skewed.insert(node)
    trial.command(
      .setClock(
        node: node, driftPartsPerMillion: trial.choices.next(in: -100...100) * 1_000,
        wallOffsetMicroseconds: trial.choices.next(in: -5_000...5_000) * 1_000))
  }
}
