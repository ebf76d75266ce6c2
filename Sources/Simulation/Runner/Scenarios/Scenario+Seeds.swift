/// What a scenario's full seeds do, besides drawing their quantities from ranges.
public struct FullSeeds: Sendable {
  let handsOver: Bool
  let lastingFaultsPeriod: Int?
  let clusterSizes: [Int]?

  /// Creates the description.
  ///
  /// - Parameters:
  ///   - handsOver: Whether the workload takes over from the script at some point, and continues under random faults.
  ///   - lastingFaultsPeriod: The nemesis has lasting faults in one full seed of so many: 1, 2, 4 or 8. Nil for none.
  ///   - clusterSizes: The sizes that a full seed chooses from, if they are not the scenario's usual ones.
  public init(
    handsOver: Bool = true, lastingFaultsOneIn lastingFaultsPeriod: Int? = nil, clusterSizes: [Int]? = nil
  ) {
    precondition(lastingFaultsPeriod.map(FullSeed.groupSize.isMultiple) ?? true)
    self.handsOver = handsOver
    self.lastingFaultsPeriod = lastingFaultsPeriod
    self.clusterSizes = clusterSizes
  }
}

extension Scenario {
  /// The seed at a position. The first is the base itself, and scripted and full seeds alternate.
  public func seed(_ number: Int, base: UInt64) -> UInt64 {
    guard fullSeeds != nil else { return SuiteRunner.seed(number, base: base) }
    let numberInKind = number / 2
    guard !number.isMultiple(of: 2) else { return SuiteRunner.seed(numberInKind, base: base) }
    let (group, index) = numberInKind.quotientAndRemainder(dividingBy: FullSeed.groupSize)
    return FullSeed(group: SuiteRunner.seed(group + 1, base: ~base), index: index).value
  }

  /// Another seed of the same kind as the given one, and with the same extremes, for finding the same failure again.
  public func seed(_ number: Int, like seed: UInt64) -> UInt64 {
    let other = SuiteRunner.seed(number, base: seed)
    return FullSeed(seed)?.similar(with: other).value ?? other
  }

  /// The sizes of cluster that a seed chooses from.
  package func clusterSizes(for seed: UInt64) -> [Int] {
    (Self.isScripted(seed: seed) ? nil : fullSeeds?.clusterSizes) ?? clusterSizes
  }

  /// This scenario without its full seeds.
  package var scripted: Scenario {
    var scenario = self
    scenario.fullSeeds = nil
    return scenario
  }

  /// Whether a seed is of the kind that `scripted` runs.
  package static func isScripted(seed: UInt64) -> Bool { FullSeed(seed) == nil }

  /// Runs one seed, and throws what broke.
  public func run(_ trial: Trial) throws {
    // An observer usually refers to the trial.
    defer { trial.observers.all = [] }
    if let fullSeeds, let seed = FullSeed(trial.seed) {
      trial.fullSeed = seed
      trial.hasLastingFaults = fullSeeds.lastingFaultsPeriod.map(seed.index.isMultiple) ?? false
      if fullSeeds.handsOver { trial.planHandOver(hasSituation: situation != nil) }
    }
    try body(trial)
  }
}
