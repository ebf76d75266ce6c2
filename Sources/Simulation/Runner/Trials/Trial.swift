import Checkers
import LabKit
import Platform

/// What is kept of a run.
public enum Recording: Sendable {
  case nothing
  /// The whole trace.
  case trace
  /// The whole trace and, where the nodes run together, the line of code behind each effect. Such a trace has another
  /// digest.
  case traceWithSources
}

/// One run of one scenario: the world, the judge's picture of it, and the judge's own choices.
///
/// Nodes are counted from 1. Times are virtual. Used by one thread.
public final class Trial {
  public let seed: UInt64
  public let nodeCount: Int
  /// How many nodes are members at first: those with the lowest numbers.
  public let firstMembers: Int
  /// The id of the program's programming language, in whose notation a verdict writes values.
  package internal(set) var languageID: String = ""
  /// The scenario's own choices, apart from the world's.
  public var choices: RandomStream
  public internal(set) var nowMicroseconds = 0
  public internal(set) var calls = 0
  public internal(set) var digest = TraceDigest()
  public internal(set) var statuses: [SIMD8<Int64>]
  public internal(set) var isUp: [Bool]
  /// How often each node has started.
  public internal(set) var boots: [Int]
  public internal(set) var replies: [Int: (timeMicroseconds: Int, body: [UInt8])] = [:]
  var observers = TraceObservers()
  /// The numbers of the requests that have a reply, in the order of the replies.
  package internal(set) var answeredRequests: [Int] = []
  /// The watches that are to crash a node, and that the end of the faults cancels.
  package var plannedCrashes: [Int] = []
  /// What the scenario measured against its bounds.
  public internal(set) var measurements: [BoundedQuantity] = []
  /// What the run adds to the sum over all seeds.
  public var tally = Tally()
  /// The whole trace, if it is kept.
  public internal(set) var recording: [UInt8]?
  /// When the checkers themselves changed the network.
  public internal(set) var probeMicroseconds: [Int] = []
  /// What the clients asked for, by the number of the request, as long as the whole trace is kept.
  public internal(set) var requestBodies: [Int: [UInt8]] = [:]
  /// What the clients of a key-value service did, in the order of their calls, as the scenario notes it.
  public var clientOperations: [Operation<KeyValueInput, KeyValueOutput>] = []
  /// Called for each operation that a client notes.
  public var operationNoted: ((String) -> Void)?
  /// The faults to inject instead of random ones; empty in the course's own scenarios.
  public internal(set) var faultScript: [ScenarioVariation.Step] = []
  /// Whether a nemesis has taken a step of that script.
  public var hasFollowedFaultScript = false
  /// Nil in a scripted seed. Scenarios do not ask for it, but draw from a `Swarm`.
  package internal(set) var fullSeed: FullSeed?
  /// Whether a nemesis also injects a long outage, a slowdown or a permanent crash in this run.
  public internal(set) var hasLastingFaults: Bool = false
  /// The nodes that never restart.
  public internal(set) var lostNodes: [Int] = []
  /// Nil unless the run's coverage is wanted.
  var coverageRecorder: CoverageRecorder?
  /// Whether the program trapped in a feature that it need not have.
  var hasEndedProgram = false
  /// What unusually expensive requests have cost, in ordinary events. Shrinking is charged for it.
  public var extraWork: Int = 0
  /// Whether a nemesis has drawn faults at random.
  public var hasRandomFaults: Bool = false

  var counts: TraceCounts
  var shrinking = ShrinkingState()
  var handOverState = HandOverState()

  let world: any SimulatedWorld
  var reader = TraceReader()
  var commands: [WorldCommand] = []
  var nextOperation = 1
  var reactions: [(WatchHit, Int?) throws -> Void] = []
  var hitCounts: [Int] = []
  var isReacting = false
  /// Whether all has happened that was due by now: without a command, the world has nothing to tell of this instant.
  var isAtRest = false
  let alterations: Alterations
  /// Whether a node started or output something, and no message, timer or request was handled since.
  var showsNextCall = false
  var wholeness: Wholeness

  public init(
    world: any SimulatedWorld, configuration: WorldConfiguration, recording: Recording = .nothing,
    alterations: Alterations = .none
  ) {
    self.world = world
    self.alterations = alterations
    seed = configuration.seed
    nodeCount = configuration.nodes
    firstMembers = configuration.firstMembers
    wholeness = Wholeness(nodes: 1...configuration.nodes)
    choices = RandomStream(seed: Mixing.combine(configuration.seed, 0x6A75_6467))
    statuses = Array(repeating: .zero, count: configuration.nodes + 1)
    isUp = Array(repeating: false, count: configuration.nodes + 1)
    boots = Array(repeating: 0, count: configuration.nodes + 1)
    counts = TraceCounts(nodes: configuration.nodes)
    self.recording = recording == .nothing ? nil : []
    if let messages = alterations.extraordinary { command(.keepOrdinary(except: messages)) }
    for branch in alterations.branches ?? [] {
      command(.turn(afterHandler: branch.afterHandler, branch.turn))
    }
    if let intervention = alterations.intervention { command(.intervene(intervention)) }
    if recording == .traceWithSources { command(.noteSources(true)) }
  }

  public var nodes: ClosedRange<Int> { 1...nodeCount }
  /// More than half of the first members.
  public var majority: Int { firstMembers / 2 + 1 }
  public var nowMilliseconds: Int { nowMicroseconds / 1_000 }
}
