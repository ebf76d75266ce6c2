extension Shrinker {
  /// How much work shrinking may do. It is counted in tries, so that the result does not depend on the machine or its load.
  public struct Effort: Sendable, Equatable {
    /// How many short runs may be tried. A long run counts as several.
    public let tries: Int
    /// Ends the search if the student's code is so slow that the tries would take minutes.
    let safetyLimit: Duration

    /// No shrinking.
    public static let none: Effort = Effort(tries: 0)
    /// What `lab test` spends on a failure, and what `lab replay` adds.
    public static let standard: Effort = Effort(nominal: .seconds(5))
    /// For the runs behind the handouts' diagrams.
    public static let thorough: Effort = Effort(nominal: .seconds(10))

    private static let triesPerSecond: Int = 400
    private static let eventsPerTry: Int = 300

    /// Creates an effort of so many tries.
    public init(tries: Int, safetyLimit: Duration? = nil) {
      self.tries = tries
      self.safetyLimit = safetyLimit ?? .seconds(20 + 2 * tries / Self.triesPerSecond)
    }

    /// Creates the effort that takes about this long with typical code on two cores.
    public init(nominal duration: Duration) {
      self.init(tries: Int(min(1e9, duration / .seconds(1)) * Double(Self.triesPerSecond)))
    }

    /// What a second failure of a stage gets, because the student is already waiting.
    public var reduced: Effort { Effort(tries: (tries + 3) / 4) }

    /// How many tries a run counts as.
    static func tries(for result: SuiteRunner.SeedResult) -> Int {
      if result.outcome.isEndOfProgram {
        return result.outcome == .hung ? triesPerSecond : triesPerSecond / 10
      }
      return 1 + max(result.calls, result.eventsSeen) / eventsPerTry
    }
  }
}
