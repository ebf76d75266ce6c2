import CourseFolder
import Curriculum
import Languages
import Localization
import Platform
import Runner

/// Runs the checks of a stage's steps, to find the first that does not pass.
package struct StepChecker {
  /// Why a step does not pass.
  package enum Failure {
    case scenario(ScenarioResult)
    case visibleTest(name: String, message: Text)
    case missingTest(name: String)
  }

  /// Checks use fixed seeds, so that the same code is always on the same step.
  package static let baseSeed: UInt64 = 1

  /// Whether a step's scenarios run only a few seeds.
  package var isQuick: (StageStep) -> Bool = { _ in false }
  /// By scenario, the seed that failed last time. It runs before all others.
  var earlierFailures: [String: UInt64] = [:]
  var willCheck: () throws -> Void = {}
  /// The results that count as those of `lab test` do: passes with all seeds, and the failure.
  private(set) var results: [ScenarioResult] = []

  private let suite: Suite
  private let course: Course
  private let runner: SuiteRunner

  /// Creates a checker for the code in a course folder, of which `runner` has the built program.
  package init(_ suite: Suite, in course: Course, runner: SuiteRunner) {
    self.suite = suite
    self.course = course
    self.runner = runner
  }

  /// Nil if all pass. A visible test runs only if the next scenario fails, so it never holds up another design.
  package mutating func firstFailure(among steps: [StageStep]) throws -> (step: StageStep, failure: Failure)?
  {
    var tests: [StageStep] = []
    for step in steps {
      if case .visibleTest = step.check {
        tests.append(step)
      } else if let failure = try check(step) {
        for test in tests {
          if let earlier = try check(test) { return (test, earlier) }
        }
        return (step, failure)
      } else {
        tests = []
      }
    }
    return nil
  }

  /// Runs one step's check; nil if it passes.
  package mutating func check(_ step: StageStep) throws -> Failure? {
    try willCheck()
    if case .visibleTest(let name) = step.check {
      switch try suite.language.runVisibleTest(name, of: suite, in: course) {
      case .passed: return nil
      case .missing: return .missingTest(name: name)
      case .failed(let message): return .visibleTest(name: name, message: message)
      }
    }
    let scenarios = step.check.scenarios.filter { scenario in
      !results.contains { $0.scenario.id == scenario.id && $0.outcome == .passed }
    }
    var session = SuiteSession(suite: suite, runner: runner) { _ in Interrupt.stopHereIfPending() }
    session.earlierFailures = earlierFailures.filter { step.check.includes($0.key, seed: $0.value) }
    // Most failures show in the first seeds. That a situation never arises takes all seeds to decide.
    let isFailure = { (result: ScenarioResult) in ![.passed, .notExercised].contains(result.outcome) }
    session.isQuick = true
    session.endsAfter = isFailure
    var failure = try session.run(scenarios).first(where: isFailure)
    if failure == nil, !isQuick(step) {
      session.isQuick = false
      session.checksIsolation = true
      session.endsAfter = { $0.outcome != .passed }
      let full = try session.run(scenarios)
      if case .all = step.check { results += full.filter { $0.outcome == .passed } }
      failure = full.first { $0.outcome != .passed }
    }
    guard let failure else { return nil }
    results.append(failure)
    return .scenario(failure)
  }
}
