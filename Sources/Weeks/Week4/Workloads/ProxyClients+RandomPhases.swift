import LabKit
import Runner
import Workloads

extension ProxyClients {
  /// The longest that the nemesis delays a message.
  private static let maxDelayMilliseconds: Int = 3_000

  /// Runs phases with drawn loads, which the model checks, and in some seeds a phase with network faults.
  func continueScript() throws {
    for phase in 1...4 {
      let load = ProxyLoad(Swarm(trial, phase: phase), settings)
      let end = count + 40
      for _ in 0..<40 where count < end {
        try trial.advance(milliseconds: trial.choices.next(in: 0...load.maxRest * askBurst(load)))
      }
    }
    try settle(milliseconds: ProxyLoad.maxTimeLeft)
    if Swarm(trial).shapeHas("network-faults") { try endureNetworkFaults() }
  }

  /// The nemesis of this stage. `work` makes calls during its long outages.
  func nemesis(work: @escaping Nemesis.Work) -> Nemesis {
    let nemesis = Nemesis(
      Swarm(trial), FaultTargets(crashable: [], connected: Array(trial.nodes), allowsDuplicates: false))
    nemesis.lasting.maxDelayMilliseconds = settings.attemptMilliseconds
    nemesis.lasting.expendable = Self.services
    nemesis.lasting.spreadOverOutages(work)
    return nemesis
  }

  /// Overfills each idle bulkhead, so that the model finds permits and queue slots that were lost or gained.
  func requireCapacity() throws {
    try trial.always {
      let takes = min(50, settings.attemptMilliseconds / 3)
      for service in Self.services.indices where !trial.lostNodes.contains(Self.services[service]) {
        for route in [directRoute, Self.chain] {
          for _ in 0..<settings.permits + settings.places + 2 {
            ask(service, through: route, within: 2_000, manners: [(.answers, milliseconds: takes)])
          }
          try settle(milliseconds: 2_000)
        }
      }
    }
  }

  /// Makes some calls at one instant, and returns how many.
  private func askBurst(_ load: ProxyLoad) -> Int {
    let (burst, service) = (
      trial.choices.next(in: 1...load.maxBurst), trial.choices.element(of: load.services)
    )
    let route = trial.chance(percent: 50) ? directRoute : Self.chain
    let (sharedLimit, sharesLimit) = (trial.choices.next(in: load.timeLeft), trial.chance(percent: 30))
    for _ in 0..<burst {
      let limit = sharesLimit ? sharedLimit : trial.choices.next(in: load.timeLeft)
      let (repetition, manners) = (repetition(), load.manners(trial))
      if trial.takes(.request) { ask(service, through: route, within: limit, repetition, manners: manners) }
    }
    if trial.chance(percent: 5) { trial.jumpWallClock(of: trial.choices.element(of: Self.chain)) }
    return burst
  }

  private func endureNetworkFaults() throws {
    let load = ProxyLoad(Swarm(trial, phase: 5), settings)
    func work(milliseconds: Int) throws {
      _ = askBurst(load)
      try trial.advance(milliseconds: milliseconds)
    }
    checker.areLinksOrdinary = false
    try nemesis(work: work).run(rounds: 8, milliseconds: 10...300, work: work)
    try trial.always {
      trial.healNetwork()
      try settle(milliseconds: 2 * (ProxyLoad.maxTimeLeft + Self.maxDelayMilliseconds))
    }
    checker.areLinksOrdinary = true
  }
}
