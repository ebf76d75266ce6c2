import Builds
import CourseFolder
import Curriculum
import Exercises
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

  /// Tells an author what has been shown about an exercise, and warns of what has not.
  package func verifyExercise(_ suite: Suite, in languages: [any ProgrammingLanguage], _ base: UInt64) throws
  {
    guard let exercise = suite.exercise else { return }
    let outline = try ExerciseOutline(of: exercise)
    if let problem = outline.outageProblem { throw UsageError(problem) }
    let findings = ExerciseFindings()
    var caught: [(suite: Suite, mutants: [CourseProgram])] = []
    var results: [ScenarioResult] = []
    for suite in languages.map(suite.written) {
      Screen.say("\n\(suite.week) in \(suite.language.name)")
      try requirePrograms(of: outline, in: suite)
      // The other results would mean nothing with a solution that fails.
      results += try verifySolution(ofExercise: suite, outline, base)
      for check in [verifyRepetition, verifySmallerRuns, verifyStarter, verifyHandout] {
        try findings.attempt { try check(suite, base) }
      }
      // A language with a base has no mutants, variants or shortcuts. Its base's show what the checks catch.
      guard scenarioNames.isEmpty, suite.language.base == nil else { continue }
      caught.append((suite, try verifyMutants(ofExercise: suite, base, findings)))
      if try !variants(of: suite, allowingNone: true).isEmpty {
        try findings.attempt { try verifyVariants(suite, base) }
      }
      try findings.attempt { try verifyLimits(suite, base, findings) }
    }
    try findings.attempt { try verifySecrets(of: suite.written(in: languages[0]), findings) }
    for (suite, mutants) in caught {
      try probeUnbrokenChecks(of: outline, with: mutants, suite, base, findings)
    }
    for check in outline.checks where !caught.isEmpty && !findings.brokenChecks.contains(check.id) {
      findings.warn(
        "\(check.location): no mutant or shortcut broke \"\(check.title)\", so it may never fail.")
    }
    let warnings = try ExerciseWeaknesses(of: suite, exercise).warnings(outline)
    (warnings + Self.equalRequestsWarning(results)).forEach(findings.warn)
    // The user has asked for a partial run, so what it leaves out is not a weakness.
    let isWeak = findings.hasWarnings
    try omissions(of: suite, languages).forEach(findings.warn)
    Screen.say("\n" + findings.conclusion(about: suite.week))
    if findings.hasFailed { throw VerificationFailure() }
    if isWeak { throw VerificationUndecided() }
    Screen.say("To look for bugs that no check notices: lab verify \(suite.week) --generate 20")
  }

  /// What this run has left out.
  private func omissions(of suite: Suite, _ languages: [any ProgrammingLanguage]) throws -> [String] {
    let all = suite.stages.flatMap(\.scenarios)
    let chosen = try scenarios(for: nil, suite)
    var parts = suite.languages.filter { language in !languages.contains { $0.id == language.id } }
      .map { "everything in \($0.name)" }
    if !scenarioNames.isEmpty {
      let others = all.map(\.id).filter { !chosen.map(\.id).contains($0) }
      parts += (others.isEmpty ? [] : [others.abbreviated()]) + ["all mutants, variants and shortcuts"]
    }
    if let seeds, chosen.contains(where: { $0.seeds(whereOthersRun: seeds) < $0.seeds }) {
      parts.append("the seeds beyond --seeds \(seeds) for correct programs")
    }
    return parts.isEmpty ? [] : ["this partial run left out: \(parts.joined(separator: "; "))."]
  }

  private static func equalRequestsWarning(_ results: [ScenarioResult]) -> [String] {
    results.filter(ExerciseOutline.hasEqualRequests).prefix(1).map {
      "two clients sent equal requests in \($0.scenario.id), which count as two operations. With retries=True, "
        + "give each operation an id, and retry it from the same client."
    }
  }

  private func verifySolution(ofExercise suite: Suite, _ outline: ExerciseOutline, _ base: UInt64) throws
    -> [ScenarioResult]
  {
    let (results, runner) = try Self.runSolution(
      suite, base, only: scenarioNames, seeds: seeds, isApart: apart)
    let failures = results.filter { $0.outcome != .passed }
    guard !failures.isEmpty else { return results }
    var isSolutionsFault = false
    for failure in failures {
      if let reason = try outline.unrepeatable(failure, runner) {
        Screen.say("✘ " + Text(verbatim: reason))
      } else {
        Screen.say(Self.failure(failure))
        isSolutionsFault = isSolutionsFault || !failure.isAuthorsMistake
      }
    }
    for warning in Self.equalRequestsWarning(results) { Screen.warn(Text(verbatim: warning)) }
    if isSolutionsFault {
      Screen.say("\nThe solution must pass. To see the run, read \"Trying it\" in: lab read exercises")
    }
    throw VerificationFailure()
  }

  func report(_ claim: Text, problems: [Text]) throws {
    guard !problems.isEmpty else { return Screen.say("✔ " + claim) }
    for problem in problems { Screen.say("✘ " + problem) }
    throw VerificationFailure()
  }

  private func verifySecrets(of suite: Suite, _ findings: ExerciseFindings) throws {
    guard let exercise = suite.exercise, !exercise.isInstalled else { return }
    let secrets = try ExerciseSecrets(of: exercise)
    if let warning = secrets.unknownFilesWarning { findings.warn(warning.english) }
    let problems = try secrets.leaks() + ExerciseTrial(of: exercise).misplacedFiles(in: suite.language)
    try report("students get no copy of the solution or of the private checks", problems: problems)
  }

  private func verifyRepetition(_ suite: Suite, _ base: UInt64) throws {
    let together = try WeekBuild(suite, in: SolutionCourse.make(suite), .release).runner(seed: base)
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
    let runner = try WeekBuild(suite, in: course).runner(seed: base)
    try report(
      "the starter passes no scenario", problems: Self.starterProblems(in: scenarios(for: nil, suite), runner)
    )
  }

  /// A sentence for each scenario that the starter does not fail.
  static func starterProblems(in scenarios: [Scenario], _ runner: SuiteRunner) -> [Text] {
    scenarios.compactMap { scenario in
      let result = runner.run(scenario)
      if result.outcome == .labError { return "with the starter, " + failure(result) }
      return result.outcome == .passed ? "the starter passes \(scenario.id), so its points are free" : nil
    }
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

  private func verifyLimits(_ suite: Suite, _ base: UInt64, _ findings: ExerciseFindings) throws {
    // With few seeds, a shortcut would keep points that it loses in lab test.
    var allSeeds = self
    allSeeds.seeds = nil
    try allSeeds.verifyShortcuts(suite, in: [suite.language], base, allowingNone: true) {
      findings.brokenChecks.formUnion($0.violation?.checks ?? [])
    }
  }
}
