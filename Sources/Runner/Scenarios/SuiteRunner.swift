import Checkers
import Foundation
import LabKit
import Platform

/// Runs scenarios over seeds, on all cores, against a built program.
public struct SuiteRunner: Sendable {
  public var program: String
  /// Replaces `program` between two seeds, once its optimised build is ready.
  public var tiers: TieredBuild?
  public var baseSeed: UInt64
  public var workers = max(1, ProcessInfo.processInfo.activeProcessorCount)
  public var isApart = false
  /// Whether the student's programs are kept from everything but `lab`.
  public var isSandboxed = false
  /// Keeps the seeds of runs apart from the nodes in them, and gives every boot of a node a fresh process: nothing that a
  /// node is told lets it foresee its world, and nothing outlives a crash but its disk.
  public var secret: SecretKey?
  /// Whether a run is ended at the deadline, or when it fills the memory, even if there is no `secret`.
  public var isUntrusted = false
  /// Keeps programs running from one scenario to the next.
  public var kept: KeptPools?
  /// Told, on any thread, how many seeds of the running scenario have ended.
  public var seedEnded: (@Sendable (_ count: Int) -> Void)?
  /// Whether results hold what the scenarios measured.
  public var keepsMeasurements = false
  /// Whether results hold what their runs exercised.
  public var keepsCoverage = false
  /// The processor time that the student's program may use for a scenario. One that needs more ends as incomplete.
  public var processorBudget: Duration?
  /// No seed is begun after this instant. The time that a machine sleeps does not count, here and in all limits of work.
  public var deadline: SuspendingClock.Instant?

  public init(program: String, baseSeed: UInt64) {
    self.program = program
    self.baseSeed = baseSeed
  }

  /// The first seed is the base itself, so that `--seed S --seeds 1` runs exactly S.
  public static func seed(_ number: Int, base: UInt64) -> UInt64 {
    number == 0 ? base : Mixing.combine(base, UInt64(number))
  }

  /// The world that a seed stands for.
  public static func configuration(
    _ scenario: Scenario, seed: UInt64, alterations: Alterations = .none
  ) -> WorldConfiguration {
    let seed = alterations.seed ?? seed
    var stream = RandomStream(seed: Mixing.combine(seed, 0x73697A65))
    let members = alterations.nodes ?? stream.element(of: scenario.clusterSizes)
    return WorldConfiguration(
      seed: seed, nodes: GivenNodes.beside(scenario.program).count + members + scenario.spareNodes,
      firstMembers: members, program: scenario.program)
  }

  /// What one seed came to.
  public struct SeedResult: Sendable {
    public var outcome: Outcome
    public var message: String?
    public var virtualMilliseconds = 0
    public var calls = 0
    public var digest: UInt64 = 0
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
    /// What it adds to the sum over all seeds.
    public var tally = Tally()
    /// Whether it had to hold whatever the scenario did or left out.
    public var isUnconditional = false
    /// What the scenario did that a smaller run may do without.
    public var steps: [Step] = []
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
    public var diagnosis: String?
    /// What the run exercised, if it passed and the runner keeps that.
    public var coverage: Coverage?

    /// The name of the property that broke.
    public var property: String? { violation?.property }
  }

  /// Runs a scenario over seeds; stops at the first seed that does not pass, unless told to keep going.
  ///
  /// For an inconclusive seed another is drawn. After ten of them, and more of them than others, the scenario is not
  /// exercised.
  public func run(_ scenario: Scenario, seeds: Int? = nil, keepsGoing: Bool = false) -> ScenarioResult {
    let queue = makeQueue(scenario, seeds: seeds, keepsGoing: keepsGoing)
    run(queue)
    return queue.result
  }

  func makeQueue(_ scenario: Scenario, seeds: Int?, keepsGoing: Bool = false) -> SeedQueue {
    SeedQueue(
      scenario, count: seeds ?? scenario.seeds, keepsGoing: keepsGoing,
      processorBudget: processorBudget.map { $0 / .seconds(1) })
  }

  /// Runs the seeds that remain in a queue, or those of them whose number is below `limit`.
  func run(_ queue: SeedQueue, below limit: Int = .max) {
    let (scenario, started) = (queue.scenario, SuspendingClock.now)
    let workers = min(workers, queue.remaining, limit)
    Self.sideBySide(workers) { worker in
      var pool = kept?.pool(of: worker, makePool) ?? makePool(worker: worker)
      while deadline.map({ SuspendingClock.now < $0 }) ?? true {
        // The compiler gains more from a core than unoptimised seeds do.
        if worker > 0, worker == workers - 1 {
          tiers?.waitWhileOptimising { queue.remaining > 0 && limit == .max }
        }
        guard let number = queue.next(below: limit) else { break }
        if pool.program != bestProgram { pool = makePool(worker: worker) }
        let seed = Self.seed(number, base: baseSeed)
        let before = processorBudget == nil ? 0 : pool.processorSeconds
        var result = SameAddresses.give(if: isApart && !scenario.isScattered) {
          runSeed(scenario, seed, pool)
        }
        if processorBudget != nil {
          result.processorSeconds =
            max(0, pool.processorSeconds - before) * (tiers?.cost(of: pool.program) ?? 1)
        }
        let ended = queue.add(result, number, seed, Self.configuration(scenario, seed: seed).nodes)
        seedEnded?(ended)
        tiers?.optimiseIfOverdue()
      }
    }
    queue.addWallTime(SuspendingClock.now - started)
  }

