/// Additional seeds in which a scenario draws from more faults, cluster sizes and scripts.
///
/// A seed's own digits say whether it is extended. So every other seed gives the same run with and without them, and
/// recorded failures and the handouts' diagrams still replay after a scenario is strengthened.
public struct ExtendedSeeds: Sendable {
  /// One seed in so many is extended, starting with the second.
  let period: Int
  /// The sizes that an extended seed chooses from.
  let clusterSizes: [Int]
}

extension Scenario {
  /// This scenario with extended seeds in addition to its own. In those, `Trial.isExtended` is true.
  ///
  /// - Parameters:
  ///   - period: One seed in so many is extended; at least 2.
  ///   - clusterSizes: The sizes in extended seeds, if they are not the usual ones.
  public func extended(oneIn period: Int = 4, clusterSizes: [Int]? = nil) -> Scenario {
    precondition(period >= 2)
    var scenario = self
    scenario.extendedSeeds = ExtendedSeeds(period: period, clusterSizes: clusterSizes ?? self.clusterSizes)
    scenario.run = { trial in
      trial.isExtended = SeedKind(of: trial.seed).isExtended
      try run(trial)
    }
    return scenario
  }

  /// How many seeds `lab test` runs by default.
  public var seeds: Int {
    ordinarySeeds + (extendedSeeds.map { (ordinarySeeds + $0.period - 2) / ($0.period - 1) } ?? 0)
  }

  /// The seed at a position. The first is the base itself.
  public func seed(_ number: Int, base: UInt64) -> UInt64 {
    var ordinary = number
    if let period = extendedSeeds?.period {
      guard number % period != 1 else {
        return SeedKind.extended.marking(SuiteRunner.seed(number, base: base))
      }
      ordinary -= (number + period - 2) / period
    }
    var kind = SeedKind.ordinary
    if let composedSeeds, composedSeeds.includes(position: number) {
      kind =
        extendedSeeds != nil && composedSeeds.isExtended(position: number) ? .composedAndExtended : .composed
    }
    return kind.marking(SuiteRunner.seed(ordinary, base: base))
  }

  /// Another seed of the same kind as the given one, for finding the same failure again.
  public func seed(_ number: Int, like seed: UInt64) -> UInt64 {
    SeedKind(of: seed).marking(SuiteRunner.seed(number, base: seed))
  }

  /// The sizes of cluster that a seed chooses from.
  package func clusterSizes(for seed: UInt64) -> [Int] {
    (SeedKind(of: seed).isExtended ? extendedSeeds?.clusterSizes : nil) ?? clusterSizes
  }

  /// This scenario with its ordinary seeds alone, which run its script and nothing else.
  package var scripted: Scenario {
    var scenario = self
    scenario.extendedSeeds = nil
    scenario.composedSeeds = nil
    return scenario
  }

  /// Whether a seed is of the kind that `scripted` runs.
  package static func isScripted(seed: UInt64) -> Bool { SeedKind(of: seed) == .ordinary }
}
