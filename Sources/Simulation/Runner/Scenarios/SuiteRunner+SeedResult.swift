import Checkers

extension SuiteRunner {
  /// What one seed came to.
  public struct SeedResult: Sendable {
    public var outcome: Outcome
    public var message: Text?
    public var virtualMilliseconds = 0
    public var calls = 0
    public var digest: UInt64 = 0
    /// How often nodes started after their first boot.
    var restarts: Int = 0
    public var trace: [UInt8] = []
    /// The property that broke, if one did.
    public var violation: Violation?
    /// How many records of the trace the judge had seen when the seed ended.
    public var recordsSeen = 0
    /// How many of them are something that happened to a node.
    public var eventsSeen = 0
    /// How many of these came after the first fault, the fault itself among them.
    public var eventsSinceFault = 0
    /// What the clients asked for, by the number of the request, if the trace was recorded.
    public var requestBodies: [Int: [UInt8]] = [:]
    public var measurements: [BoundedQuantity] = []
    /// Whether the trace showed the scenario's situation.
    public var hasReachedSituation: Bool = false
    /// What it adds to the sum over all seeds.
    public var tally = Tally()
    /// Whether it had to hold whatever the scenario did or left out.
    public var isUnconditional = false
    /// Whether shrinking has removed or shortened one of the steps so far.
    var hasChangedSteps: Bool = false
    /// False if the run ended at a check that may rest on a wait, a fault or a request which shrinking has removed.
    public var isFair: Bool {
      let isConditional = outcome == .notExercised || outcome == .failed && !isUnconditional
      return !(hasChangedSteps && isConditional)
    }
    /// What the scenario did that a smaller run may do without.
    public var steps: [Step] = []
    /// The kinds of fault among those steps.
    public var faultKinds: Set<FaultKind> = []
    /// Whether a nemesis drew faults at random.
    public var hasRandomFaults: Bool = false
    /// Whether a checker found the violation while it watched the trace, at the last record that it saw.
    public var isFoundInTrace: Bool = false
    /// How often the world was asked to advance, each of which is an exchange with the program.
    public var advances: Int = 0
    /// What unusually expensive requests have cost, in ordinary events.
    public var extraWork: Int = 0
    /// The long wait after which the run failed, if there was one.
    public var expiredWait: LongWait?
    /// All that was sent to the program, if the trace was recorded and the nodes ran together.
    public var framesSent: [[UInt8]]?
    /// Where two runs of the seed part, if it is not deterministic.
    public var parting: TraceDivergence?
    /// What the clients of a key-value service did, if the seed did not pass; empty if there were none.
    public var clientOperations: [Checkers.Operation<KeyValueInput, KeyValueOutput>] = []
    /// When the checkers themselves changed the network, to look at a node.
    public var probeMicroseconds: [Int] = []
    /// What the run's requests were about, if the alterations ask for that.
    public var subjects: [String] = []
    /// The program's processor time, as far as it counts against the runner's budget.
    public var processorSeconds = 0.0
    /// Whether the program has called `print`, in this run or an earlier one.
    public var hasPrinted = false
    /// What happened inside the nodes, if the run was inspected.
    public var inspection: Inspection?
    /// More about a handler that hung, if the run was inspected or timed.
    public var diagnosis: Text?
    /// The line of the student's code that trapped, if it is known.
    package var trapLocation: String?
    /// False if the program ended in a project's workload or checks.
    public var endedInHandler: Bool = true
    /// Whether the outcome `labError` comes from an exercise's own files.
    package var isAuthorsMistake: Bool = false
    /// What the run exercised, if it passed and the runner keeps that.
    public var coverage: Coverage?

    /// The name of the property that broke.
    public var property: String? { violation?.property }
  }
}
