import Builds
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Runner
import TestSupport
import Testing
import Verification
import Weeks

struct LineRecordingTests {
  private static let exercises = ["gossip", "mapreduce", "paxos", "shards"]

  private func suite(named name: String) throws -> Curriculum.Suite {
    var catalog = ExerciseCatalog()
    if Self.exercises.contains(name) { catalog.load(nil, runsChecks: true, beside: Suites.all) }
    let suite = try #require((Suites.all + catalog.suites).first { $0.week == name })
    return suite.written(in: try #require(suite.languages.first { $0.id == "python" }))
  }

  @Test(arguments: Sweep.units(Suites.all.map(\.week) + exercises, sample: "week1", "gossip"))
  func `Recording the lines of a Python design changes no digest`(unit: String) throws {
    let suite = try suite(named: unit)
    let student = try PythonCourse(unit, isSolved: false)
    let all = suite.stages.flatMap(\.scenarios).filter { !$0.isScattered }
    // The last scenario of a program has the most kinds of fault.
    let scenarios = all.filter { scenario in all.last { $0.program == scenario.program }?.id == scenario.id }
    var alterations = Alterations()
    alterations.eventLimit = EventLimit(200)
    for design in Design.all(of: suite, in: LabProcess.repository) {
      try #require(student.shell("cp -r '\(design.folder.path)/src' .").status == 0)
      let runner = SuiteRunner(
        program: try WeekBuild(suite, in: Course.containing(student.folder)).build(), baseSeed: 1)
      for scenario in scenarios {
        let plain = runner.runSeed(
          scenario, 1, runner.makePool(), recording: .traceWithSources, alterations: alterations)
        let recorded = runner.inspect(scenario, seed: 1, alterations: alterations, lines: 1...1_000_000)
        let place: Comment = "\(design.name) \(scenario.id): \(recorded.message?.english ?? "")"
        #expect(!plain.outcome.isEndOfProgram && plain.calls > 0, place)
        #expect(recorded.digest == plain.digest && recorded.outcome == plain.outcome, place)
        #expect(recorded.inspection?.handlers.contains { $0.lines?.rows.isEmpty == false } == true, place)
      }
    }
  }
}
