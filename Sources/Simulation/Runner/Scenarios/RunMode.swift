/// Why a program is run, which decides how far it is trusted and what it may use.
public struct RunMode: Sendable {
  /// What results hold beside the verdict.
  public enum Extra: Sendable { case measurements, coverage }

  /// Whether each node has a process of its own.
  public internal(set) var isApart: Bool = false
  private(set) var isSandboxed: Bool = false
  /// Whether nodes that run apart get a new process at every boot, so that only the disk survives a crash.
  ///
  /// A new process reports its node's whole status and log, so such a trace has another digest than the same run without it.
  var hasFreshBoots: Bool = false
  /// Hides the seeds from the nodes.
  private(set) var secret: SecretKey?
  /// Set if the program is not trusted: a run is then stopped as soon as it exceeds them.
  package private(set) var limits: GradingLimits?
  /// The processor time that the program may use for a scenario. One that needs more ends as incomplete.
  private(set) var processorBudget: Duration?
  /// Whether seeds run one at a time, in processes that are reused from one scenario to the next.
  private(set) var isSequential: Bool = false
  /// Whether a scenario that passes is searched for rare failures.
  private(set) var searches: Bool = false
  private(set) var extra: Extra?

  /// `lab test`, with the processor time that the student's code may use per scenario.
  public static func student(isApart: Bool = false, budget: Duration? = nil) -> RunMode {
    RunMode(isApart: isApart, hasFreshBoots: isApart, processorBudget: budget)
  }

  /// `lab verify`, which runs the course's own programs without limits.
  public static func verification(
    isApart: Bool = false, hasFreshBoots: Bool = false, keeping extra: Extra? = nil
  ) -> RunMode {
    RunMode(isApart: isApart, hasFreshBoots: hasFreshBoots, extra: extra)
  }

  /// The runs that give points: the engine is in `lab`, and each node is in a sandbox of its own.
  public static func grading(
    _ secret: SecretKey, isSandboxed: Bool = true, limits: GradingLimits = GradingLimits(),
    searches: Bool = false
  ) -> RunMode {
    RunMode(
      isApart: true, isSandboxed: isSandboxed, hasFreshBoots: true, secret: secret, limits: limits,
      processorBudget: limits.scenarioProcessorTime,
      isSequential: true, searches: searches)
  }

  /// Runs of a submission that give no points. The nodes see the seeds, and do what they do in `lab test`.
  public static func diagnosis(isSandboxed: Bool, limits: GradingLimits = GradingLimits()) -> RunMode {
    RunMode(isSandboxed: isSandboxed, limits: limits)
  }

  /// `lab rerun`: like `diagnosis`, but a scenario's seeds share one budget of processor time.
  public static func rerun(isSandboxed: Bool, limits: GradingLimits) -> RunMode {
    RunMode(isSandboxed: isSandboxed, limits: limits, processorBudget: limits.scenarioProcessorTime)
  }

  /// This mode for single seeds, where starting a process would take as long as the run.
  public var sequential: RunMode {
    var mode = self
    mode.isSequential = true
    return mode
  }
}
