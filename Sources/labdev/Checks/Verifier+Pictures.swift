import Builds
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import Languages
import Platform
import Runner
import Shrinking
import TerminalOutput
import Verification
import WeekDiagrams

extension Verifier {
  /// Runs the failing run behind each mistake of the handouts again, and says whether it still is what is drawn; writes
  /// those that are not if asked to.
  package func verifyPictures(_ suite: Suite, _ base: UInt64, write: Bool) throws {
    let mistakes = try patches("Mutants", suite).compactMap { patch in
      try UnifiedPatch(file: patch).mistake.map { (patch, $0) }
    }
    guard !mistakes.isEmpty else {
      throw UsageError(
        "none of these mutants has a diagram, because none has a line such as \"Mistake: 1C.3\"")
    }
    var stale = 0
    for (patch, mistake) in mistakes {
      let stage = try suite.stage(named: mistake.stage)
      let course = try SolutionCourse.make(suite, patch: patch)
      let runner = try WeekBuild(suite, in: course).runner(seed: base)
      let name = "\(mistake.stage).\(mistake.number) \(patch.deletingPathExtension().lastPathComponent)"
      let present = try MistakePicture.all(of: stage, in: suite).first { $0.number == mistake.number }
      let now = try present.flatMap { try redrawn($0.trace, suite, runner) }
      if let now, let present, try Self.isUpToDate(present.trace, now) {
        Screen.say("✔ \(name): \(now.picture.facts.property), \(now.picture.events.count) events")
        continue
      }
      guard write else {
        stale += 1
        Screen.say(
          "✘ \(name): " + (present == nil ? "has no diagram" : "the diagram no longer matches the run"))
        continue
      }
      // The same run is kept as long as it shows the mistake: it breaks the same property, or fails at the same event.
      let endsAlike =
        now?.outcome == present?.trace.outcome
        && now?.picture.events.map(\.timeMicroseconds)
          == present?.trace.picture.events.map(\.timeMicroseconds)
      let isKept = now != nil && (endsAlike || propertyID(now) == propertyID(present?.trace))
      guard let drawn = try isKept ? now : drawn(patch, stage, suite, in: course, base) else {
        stale += 1
        Screen.say("✘ \(name): no run of \(stage.id) violates a property")
        continue
      }
      let week = try SolutionCourse.repository().appendingPathComponent("Labs/\(suite.folder)")
      let file = MistakePicture.file(mistake.stage, mistake.number, in: week)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try drawn.json(texts: .templates).write(to: file, options: .atomic)
      Screen.say(
        "+ \(name): \(drawn.scenario), \(drawn.picture.facts.property), \(drawn.picture.events.count) events")
    }
    if stale > 0 { throw VerificationFailure() }
  }

  /// Compares the encoded bytes, because messages that are equal in English may have different templates.
  package static func isUpToDate(_ stored: FailureTrace, _ redrawn: FailureTrace) throws -> Bool {
    let encoder = JSONEncoder(texts: .templates)
    return try encoder.encode(stored.picture) == encoder.encode(redrawn.picture)
      && encoder.encode(stored.message) == encoder.encode(redrawn.message)
  }

  /// Whether the run behind a mistake still breaks the same property; true where a patch is for no mistake.
  func keepsPicture(_ patch: URL, _ suite: Suite, _ runner: SuiteRunner) throws -> Bool {
    guard let mistake = try UnifiedPatch(file: patch).mistake,
      let present = try MistakePicture.all(of: suite.stage(named: mistake.stage), in: suite)
        .first(where: { $0.number == mistake.number })
    else { return true }
    return try propertyID(redrawn(present.trace, suite, runner)) == propertyID(present.trace)
  }

  private func propertyID(_ trace: FailureTrace?) -> String? { trace?.picture.facts.propertyId }

  /// The same run as it goes now; nil if there is no such scenario.
  private func redrawn(_ trace: FailureTrace, _ suite: Suite, _ runner: SuiteRunner) throws -> FailureTrace? {
    guard let scenario = suite.stages.flatMap(\.scenarios).first(where: { $0.id == trace.scenario }),
      let seed = UInt64(trace.seed.dropFirst("0x".count), radix: 16)
    else { return nil }
    return try self.trace(scenario, seed, trace.alterations, suite, runner)
  }

  /// Without the lines of the code, which are nobody's who sees it.
  private func trace(
    _ scenario: Scenario, _ seed: UInt64, _ alterations: Alterations, _ suite: Suite, _ runner: SuiteRunner
  ) throws -> FailureTrace {
    let result = runner.runSeed(
      scenario, seed, ProcessPool(program: runner.program), recording: .traceWithSources,
      alterations: alterations)
    let facts = RunFacts(
      suite: suite, scenario: scenario, seed: seed, alterations: alterations, result: result)
    // A run without end is shown by its end alone.
    let experiments = Experiments(on: result, of: scenario, seed: seed, alterations, runner: runner)
    var picture = try RunPicture(trace: result.trace, about: facts, mostEvents: 400, experiments: experiments)
    for event in picture.events.indices {
      for effect in picture.events[event].effects.indices {
        picture.events[event].effects[effect].source = nil
      }
    }
    picture.traffic = nil
    let trace = FailureTrace(
      picture, alterations, outcome: result.outcome, message: result.message ?? "",
      labVersion: CourseVersion.lab)
    // As it is when it is read back: not all that is known of a run is kept.
    return try FailureTrace(json: trace.json(texts: .templates))
  }

  /// A small run in which the bug breaks something, of its stage if it can be; one that breaks what must always hold, if there is.
  private func drawn(_ patch: URL, _ stage: Stage, _ suite: Suite, in course: Course, _ base: UInt64) throws
    -> FailureTrace?
  {
    // Only a search runs long enough to repay an optimised build.
    let runner = try WeekBuild(suite, in: course, .release).runner(seed: base)
    var best: (scenario: Scenario, seed: UInt64, run: ShrunkRun)?
    func rank(_ run: ShrunkRun) -> (Int, Int) { (run.result.isUnconditional ? 0 : 1, run.after.events) }
    // What its own stage does not bring out, a later one may.
    let others = suite.stages.filter { $0.id != stage.id }.flatMap(\.scenarios)
    // The scenario that aims at the bug shows what the handout tells of it. Another may show some side effect.
    let aimed = try UnifiedPatch(file: patch).expectedCatcher
    let own = stage.scenarios.filter { $0.id == aimed } + stage.scenarios.filter { $0.id != aimed }
    for scenario in own + others {
      if best != nil, !stage.scenarios.contains(where: { $0.id == scenario.id }) { break }
      let result = runner.run(scenario, seeds: seeds)
      guard result.outcome == .failed, let seed = result.failingSeed,
        let run = Shrinker(runner, scenario, seed: seed, effort: .thorough).shrink()
      else { continue }
      if best.map({ rank(run) < rank($0.run) }) ?? true { best = (scenario, seed, run) }
      // Good enough to be drawn: the others would take their time, and tell no more.
      if run.result.isUnconditional, run.after.events <= (scenario.id == aimed ? 300 : 80) { break }
    }
    // It is drawn with the build that later checks it.
    let unoptimised = try WeekBuild(suite, in: course).runner(seed: base)
    return try best.map { scenario, seed, run in
      let stopped = runner.stoppedEarly(run.result, of: scenario, seed: seed, run.alterations)
      return try trace(scenario, seed, stopped?.alterations ?? run.alterations, suite, unoptimised)
    }
  }
}
