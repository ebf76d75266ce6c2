import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput

extension Verifier {
  /// The languages in which an exercise can be verified here, that of its checks first.
  package static func languages(of suite: Suite, chosen: (any ProgrammingLanguage)?)
    -> [any ProgrammingLanguage]
  {
    if let chosen { return [chosen] }
    return [CheckProgram.language]
      + suite.languages.filter { language in
        guard language.id != CheckProgram.language.id else { return false }
        let isInstalled = (try? language.tools()) != nil
        if !isInstalled { Screen.warn("\(language.name) is not installed, so that starter is not verified") }
        return isInstalled
      }
  }

  /// Tells an author whether an exercise is sound.
  package func verifyExercise(_ suite: Suite, in languages: [any ProgrammingLanguage], _ base: UInt64) throws
  {
    var isSound = true
    for suite in languages.map(suite.written) {
      let solution = try suite.solutionFolder(in: SolutionCourse.repository())
      guard FileManager.default.fileExists(atPath: solution.path) else {
        throw UsageError("there is no solution in \(solution.path.pathFromCurrentFolder)")
      }
      Screen.say("\n\(suite.week) in \(suite.language.name)")
      // The other results would mean nothing with a solution that fails.
      try verifySolution(ofExercise: suite, base)
      for check in [
        verifyRepetition, verifySmallerRuns, verifyStarter, verifyHandout, verifyPatches, verifyLimits,
      ] {
        do { try check(suite, base) } catch is VerificationFailure { isSound = false }
      }
    }
    do { try verifySecrets(of: suite) } catch is VerificationFailure { isSound = false }
    Screen.say(isSound ? "\n\(suite.week) is sound." : "\n\(suite.week) is not sound: see each ✘ above.")
    guard isSound else { throw VerificationFailure() }
    Screen.say("To look for bugs that no check notices: lab verify \(suite.week) --generate 20")
  }

  private func verifySolution(ofExercise suite: Suite, _ base: UInt64) throws {
    do {
      try Self.verifySolution(suite, base, only: scenarioNames, seeds: seeds, isApart: apart)
    } catch is VerificationFailure {
      Screen.say("\nThe solution must pass. To see the run, read \"Trying it\" in: lab read exercises")
      throw VerificationFailure()
    }
  }

  private func report(_ claim: Text, problems: [Text]) throws {
    guard !problems.isEmpty else { return Screen.say("✔ " + claim) }
    for problem in problems { Screen.say("✘ " + problem) }
    throw VerificationFailure()
  }

  private func verifySecrets(of suite: Suite) throws {
    guard let exercise = suite.exercise, !exercise.isInstalled else { return }
    let secrets = try ExerciseSecrets(of: exercise)
    if let warning = secrets.unknownFilesWarning { Screen.warn(warning) }
    try report("students get no copy of the solution or of the private checks", problems: secrets.leaks())
  }

  private func verifyRepetition(_ suite: Suite, _ base: UInt64) throws {
    let program = try WeekBuild(suite, in: SolutionCourse.make(suite), .release).build()
    let together = SuiteRunner(program: program, baseSeed: base)
    let runners = [together, together.switched(to: .verification(isApart: true))].map { ($0, $0.makePool()) }
    let differing = try scenarios(for: nil, suite).filter { scenario in
      (0..<min(3, seeds ?? 3)).map { scenario.seed($0, base: base) }.contains { seed in
        let results = runners.map { $0.runSeed(scenario, seed, $1) }
        return results[0].digest != results[1].digest || results[0].outcome != results[1].outcome
      }
    }
    try report(
      "runs repeat, also with a process per node",
      problems: differing.map {
        "\($0.id) does not repeat. Neither the checks nor the solution may use the random module, real time or global variables."
      })
  }

  private func verifyStarter(_ suite: Suite, _ base: UInt64) throws {
    let course = try SolutionCourse.make(suite, replacingSourcesWith: [:])
    let runner = SuiteRunner(program: try WeekBuild(suite, in: course).build(), baseSeed: base)
    let problems = try scenarios(for: nil, suite).compactMap { scenario -> Text? in
      let result = runner.run(scenario)
      if result.outcome == .labError { return "with the starter, " + Self.failure(result) }
      return result.outcome == .passed ? "the starter passes \(scenario.id), so its points are free" : nil
    }
    try report("the starter passes no scenario", problems: problems)
  }

  private func verifyHandout(_ suite: Suite, _: UInt64) throws {
    var problems: Set<String> = []
    for language in CourseLanguage.allCases {
      let handout = try Handout(suite, language)
      for stage in suite.stages {
        do { _ = try (handout.week(), handout.part(stage), handout.steps(stage)) } catch {
          problems.insert(Text(describing: error).english)
        }
      }
    }
    for row in try StageStep.rows(in: suite.starterFolder())
    where !suite.stages.contains(where: { $0.id == row.cells[0] }) {
      problems.insert("\(row.location): there is no stage \(Screen.harmless(row.cells[0]))")
    }
    try report("the handout has every stage and step", problems: problems.sorted().map { Text(verbatim: $0) })
  }

  private func verifyLimits(_ suite: Suite, _ base: UInt64) throws {
    guard scenarioNames.isEmpty else { return }
    // With few seeds, a shortcut would keep points that it loses in lab test.
    var allSeeds = self
    allSeeds.seeds = nil
    try allSeeds.verifyShortcuts(suite, in: [suite.language], base, allowingNone: true)
  }

  private func verifyPatches(_ suite: Suite, _ base: UInt64) throws {
    guard scenarioNames.isEmpty else { return }
    var problems: [Text] = []
    // Few seeds would miss a rare bug, and a mutant's run ends at its first failure anyway.
    var allSeeds = self
    allSeeds.seeds = nil
    let mutants = try designs(of: suite).flatMap(\.mutants)
    try PatchBench.forEach(mutants, of: suite) { [allSeeds] mutant, course in
      let runner = SuiteRunner(program: try WeekBuild(suite, in: course).build(), baseSeed: base)
      let all = try scenarios(for: mutant.patch, suite)
      return try allSeeds.firstCatch(
        mutant.patch.map { try ordered(all, for: $0) } ?? all, of: suite, runner)?.result
    } tell: { mutant, result in
      guard let result else { return problems.append("no check notices the mutant \(mutant.name)") }
      Screen.say(
        "✔ \(mutant.name) fails \(result.scenario.id): \(result.requirement?.title ?? result.outcome.words)")
    }
    if !mutants.isEmpty { try report("every mutant fails", problems: problems) }
    if try !variants(of: suite, allowingNone: true).isEmpty { try verifyVariants(suite, base) }
  }
}
