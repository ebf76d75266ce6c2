import Builds
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput

/// What an exercise's mutants show about its checks.
extension Verifier {
  /// In the search for a mutant that breaks a check, each scenario runs so many seeds.
  private static let probedSeeds: Int = 5

  /// Runs each mutant until enough seeds have failed. Returns those that a check has caught.
  func verifyMutants(ofExercise suite: Suite, _ base: UInt64, _ findings: ExerciseFindings) throws
    -> [CourseProgram]
  {
    var problems: [Text] = []
    var caught: [CourseProgram] = []
    // Few seeds would miss a rare bug, and a mutant's run ends early anyway.
    var allSeeds = self
    allSeeds.seeds = nil
    let mutants = try designs(of: suite).flatMap(\.mutants)
    try PatchBench.forEach(mutants, of: suite) { [allSeeds] mutant, course in
      let runner = try WeekBuild(suite, in: course).runner(seed: base)
      let all = try scenarios(for: mutant.patch, suite)
      let scenarios = try mutant.patch.map { try ordered(all, for: $0) } ?? all
      return try allSeeds.firstCatch(scenarios, of: suite, runner).map {
        MutantEvidence(after: $0.result, in: scenarios, runner)
      }
    } tell: { mutant, evidence in
      guard let evidence else { return problems.append("no check notices the mutant \(mutant.name)") }
      if evidence.isCaughtByCheck {
        caught.append(mutant)
        let first = evidence.first
        let share = "\(evidence.failures) of \(evidence.seedsRun.counted("seed"))"
        Screen.say(
          "✔ \(mutant.name) fails \(first.scenario.id): \(first.requirement?.title ?? first.outcomeText) (\(share))"
        )
      }
      findings.brokenChecks.formUnion(evidence.brokenChecks)
      evidence.warnings(about: mutant.name).forEach(findings.warn)
    }
    if !mutants.isEmpty { try findings.attempt { try report("every mutant fails", problems: problems) } }
    return caught
  }

  /// Tries mutants on the scenarios of the checks that none has broken yet, because a first failure hides later ones.
  func probeUnbrokenChecks(
    of outline: ExerciseOutline, with mutants: [CourseProgram], _ suite: Suite, _ base: UInt64,
    _ findings: ExerciseFindings
  ) throws {
    let wanted = Set(outline.checks.filter { !findings.brokenChecks.contains($0.id) }.flatMap(\.scenarios))
    guard !wanted.isEmpty else { return }
    try PatchBench.forEach(mutants, of: suite) { mutant, course in
      let runner = try WeekBuild(suite, in: course).runner(seed: base)
      let pool = runner.makePool()
      return try scenarios(for: mutant.patch, suite).filter { wanted.contains($0.id) }.flatMap { scenario in
        (0..<min(Self.probedSeeds, scenario.seeds)).flatMap {
          runner.runSeed(scenario, scenario.seed($0, base: base), pool).violation?.checks ?? []
        }
      }
    } tell: {
      findings.brokenChecks.formUnion($1)
    }
  }
}
