import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Lets the probes that hold the clocks take steps and send messages.
final class ClockRun: Workload {
  /// The faults of a run.
  struct Faults {
    var hasCrashes = false
    var hasJumps = false
  }

  let trial: Trial
  let checker: ClockChecker
  private var crashedNodes: [Int] = []

  var invariants: [Invariant] { [Invariant(.everything, checker.see)] }

  init(_ trial: Trial, checking rule: ClockChecker.StampRule = .none) {
    self.trial = trial
    checker = ClockChecker(trial, rule)
  }

  func start() { trial.boot(trial.nodes) }

  /// Lets every node take steps and send messages for a while. At the end all are up, all has arrived, and
  /// enough has happened to check.
  func live(_ faults: Faults = Faults(), rounds: Int = 30) throws {
    let burstSize = Swarm(trial).shape("burst", 0, in: 0...300)
    let burstRound = burstSize > 0 ? trial.choices.next(in: 0...rounds - 1) : nil
    let maxOffset = ClockBounds.jumpMilliseconds
    for round in 0..<rounds {
      trial.boot(crashedNodes)
      crashedNodes = []
      for _ in 0..<2 { act() }
      if round == burstRound { try burst(of: burstSize) }
      let victim = trial.choices.element(of: Array(trial.nodes))
      let offset = trial.choices.next(in: -maxOffset...maxOffset)
      if faults.hasCrashes, trial.choices.chance(partsPerMillion: 150_000) {
        trial.crash(victim)
        crashedNodes = [victim]
      } else if faults.hasJumps, trial.choices.chance(partsPerMillion: 300_000) {
        setWallClock(of: victim, milliseconds: offset)
      }
      try trial.advance(milliseconds: trial.choices.next(in: 1...8))
    }
    trial.boot(crashedNodes)
    try trial.advance(milliseconds: 200)
    let events = checker.events
    let arrivals = events.count { $0.stamped.kind == .arrival }
    guard events.count >= 20, arrivals >= 5 else {
      throw NotExercised("the run had only \(events.count) events, of which \(arrivals) were receive events")
    }
  }

  /// Gives one node many events in one millisecond, at the extreme more than a byte can count.
  private func burst(of count: Int) throws {
    let node = trial.choices.next(in: trial.nodes)
    guard trial.takes(.request) else { return }
    for _ in 0..<count { trial.send(ClockRequest.step, to: node) }
    try trial.pass(milliseconds: 1)
  }

  private func act() {
    let (node, receiver) = (trial.choices.next(in: trial.nodes), trial.choices.next(in: trial.nodes))
    trial.send(
      node == receiver ? ClockRequest.step : .send(to: NodeID(receiver)), to: node,
      afterMicroseconds: trial.choices.next(in: 0...4_000), isStep: true)
  }

  /// Lets a wall clock be off by so much from now on.
  func setWallClock(of node: Int, milliseconds: Int) {
    trial.command(
      .setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: milliseconds * 1_000))
  }

}
