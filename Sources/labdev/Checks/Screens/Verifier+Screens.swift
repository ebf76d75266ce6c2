import Builds
import Curriculum
import Diagnosis
import Foundation
import Languages
import Runner
import Shrinking
import StudentCommands
import TerminalOutput
import Verification

extension Verifier {
  /// Prints for how many mutants the failure screen shows the cause, and how that changes without each clue. Fails if correct code fails a shrunk run.
  ///
  /// - Parameter folder: Gets each screen and its shrunk run. A run that is there already is not searched for again.
  package func verifyScreens(_ suite: Suite, _ base: UInt64, savingTo folder: URL?) throws {
    let mutants = try mutants(of: suite)
    let correct = try Dictionary(
      uniqueKeysWithValues: Set(mutants.map(\.design)).sorted { $0.name < $1.name }.enumerated().map {
        number, design in
        // The workers of the bench have lower numbers.
        (
          design,
          try WeekBuild(suite, in: CourseProgram(design: design).course(of: suite, worker: 10 + number))
            .build()
        )
      })
    if let folder { try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true) }
    var checks: [ScreenCheck] = []
    var unfairCount = 0
    try PatchBench.forEach(mutants, of: suite) { mutant, course -> ScreenCheck? in
      let file = folder?.appendingPathComponent("\(suite.week)-\(mutant.name.replacing("/", with: "-"))")
      let runner = try WeekBuild(suite, in: course).runner(seed: base)
      guard let (failure, explanation) = try explain(mutant, of: suite, runner, savedAt: file),
        let program = correct[mutant.design]
      else { return nil }
      let check = try ScreenCheck(
        explanation, of: failure, in: suite, correct: SuiteRunner(program: program, baseSeed: base))
      if let file, let check { try Data(check.text.utf8).write(to: file.appendingPathExtension("txt")) }
      return check
    } tell: { mutant, check in
      if let verdict = check?.unfairVerdict {
        unfairCount += 1
        Screen.say(verbatim: "✘ \(mutant.name): correct code fails its shrunk run: \(verdict)")
      }
      if check?.needsWholeRun == true {
        Screen.say(verbatim: "· \(mutant.name): checking a fix needs the whole run")
      }
      guard let check, let cause = check.cause else {
        return Screen.say(verbatim: "· \(mutant.name): no run to compare")
      }
      checks.append(check)
      let notes = check.notesCause.map { ["stopped timer \($0 ? "✔" : "✘")"] } ?? []
      let mark = check.marksCause.map { ["wrong step \($0 ? "✔" : "✘")"] } ?? []
      Screen.say(
        verbatim: "\(check.showsCause ? "✔" : "✘") \(Screen.pad(verbatim: mutant.name, 48)) "
          + (mark + notes + (check.showsCause ? [] : ["not shown: " + cause])).joined(separator: ", "))
    }
    Screen.say(verbatim: "\n" + Self.summary(of: checks).joined(separator: "\n"))
    if unfairCount > 0 { throw VerificationFailure() }
  }

  private func explain(_ mutant: CourseProgram, of suite: Suite, _ runner: SuiteRunner, savedAt file: URL?)
    throws
    -> (ScreenFailure, Explanation)?
  {
    guard let patch = mutant.patch else { return nil }
    let (scenarios, file) = (
      try ordered(scenarios(for: patch, suite), for: patch), file?.appendingPathExtension("json")
    )
    if let saved = try? file.map({ try JSONDecoder().decode(ScreenFailure.self, from: Data(contentsOf: $0)) }
    ),
      let scenario = scenarios.first(where: { $0.id == saved.scenario })
    {
      var result = ScenarioResult(scenario: scenario, outcome: saved.outcome)
      result.failingSeed = saved.seed
      if let explanation = Explanation(result, runner: runner, effort: .none, from: saved.alterations) {
        return (saved, explanation)
      }
    }
    guard let result = try firstCatch(scenarios, of: suite, runner)?.result, let seed = result.failingSeed,
      let explanation = Explanation(result, runner: runner, effort: .standard)
    else { return nil }
    let failure = ScreenFailure(
      scenario: result.scenario.id, seed: seed, outcome: result.outcome, alterations: explanation.alterations)
    if let file { try JSONEncoder().encode(failure).write(to: file) }
    return (failure, explanation)
  }

  private static func summary(of checks: [ScreenCheck]) -> [String] {
    let marks = checks.compactMap(\.marksCause)
    let notes = checks.compactMap(\.notesCause)
    let rows = Clue.allCases.map { clue in
      let gained = checks.count { $0.showsCause && $0.showsCauseWithout[clue] == false }
      let lost = checks.count { !$0.showsCause && $0.showsCauseWithout[clue] == true }
      return TableLayout(widths: [19, 7]).line([clue.rawValue, String(gained), String(lost)])
    }
    return [
      "The screen shows the cause for \(checks.count(where: \.showsCause)) of \(checks.count) mutants.",
      "The marked wrong step is the cause for \(marks.count { $0 }) of \(marks.count).",
      "A note on a stopped timer points at the cause for \(notes.count { $0 }) of \(notes.count).", "",
      "clue                helps   harms",
    ] + rows
  }
}
