import Runner

extension SuiteRunner {
  /// Creates a runner for a program in any of the course's languages.
  public init(
    program: String, baseSeed: UInt64, mode: RunMode = .verification(), workers: Int? = nil,
    tiers: (any OptimisingBuild)? = nil, seedEnded: (@Sendable (_ count: Int) -> Void)? = nil
  ) {
    self.init(
      program: program, runtime: ProgrammingLanguages.of(program: program), baseSeed: baseSeed, mode: mode,
      workers: workers, tiers: tiers, seedEnded: seedEnded)
  }
}

extension ProcessPool {
  /// Creates a pool for a program in any of the course's languages.
  public convenience init(program: String) {
    self.init(program: program, runtime: ProgrammingLanguages.of(program: program))
  }
}

extension GradingLimits {
  /// Creates the limits for a number of seeds per scenario, scaled for a language.
  public init(seeds: Int = 20, language: any ProgrammingLanguage) {
    self.init(seeds: seeds, processorTimeFactor: language.processorTimeFactor)
  }
}
