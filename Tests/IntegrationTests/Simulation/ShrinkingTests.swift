import Checkers
import Curriculum
import LabKit
import Languages
import Localization
import Runner
import Shrinking
import Synchronization
import Testing

@Suite("Shrinking", .courseFolder)
struct ShrinkingTests {
  private func solution() throws -> (StudentCourse, SuiteRunner) {
    (try StudentCourse(), SuiteRunner(program: try SolutionProgram.path(), baseSeed: 7))
  }

  /// Leaves out a random share of whatever a scenario does.
  private func alterations(_ random: inout RandomStream, _ scenario: Scenario) -> Alterations {
    var alterations = Alterations()
    let share = random.next(in: 0...1_000_000)
    for step in 0..<2_000 where random.chance(partsPerMillion: share) { alterations.leftOut.insert(step) }
    if random.chance(partsPerMillion: 300_000) { alterations.nodes = scenario.clusterSizes.min() }
    if random.chance(partsPerMillion: 500_000) { alterations.extraordinary = [] }
    alterations.judgesEarly = random.chance(partsPerMillion: 500_000)
    alterations.leftOutFaults = Set(
      FaultKind.allCases.filter { _ in random.chance(partsPerMillion: 300_000) })
    alterations.waitDivisor = random.element(of: [1, 1, 2, 8])
    return alterations
  }

