import Builds
import Curriculum
import Languages
import Runner
import TerminalOutput
import TestReports
import Verification

extension Verifier {
  /// Runs the solution's seeds in every way and prints how many traces differ.
  package static func verifyDeterminism(_ suite: Suite, _ base: UInt64, runs: Int) throws {
    let course = try SolutionCourse.make(suite)
    Screen.note("building \(suite.week)'s solution")
    let program = try WeekBuild(suite, in: course, .release).build()
    let scenarios = suite.stages.flatMap(\.scenarios)
    let survey = DeterminismSurvey(
      program: program, runtime: ProgrammingLanguages.of(program: program), baseSeed: base)
    let progress = TestScreen().progress
    progress.begin("running", total: runs)
    let started = ContinuousClock.now
    let rows = survey.rows(of: scenarios, runs: runs) { progress.advance(to: $0) }
    progress.erase()
    Screen.say(
      table: [["nodes", "runs", "handlers", "traces that differ"]]
        + rows.map { [$0.way.description, "\($0.runs)", "\($0.calls)", "\($0.differing.count)"] })
    for row in rows {
      for (scenario, seed) in row.differing.prefix(5) {
        Screen.say("\(row.way): \(scenario), seed \(Screen.seed(seed))")
      }
    }
    let wall = Int((ContinuousClock.now - started) / .milliseconds(1))
    let total = rows.reduce(0) { $0 + $1.runs }
    Screen.say(
      "\n\(total) runs of \(scenarios.count) scenarios, each in fresh processes, in "
        + "\(Screen.seconds(wall)); disabled for the runs without FMA: "
        + "\(DeterminismSurvey.withoutFusedMultiplyAdd)")
    if rows.contains(where: { !$0.differing.isEmpty }) { throw VerificationFailure() }
  }
}
