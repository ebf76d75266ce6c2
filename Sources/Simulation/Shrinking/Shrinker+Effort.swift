import Runner

extension Shrinker {
  /// How much work shrinking may do. It is counted in events, so that the result does not depend on the machine or its load.
  public struct Effort: Sendable, Equatable {
    /// How many events all tries may have together.
    public let events: Int
    /// Ends the search if the student's code is so slow that the tries would take minutes. Other programs do not use it up.
    let maxProcessorSeconds: Double

    /// No shrinking.
    public static let none: Effort = Effort(events: 0)
    /// What `lab test` spends on a failure, and what `lab replay` adds.
    public static let standard: Effort = Effort(nominal: .seconds(5))
    /// For the runs behind the handouts' diagrams.
    public static let thorough: Effort = Effort(nominal: .seconds(10))

    private static let eventsPerSecond: Int = 100_000
    /// Starting a run, and one exchange with the program, take as long as so many events.
    private static let eventsPerStart: Int = 80
    private static let eventsPerAdvance: Int = 2

    /// Creates an effort of so many events.
    public init(events: Int, maxProcessorSeconds: Double? = nil) {
      self.events = events
      self.maxProcessorSeconds = maxProcessorSeconds ?? Double(40 + 4 * events / Self.eventsPerSecond)
    }

    /// Creates the effort that takes about this long with typical code on two cores.
    public init(nominal duration: Duration) {
      self.init(events: Int(min(1e9, duration / .seconds(1)) * Double(Self.eventsPerSecond)))
    }

    /// What a second failure of a stage gets, because the student is already waiting.
    public var reduced: Effort { Effort(events: (events + 3) / 4) }

    /// A search ends after this much work without progress.
    var eventsWithoutProgress: Int { max(events / 3, Self.eventsPerSecond) }

    /// Other seeds are not tried for a run of so many events. Most of them fit the screen, and the student is waiting.
    var eventsOfShortRun: Int { events > Self.standard.events ? 12 : 30 }

    /// How many events a run counts as. A program that ends has to be started again.
    package static func work(of result: SuiteRunner.SeedResult) -> Int {
      let events =
        eventsPerStart + eventsPerAdvance * result.advances + max(result.calls, result.eventsSeen)
        + result.extraWork
      guard result.outcome.isEndOfProgram else { return events }
      return events + eventsPerSecond / 20
    }
  }
}