  /// The fastest build that is ready.
  var bestProgram: String { tiers?.optimised ?? program }

  /// Where there is a worker for each processor, each stays on its own, and so do its programs. Fewer go where there is room.
  private static func sideBySide(_ workers: Int, _ work: @Sendable (_ worker: Int) -> Void) {
    let fillsMachine = workers == ProcessInfo.processInfo.activeProcessorCount
    DispatchQueue.concurrentPerform(iterations: workers) { worker in
      if fillsMachine { OneProcessor.keep(number: worker) { work(worker) } } else { work(worker) }
    }
  }

  private func makePool(worker: Int) -> ProcessPool { makePool(worker: worker, usesRandomHashing: false) }

  /// Programs for one worker.
  public func makePool(worker: Int = 0, usesRandomHashing: Bool = false) -> ProcessPool {
    let pool = ProcessPool(program: bestProgram, usesRandomHashing: usesRandomHashing, worker: worker)
    pool.isSandboxed = isSandboxed
    pool.forks = secret != nil
    return pool
  }

  /// Runs one seed, in processes of a pool.
  public func runSeed(
    _ scenario: Scenario, _ seed: UInt64, _ pool: ProcessPool, recording: Recording = .nothing,
    alterations: Alterations = .none
  ) -> SeedResult {
    guard isApart || scenario.isScattered else {
      return runSeedHere(scenario, seed, pool, recording, alterations)
    }
    return OneProcessor.keep(number: pool.worker) {
      runSeedHere(scenario, seed, pool, recording, alterations)
    }
  }

  private func runSeedHere(
    _ scenario: Scenario, _ seed: UInt64, _ pool: ProcessPool, _ recording: Recording,
    _ alterations: Alterations
  ) -> SeedResult {
    let configuration = Self.configuration(scenario, seed: seed, alterations: alterations)
    let isApart = isApart || scenario.isScattered
    var trial: Trial?
    var together: TogetherWorld?
    var processes: [HostedProcess] = []
    func inspection() -> Inspection? {
      guard case .inspection = pool.scrutiny else { return nil }
      return processes.reduce(into: Inspection()) { $1.addReports(to: &$0) }
    }
    func result(_ outcome: Outcome, _ message: String? = nil, _ violation: Violation? = nil) -> SeedResult {
      var result = SeedResult(outcome, message, violation, of: trial)
      if keepsMeasurements { result.measurements = trial?.measurements ?? [] }
      result.framesSent = together?.framesSent
      result.hasPrinted = processes.contains(where: \.hasPrinted)
      result.inspection = inspection()
      return result
    }
    /// What a program still tells of a run that was broken off would be taken for the next seed's.
    func discardUnlessIdle() { if together?.isIdle == false { pool.discard() } }
    do {
      processes = try pool.processes(
        isApart ? configuration.nodes - configuration.givenNodes : 1, areScattered: scenario.isScattered)
      let budget = secret != nil || isUntrusted ? RunBudget(deadline: deadline) : nil
      let world: any SimulatedWorld
      if isApart {
        world = try ApartWorld(
          processes, configuration, secret: secret, budget: budget)
      } else {
        let beside = try TogetherWorld(
          processes[0], configuration, keepsFrames: recording != .nothing, budget: budget)
        together = beside
        world = beside
      }
      let running = Trial(
        world: world, configuration: configuration, recording: recording, alterations: alterations)
      trial = running
      if keepsCoverage { running.coverageRecorder = CoverageRecorder() }
      try scenario.run(running)
      var passed = result(.passed)
      passed.coverage = running.coverageRecorder?.coverage
      if running.hasEndedProgram { pool.discard() }
      return passed
    } catch let violation as Violation {
      // To start a program takes longer than many a run.
      if together?.isIdle != true { pool.discard() }
      return result(.failed, violation.description, violation)
    } catch let reason as NotExercised {
      discardUnlessIdle()
      return result(.notExercised, reason.reason)
    } catch let reason as Undecided {
      discardUnlessIdle()
      return result(.undecided, reason.reason)
    } catch let trouble as ProgramTrouble {
      pool.discard()
      var ended = result(trouble.outcome, trouble.message)
      ended.diagnosis = trouble.diagnosis
      return ended
    } catch let error as WireError {
      pool.discard()
      return result(.exited, "the program sent an invalid trace: \(error)")
    } catch {
      pool.discard()
      return result(.labError, "\(error)")
    }
  }
}
