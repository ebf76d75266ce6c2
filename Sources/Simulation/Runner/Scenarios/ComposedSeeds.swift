/// Extended seeds in which a script hands over to its stage's swarm, and the workload's shape is drawn.
///
/// They have prefixes of their own, so that all other seeds keep their runs. They take the place of some ordinary seeds,
/// because a script gains little from repeating.
struct ComposedSeeds: Sendable {
  /// One seed in so many is composed, starting with the third.
  let period: Int

  func includes(position: Int) -> Bool { position > 0 && position % period == 2 % period }

  /// Every third composed seed also has what the scenario's other extended seeds have.
  func isExtended(position: Int) -> Bool { position / period % 3 == 1 }
}

extension Scenario {
  /// This scenario with composed seeds. In those, `Trial.isComposed` is true, and the run's workload takes over from
  /// the script. A scenario that has started a nemesis does not hand over.
  ///
  /// - Parameter period: One seed in so many is composed; at least 2.
  public func composed(oneIn period: Int = 4) -> Scenario {
    // A pool needs every seed to run its script to the end.
    precondition(period >= 2 && pool == nil)
    var scenario = self
    scenario.composedSeeds = ComposedSeeds(period: period)
    scenario.run = { trial in
      if SeedKind(of: trial.seed).isComposed { trial.compose(hasSituation: situation != nil) }
      try run(trial)
    }
    return scenario
  }
}
