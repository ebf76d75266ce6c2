/// What a submission may use. Only processor time costs points, because wall-clock time depends on the machine's load.
public struct GradingLimits: Sendable {
  /// What the student's processes may use in one scenario, and again in its search. `lab test` allows the same by default.
  public var scenarioProcessorTime: Duration
  /// What they may use in the searches of all scenarios. Running out costs no points.
  public var searchProcessorTime: Duration
  /// A safety net for one scenario, and again for its search. Reaching it is an error in `lab`, so grading is tried again.
  public var scenarioWallTime: Duration
  /// A safety net for the process that grades a submission.
  public var submissionWallTime: Duration { scenarioWallTime * 8 }
  /// A program that has hung in this many scenarios, and in all that it ran, is not run in the others.
  package static let maxHangs: Int = 5

  /// Creates the limits for a number of seeds per scenario, scaled for a slower language.
  public init(seeds: Int = 20, processorTimeFactor: Int = 1) {
    scenarioProcessorTime = .seconds(3 * max(20, seeds) * processorTimeFactor)
    searchProcessorTime = .seconds(900 * processorTimeFactor)
    scenarioWallTime = scenarioProcessorTime * 15
  }
}
