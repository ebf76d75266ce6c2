import Checkers
import Foundation
import LabKit
import Platform

/// Runs scenarios over seeds, on all cores, against a built program.
public struct SuiteRunner: Sendable {
  public let program: String
  /// How the program is started.
  public let runtime: any ProgramRuntime
  /// Replaces `program` between two seeds, once its optimised build is ready.
  public private(set) var tiers: (any OptimisingBuild)?
  public private(set) var baseSeed: UInt64
  /// How far the program is trusted, and what it may use.
  public private(set) var mode: RunMode
  public let workers: Int
  /// Keeps programs running from one scenario to the next.
  private let kept: KeptPools?
  private var zygotes = Zygotes()
  private var knownHangs = KnownHangs()
  /// Asked between seeds, on any thread. Once it is true, results are incomplete and must be discarded.
  package var isCancelled: @Sendable () -> Bool = { false }
  private let seedEnded: (@Sendable (_ count: Int) -> Void)?

  var isApart: Bool { mode.isApart }

  /// - Parameters:
  ///   - workers: How many seeds run at once; by default, one per core.
  ///   - seedEnded: Told, on any thread, how many seeds of the running scenario have ended.
  public init(
    program: String, runtime: any ProgramRuntime, baseSeed: UInt64, mode: RunMode = .verification(),
    workers: Int? = nil,
    tiers: (any OptimisingBuild)? = nil,
    seedEnded: (@Sendable (_ count: Int) -> Void)? = nil
  ) {
    self.program = program
    self.runtime = runtime
    self.baseSeed = baseSeed
    self.mode = mode
    self.workers = mode.isSequential ? 1 : workers ?? max(1, ProcessInfo.processInfo.activeProcessorCount)
    self.tiers = tiers
    self.seedEnded = seedEnded
    kept = mode.isSequential ? KeptPools() : nil
  }

  /// A runner of the same program in another mode. It reports no progress.
  public func switched(to mode: RunMode) -> SuiteRunner {
    var runner = SuiteRunner(
      program: program, runtime: runtime, baseSeed: baseSeed, mode: mode, workers: workers, tiers: tiers)
    runner.zygotes = zygotes
    runner.knownHangs = knownHangs
    runner.isCancelled = isCancelled
    return runner
  }

  /// This runner for a repeated attempt. After the first, its processes have other addresses and random hash orders.
  func forAttempt(_ number: Int) -> SuiteRunner {
    var runner = self
    if number > 1 { runner.zygotes = Zygotes() }
    return runner
  }

  /// This runner with another base seed.
  public func seeded(_ seed: UInt64) -> SuiteRunner {
    var runner = self
    runner.baseSeed = seed
    return runner
  }

  /// This runner with a process per node, or with all nodes in one. Grading always keeps its fresh boots.
  func running(apart: Bool, hasFreshBoots: Bool = false) -> SuiteRunner {
    var runner = self
    runner.mode.hasFreshBoots = hasFreshBoots || mode.secret != nil
    runner.mode.isApart = apart
    return runner
  }

  /// This runner with the unoptimised build alone, whose trap messages and call stacks are exact.
  public var unoptimised: SuiteRunner {
    var runner = self
    runner.tiers = nil
    return runner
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
    let members = alterations.nodes ?? stream.element(of: scenario.clusterSizes(for: seed))
    return WorldConfiguration(
      seed: seed, nodes: GivenNodes.names(beside: scenario.program).count + members + scenario.spareNodes,
      firstMembers: members, program: scenario.program)
  }

  /// Runs a scenario over seeds; stops at the first seed that does not pass, unless told to keep going.
  ///
  /// For an inconclusive seed another is drawn. After ten of them, and more of them than others, the scenario is not
  /// exercised.
  ///
  /// - Parameter deadline: No seed begins after it. The time that a machine sleeps does not count, here or in any other limit.
  public func run(
    _ scenario: Scenario, seeds: Int? = nil, keepsGoing: Bool = false,
    until deadline: SuspendingClock.Instant? = nil
  ) -> ScenarioResult {
    let queue = makeQueue(scenario, seeds: seeds, keepsGoing: keepsGoing)
    run(queue, until: deadline)
    return queue.result
  }

