import Builds
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput

extension Verifier {
  private typealias Entry = (shortcut: Shortcut, suite: Suite)

  /// More seeds can only lower the points, so they run only while a shortcut is over its limit.
  private static let seedRounds: [Int] = [1, 4, 16, .max]

  /// Checks that no shortcut in these languages keeps more or fewer points than it states.
  package func verifyShortcuts(
    _ suite: Suite, in languages: [any ProgrammingLanguage], _ base: UInt64, allowingNone: Bool = false,
    scenarioEnded: (ScenarioResult) -> Void = { _ in }
  ) throws {
    let repository = try SolutionCourse.repository()
    let all = try languages.map(suite.written).flatMap { suite in
      try Shortcut.all(of: suite, in: repository).map { Entry($0, suite) }
    }.filter { design == nil || $0.shortcut.program.design.name == design }
    if all.isEmpty, allowingNone { return }
    let chosen = try select(all, named: \.shortcut.program.name, kind: "shortcut", suite)
    var isOutsideLimit = false
    for suite in languages.map(suite.written) {
      let shortcuts = chosen.filter { $0.suite.language.id == suite.language.id }.map(\.shortcut)
      let limits = Dictionary(uniqueKeysWithValues: shortcuts.map { ($0.program, $0.limits) })
      try PatchBench.forEach(shortcuts.map(\.program), of: suite) { program, course in
        let runner = try WeekBuild(suite, in: course).runner(seed: base)
        return try limits[program, default: []].map { (limit: $0, results: try run(against: $0, runner)) }
      } tell: { program, stages in
        stages.flatMap(\.results).forEach(scenarioEnded)
        for (limit, results) in stages {
          let report = limit.bound == .atMost ? reportMost : reportLeast
          if !report(program.name, limit, results) { isOutsideLimit = true }
        }
      }
    }
    if isOutsideLimit { throw VerificationFailure() }
  }

  /// Runs a stage's scenarios until the points are certain to be within a limit, or no seeds remain.
  private func run(against limit: Shortcut.Limit, _ runner: SuiteRunner) throws -> [ScenarioResult] {
    let queues = limit.stage.scenarios.map { scenario in
      runner.makeQueue(scenario, seeds: seeds.map(scenario.seeds(whereOthersRun:)))
    }
    func results() -> [ScenarioResult] { queues.filter { $0.remaining == 0 }.map(\.result) }
    for count in Self.seedRounds {
      for queue in queues where queue.remaining > 0 && !limit.allows(Self.points(limit, results())) {
        runner.run(queue, below: count)
      }
    }
    if let error = results().first(where: { $0.outcome == .labError }) {
      throw Self.error(Self.failure(error), endingWith: error)
    }
    return results()
  }

  /// The points in the worst case for a limit: a scenario that is not decided yet counts against it.
  private static func points(_ limit: Shortcut.Limit, _ results: [ScenarioResult]) -> Int {
    switch limit.bound {
    case .atMost: results.reduce(limit.stage.maxPoints) { $0 - ($1.scenario.points - $1.points) }
    case .atLeast: results.reduce(0) { $0 + $1.points }
    }
  }

  /// Prints what a patch keeps, and returns whether that is enough.
  private func reportLeast(_ name: String, _ limit: Shortcut.Limit, _ results: [ScenarioResult]) -> Bool {
    let points = Self.points(limit, results)
    let share = "\(points) of \(limit.stage.maxPoints) in \(limit.stage.id)"
    guard limit.allows(points) else {
      Screen.say(verbatim: "✘ \(name) keeps \(share), but must keep at least \(limit.points)")
      listFailures(in: results)
      return false
    }
    Screen.say(verbatim: "✔ \(name) keeps at least \(share)")
    return true
  }

  /// Prints what a shortcut keeps, and returns whether that is within its limit.
  private func reportMost(_ name: String, _ limit: Shortcut.Limit, _ results: [ScenarioResult]) -> Bool {
    let stage = limit.stage
    let points = Self.points(limit, results)
    let share = "\(points) of \(stage.maxPoints) in \(stage.id)"
    guard limit.allows(points) else {
      Screen.say(verbatim: "✘ \(name) keeps \(share), but may keep only \(limit.points)")
      let passed = results.filter { $0.points > 0 }.map { "\($0.scenario.id) (\($0.points))" }
      Screen.say(verbatim: "    It earns them in " + passed.joined(separator: ", "))
      return false
    }
    let note = 2 * points > stage.maxPoints ? ", which is more than half" : ""
    Screen.say(verbatim: "✔ \(name) keeps at most \(share)\(note)")
    listFailures(in: results)
    return true
  }

  private func listFailures(in results: [ScenarioResult]) {
    for result in results where result.outcome != .passed {
      let reason = result.requirement?.heading ?? result.outcome.words
      Screen.say(verbatim: "    \(result.scenario.id): \(reason.english)")
    }
  }
}