  @Test("a correct node breaks nothing that must always hold, whatever is left out of a run")
  func noFalseAccusation() throws {
    let (student, runner) = try solution()
    var random = RandomStream(seed: 1)
    let pool = ProcessPool(program: runner.program)
    for scenario in student.suite.stages.flatMap(\.scenarios) {
      for _ in 0..<8 {
        let seed = random.next()
        let altered = alterations(&random, scenario)
        let result = runner.runSeed(scenario, seed, pool, alterations: altered)
        #expect(
          result.outcome == .passed || !result.isUnconditional,
          "\(scenario.id), seed \(seed), \(altered): \(result.message?.english ?? "")")
        #expect(
          [.passed, .failed, .notExercised].contains(result.outcome), "\(result.message?.english ?? "")")
      }
    }
  }

  @Test(arguments: [false, true])
  func `Expensive runs are charged in full, and a search without progress ends early`(hasSmallerSeed: Bool)
    throws
  {
    let (student, runner) = try solution()
    let requirement = try #require(student.suite.requirements.first)
    let runs = Mutex(0)
    let failing = hasSmallerSeed ? [1, SuiteRunner.seed(1, base: 1)] : [1]
    let scenario = Scenario("fixed", "", points: 0, program: "raft", clusterSizes: [3]) { trial in
      runs.withLock { $0 += 1 }
      trial.extraWork += 10_000
      try trial.always { trial.boot(trial.nodes) }
      for _ in 0..<(trial.seed == 1 ? 80 : 50) {
        _ = trial.request(RaftRequest.propose(Command(id: 1)), to: 1, isStep: false)
      }
      try trial.advance(milliseconds: 20)
      guard failing.contains(trial.seed) else { return }
      throw Violation(requirement, seen: "n1 broke it.")
    }
    let run = try #require(Shrinker(runner, scenario, seed: 1, effort: .standard).shrink())
    #expect((run.after.events < run.before.events) == hasSmallerSeed)
    #expect(
      run.work < Shrinker.Effort.standard.events * (hasSmallerSeed ? 75 : 40) / 100 && !run.isUnfinished)
    #expect(runs.withLock { $0 } < 50 + 8 * runner.workers)
  }

  @Test("a smaller run breaks the same property, is smaller, and comes to the same every time")
  func smallerRun() throws {
    let student = try StudentCourse()
    try student.replace(
      "held > commitIndex, log.term(at: held) == currentTerm else", with: "held > commitIndex else",
      in: "Raft+Replication.swift")
    let runner = SuiteRunner(program: try student.build(), baseSeed: 7)
    let scenario = try student.scenario("1C.figure8")
    let failing = runner.run(scenario)
    let seed = try #require(failing.failingSeed)
    let run = try #require(Shrinker(runner, scenario, seed: seed, effort: .thorough).shrink())
    #expect(run.result.property == "Leader completeness")
    #expect(run.after.events < run.before.events)
    #expect(run.work > 10 * run.after.events)
    // The search is the same on any number of cores, and can be continued.
    let brief = try [1, 3].map { workers in
      let runner = SuiteRunner(program: runner.program, baseSeed: 7, workers: workers)
      return try #require(
        Shrinker(runner, scenario, seed: seed, effort: Shrinker.Effort(events: 6_000)).shrink())
    }
    #expect(brief[0].alterations == brief[1].alterations && brief[0].work == brief[1].work)
    #expect(brief[0].isUnfinished)
    let continued = try #require(
      Shrinker(runner, scenario, seed: seed, effort: Shrinker.Effort(events: 100_000)).shrink(
        from: brief[0].alterations))
    #expect(continued.before == brief[0].after && continued.after.events < continued.before.events)
    let record = try ShrunkRecord(text: ShrunkRecord(run).text())
    #expect(record.alterations == run.alterations)
    let again = runner.replay(scenario, seed: seed, recorded: .failed, alterations: record.alterations)
    #expect(again.message?.english == record.message)
    #expect(again.digest == run.result.digest)
    // After an edit, it is used again only while it fails with the same message.
    let shrinker = Shrinker(runner, scenario, seed: seed, effort: .standard)
    let reused = try #require(shrinker.reuse(record))
    #expect(reused.work == 0 && reused.before == run.before && reused.after == run.after)
    #expect(shrinker.reuse(ShrunkRecord(record.alterations, message: "another", nodes: record.nodes)) == nil)
    // The run needs its faults: without one of them the promise holds.
    let search = NearestPass(runner, scenario, seed: seed, record.alterations)
    #expect(search.exists(again))
    let nearest = try #require(search.find(again))
    #expect(nearest.result.property != run.result.property)
    #expect(nearest.alterations != record.alterations)
    // It goes another way where something happens out of turn, and the same way every time.
    var branched = record.alterations
    let handlers = run.result.calls / 2
    branched.branches = (1...5).flatMap { node in
      ["election", "heartbeat"].map { Branch(afterHandler: handlers, .ring(node: node, timer: $0)) }
    }
    let branch = runner.replay(scenario, seed: seed, recorded: .failed, alterations: branched)
    #expect(branch.digest != again.digest)
    #expect(
      runner.replay(scenario, seed: seed, recorded: .failed, alterations: branched).digest == branch.digest)
  }

  @Test("a run without progress loses the faults that it does not need")
  func withoutProgress() throws {
    let student = try StudentCourse()
    try student.replace("      context.cancelTimer(.heartbeat)\n", with: "", in: "Raft+Election.swift")
    let runner = SuiteRunner(program: try student.build(), baseSeed: 7)
    let scenario = try student.scenario("1A.reelect")
    let seed = try #require(runner.run(scenario).failingSeed)
    let run = try #require(Shrinker(runner, scenario, seed: seed, effort: .thorough).shrink())
    #expect(run.result.property == "No progress: no leader")
    #expect(run.result.isUnconditional)
    // An old leader that is cut off, and comes back.
    #expect(run.after.faults == 1)
    // It keeps the whole wait, in which the nodes soon only repeat themselves.
    let stop = try #require(EarlyStop(for: run.result))
    #expect(run.alterations.earlyStop == nil && run.result.virtualMilliseconds == stop.deadlineMilliseconds)
    #expect(stop.skippedEvents > 5 * (run.after.events - stop.skippedEvents))
    #expect(stop.round.contains { $0.trigger == .timer && $0.label == "heartbeat" })
  }

  @Test func `A kind of fault is left out as a whole, and a try ends at its limit`() throws {
    let (student, runner) = try solution()
    let (scenario, pool) = (try student.scenario("1C.churn"), runner.makePool())
    var altered = Alterations()
    let whole = runner.runSeed(scenario, 3, pool)
    try #require(whole.faultKinds.contains(.crash))
    altered.leftOutFaults = [.crash]
    let rest = runner.runSeed(scenario, 3, pool, alterations: altered)
    #expect(!rest.faultKinds.contains(.crash) && rest.digest != whole.digest)
    altered = Alterations()
    altered.eventLimit = EventLimit(whole.eventsSeen)
    #expect(runner.runSeed(scenario, 3, pool, alterations: altered).digest == whole.digest)
    altered.eventLimit = EventLimit(20)
    let cut = runner.runSeed(scenario, 3, pool, alterations: altered)
    #expect(cut.outcome == .notExercised && cut.eventsSeen < whole.eventsSeen / 2)
  }

  @Test("what passes is not shrunk")
  func nothingToShrink() throws {
    let (student, runner) = try solution()
    #expect(Shrinker(runner, try student.scenario("1A.elect"), seed: 1, effort: .standard).shrink() == nil)
  }

  @Test(
    "messages that are kept ordinary are neither lost nor doubled"
  )
  func ordinaryMessages() throws {
    let (student, runner) = try solution()
    let scenario = try student.scenario("1C.unreliable")
    let pool = ProcessPool(program: runner.program)
    func fates(_ alterations: Alterations) throws -> [UInt8] {
      var fates: [UInt8] = []
      var reader = TraceReader()
      let trace = runner.runSeed(scenario, 3, pool, recording: .trace, alterations: alterations).trace
      try reader.read(trace) { _, record in if case .sent(_, _, let fate) = record { fates.append(fate) } }
      return fates
    }
    var altered = Alterations()
    altered.extraordinary = []
    #expect(try fates(.none).contains(SendFate.lost.rawValue))
    #expect(try fates(altered).allSatisfy { $0 == SendFate.ordinary.rawValue })
  }
}