  package func makeQueue(_ scenario: Scenario, seeds: Int?, keepsGoing: Bool = false) -> SeedQueue {
    SeedQueue(
      scenario, count: seeds ?? scenario.seeds, keepsGoing: keepsGoing,
      processorBudget: mode.processorBudget.map { $0 / .seconds(1) })
  }

  /// Runs the seeds that remain in a queue, or those of them whose number is below `limit`.
  ///
  /// - Parameter isImpatient: Whether a handler of the unoptimised build counts as hung after a fraction of its time.
  package func run(
    _ queue: SeedQueue, below limit: Int = .max, until deadline: SuspendingClock.Instant? = nil,
    isImpatient: Bool = false
  ) {
    let (scenario, started) = (queue.scenario, SuspendingClock.now)
    let workers = min(workers, queue.remaining, limit)
    let whole = mode.limits.map(RunBudget.Allowance.init)
    Self.sideBySide(workers) { worker in
      var pool = reusablePool(worker: worker)
      while !isCancelled(), deadline.map({ SuspendingClock.now < $0 }) ?? true {
        // The compiler gains more from a core than unoptimised seeds do.
        if worker > 0, worker == workers - 1 {
          tiers?.waitWhileOptimising { queue.remaining > 0 && limit == .max }
        }
        guard let number = queue.next(below: limit) else { break }
        if pool.program != bestProgram { pool = makePool(worker: worker) }
        if isImpatient, pool.program == program { pool.scrutiny = .impatient }
        let seed = scenario.seed(number, base: baseSeed)
        var allowance = whole
        allowance?.processorSeconds -= queue.usedProcessorSeconds
        let before = mode.processorBudget == nil ? 0 : pool.processorSeconds
        var result = SameAddresses.give(if: isApart && !scenario.isScattered) {
          runSeed(scenario, seed, pool, within: allowance)
        }
        if mode.processorBudget != nil {
          result.processorSeconds =
            max(0, pool.processorSeconds - before) * (tiers?.cost(of: pool.program) ?? 1)
        }
        if number == 0, mode.hasFreshBoots, mode.secret == nil, !result.outcome.isEndOfProgram {
          // A boot's process has no shared page on which to report a print.
          let together = running(apart: false)
          result.hasPrinted = together.runSeed(scenario, seed, together.makePool()).hasPrinted
        }
        let ended = queue.add(result, number, seed, Self.configuration(scenario, seed: seed).nodes)
        seedEnded?(ended)
        tiers?.optimiseIfOverdue()
      }
    }
    queue.addWallTime(SuspendingClock.now - started)
  }

  /// The fastest build that is ready.
  package var bestProgram: String { tiers?.optimised ?? program }

  /// Where there is a worker for each processor, each stays on its own, and so do its programs. Fewer go where there is room.
  private static func sideBySide(_ workers: Int, _ work: @Sendable (_ worker: Int) -> Void) {
    let fillsMachine = workers == ProcessInfo.processInfo.activeProcessorCount
    DispatchQueue.concurrentPerform(iterations: workers) { worker in
      if fillsMachine { OneProcessor.keep(number: worker) { work(worker) } } else { work(worker) }
    }
  }

  /// In a sequential mode, the programs that are kept running; otherwise new ones.
  func reusablePool(worker: Int = 0, usesRandomHashing: Bool = false) -> ProcessPool {
    let make = { makePool(worker: worker, usesRandomHashing: usesRandomHashing) }
    return kept?.pool(usesRandomHashing: usesRandomHashing, make) ?? make()
  }

  /// Programs for one worker.
  public func makePool(worker: Int = 0, usesRandomHashing: Bool = false) -> ProcessPool {
    let pool = ProcessPool(
      program: bestProgram, runtime: runtime, usesRandomHashing: usesRandomHashing, worker: worker)
    pool.isSandboxed = mode.isSandboxed
    pool.hasFreshBoots = mode.hasFreshBoots
    pool.zygotes = mode.secret == nil ? zygotes : nil
    return pool
  }

  /// Runs one seed, in processes of a pool.
  public func runSeed(
    _ scenario: Scenario, _ seed: UInt64, _ pool: ProcessPool, recording: Recording = .nothing,
    alterations: Alterations = .none
  ) -> SeedResult {
    runSeed(
      scenario, seed, pool, recording: recording, alterations: alterations,
      within: mode.limits.map(RunBudget.Allowance.init))
  }

