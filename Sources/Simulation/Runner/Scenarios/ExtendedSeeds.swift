/// Additional seeds in which a scenario draws from more faults, cluster sizes and scripts.
///
/// A seed's own digits say whether it is extended. So every other seed gives the same run with and without them, and
/// recorded failures and the handouts' diagrams still replay after a scenario is strengthened.
public struct ExtendedSeeds: Sendable {
  /// One seed in so many is extended, starting with the second.
  let period: Int
  /// The sizes that an extended seed chooses from.
  let clusterSizes: [Int]

  private static let prefix: UInt64 = 0xeeee_ee00_0000_0000
  private static let mask: UInt64 = 0xffff_ff00_0000_0000

  static func contains(_ seed: UInt64) -> Bool { seed & mask == prefix }

  static func marking(_ seed: UInt64) -> UInt64 { seed & ~mask | prefix }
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
      trial.isExtended = ExtendedSeeds.contains(trial.seed)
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
    guard let period = extendedSeeds?.period else { return SuiteRunner.seed(number, base: base) }
    guard number % period != 1 else { return ExtendedSeeds.marking(SuiteRunner.seed(number, base: base)) }
    return SuiteRunner.seed(number - (number + period - 2) / period, base: base)
  }

  /// Another seed that is extended if the given one is, for finding the same failure again.
  public func seed(_ number: Int, like seed: UInt64) -> UInt64 {
    let other = SuiteRunner.seed(number, base: seed)
    return ExtendedSeeds.contains(seed) ? ExtendedSeeds.marking(other) : other
  }

  func clusterSizes(for seed: UInt64) -> [Int] {
    (ExtendedSeeds.contains(seed) ? extendedSeeds?.clusterSizes : nil) ?? clusterSizes
  }
}
