import Checkers
import CourseFolder
import Curriculum
import Runner
import Shrinking
import Stories
import TestReports

/// Runs a project outside a course folder, and records nothing.
package enum Rerun {
  /// Lists the checks, runs every scenario, and explains the first failure. Every run is in the runner's own mode.
  package static func perform(_ suite: Suite, with runner: SuiteRunner, seeds: Int, on screen: TestScreen)
    throws -> RunReport
  {
    let start = ContinuousClock.now
    screen.say("It checks:")
    for requirement in suite.requirements { screen.say("  \(requirement.title) (\(requirement.source))") }
    screen.say("")
    let results = try suite.stages.map { stage in
      let session = SuiteSession(suite: suite, runner: runner, only: stage.scenarios.map(\.id), seeds: seeds)
      { event in
        if case .stageBegan = event { return }
        screen.show(event)
      }
      return StageResult(stage: stage, scenarios: try session.run(stage.scenarios))
    }
    var report = RunReport(
      week: suite.week, labVersion: CourseVersion.lab, run: nil, seed: runner.baseSeed, isApart: false,
      results: results, failures: [:])
    var story: FailureStory?
    if let failure = report.failures.first,
      let explanation = Explanation(failure.result, runner: runner, effort: .standard)
    {
      report.shrunk = explanation.shrunk
      story = explanation.story(with: try explanation.picture(in: suite))
      story?.again = nil
    }
    report.wallMilliseconds = Int((ContinuousClock.now - start) / .milliseconds(1))
    screen.finish(
      report, explained: story,
      next: "The project wrote these checks itself, so read them before you give a mark.")
    return report
  }
}