  func runSeed(
    _ scenario: Scenario, _ seed: UInt64, _ pool: ProcessPool, recording: Recording = .nothing,
    alterations: Alterations = .none, within allowance: RunBudget.Allowance?
  ) -> SeedResult {
    guard isApart || scenario.isScattered else {
      return runSeedHere(scenario, seed, pool, recording, alterations, allowance)
    }
    return OneProcessor.keep(number: pool.worker) {
      runSeedHere(scenario, seed, pool, recording, alterations, allowance)
    }
  }

  private func runSeedHere(
    _ scenario: Scenario, _ seed: UInt64, _ pool: ProcessPool, _ recording: Recording,
    _ alterations: Alterations, _ allowance: RunBudget.Allowance?
  ) -> SeedResult {
    let configuration = Self.configuration(scenario, seed: seed, alterations: alterations)
    let isApart = isApart || scenario.isScattered
    var trial: Trial?
    var together: TogetherWorld?
    var processes: [HostedProcess] = []
    let repeatable = isApart || alterations != .none ? nil : KnownHangs.Run(scenario: scenario.id, seed: seed)
    var earlierCalls: Int?
    func inspection() -> Inspection? {
      guard case .inspection = pool.scrutiny else { return nil }
      return processes.reduce(into: Inspection()) { $1.addReports(to: &$0) }
    }
    func result(_ outcome: Outcome, _ message: Text? = nil, _ violation: Violation? = nil) -> SeedResult {
      var result = SeedResult(outcome, message, violation, of: trial)
      if mode.extra == .measurements { result.measurements = trial?.measurements ?? [] }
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
      try processes.first?.requireProgram(of: scenario)
      earlierCalls = processes.first?.callCount
      processes.first?.expectHang(
        inCall: repeatable.flatMap {
          knownHangs.call(in: $0, of: pool.program, isUnoptimised: pool.program == program)
        })
      let budget = mode.limits.flatMap { limits in allowance.map { RunBudget($0, of: limits, for: pool) } }
      let world: any SimulatedWorld
      if isApart {
        world = try ApartWorld(
          processes, configuration, secret: mode.secret, budget: budget)
      } else {
        let beside = try TogetherWorld(
          processes[0], configuration, keepsFrames: recording != .nothing, budget: budget)
        together = beside
        world = beside
      }
      let running = Trial(
        world: world, configuration: configuration, recording: recording, alterations: alterations)
      running.languageID = runtime.id
      trial = running
      if mode.extra == .coverage { running.coverageRecorder = CoverageRecorder() }
      try scenario.run(running)
      var passed = result(.passed)
      passed.coverage = running.coverageRecorder?.coverage
      if running.hasEndedProgram { pool.discard() }
      return passed
    } catch let violation as Violation {
      // To start a program takes longer than many a run.
      if together?.isIdle != true { pool.discard() }
      return result(.failed, violation.text, violation)
    } catch let reason as NotExercised {
      discardUnlessIdle()
      return result(.notExercised, reason.reason)
    } catch let reason as Undecided {
      discardUnlessIdle()
      return result(.undecided, reason.reason)
    } catch let trouble as ProgramTrouble {
      pool.discard()
      var ended = result(trouble.outcome, trouble.message)
      (ended.diagnosis, ended.trapLocation) = (trouble.diagnosis, trouble.trapLocation)
      ended.endedInHandler = processes.allSatisfy(\.isInHandler)
      let hadFullTime = pool.scrutiny == .none || pool.scrutiny == .logging
      if trouble.outcome == .hung, hadFullTime, let repeatable, let earlierCalls,
        let calls = processes.first?.callCount
      {
        knownHangs.add(repeatable, of: pool.program, call: calls - earlierCalls)
      }
      // A handler must return in any run.
      ended.isUnconditional = ended.endedInHandler
      if let previewed = processes.first?.previewed, let handler = previewed.handler {
        ended.trace += previewed.records
        ended.calls = max(ended.calls, handler.call)
        ended.countEventsOfTrace()
      }
      return ended
    } catch let error as WireError {
      pool.discard()
      return result(.exited, "the program sent an invalid trace: \(error)")
    } catch {
      pool.discard()
      var ended = result(.labError, Text(describing: error))
      ended.isAuthorsMistake = (error as? LabError)?.isAuthorsMistake == true
      return ended
    }
  }
}
