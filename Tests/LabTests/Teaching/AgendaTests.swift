import CourseFolder
import Curriculum
import Foundation
import ProgressDatabase
import Runner
import SharedRecords
import TestSupport
import Testing
import Weeks

/// What the commands suggest next. The results are written into the records, so nothing is built.
struct AgendaTests {
  private let term: Term

  init() throws { term = try Term(settings: "") }

  private func use(calendar name: String, start: Date = Date()) throws {
    let calendar = try #require(CourseCalendar.all.first { $0.name == name })
    try term.write(calendar.settings(startingOn: start, in: .gmt), to: "course.yaml")
  }

  private func start(_ suites: Suite...) throws {
    for suite in suites { _ = try Course.start(suite, in: term.folder) }
  }

  private func record(_ ids: String..., as outcome: Outcome = .passed, sources: String = "a") throws {
    let store = try ProgressStore(file: Course(folder: term.folder).database)
    for suite in Suites.all {
      for stage in suite.stages where ids.contains(stage.id) {
        let run = try store.beginRun(
          NewRun(
            week: suite.week, arguments: "", seed: 1, mode: "together", sourceDigest: sources, labVersion: "1"
          ))
        for scenario in stage.scenarios {
          var result = ScenarioResult(scenario: scenario, outcome: outcome)
          (result.seedsRun, result.failingSeed) = (scenario.seeds, outcome == .failed ? 7 : nil)
          try store.record(ScenarioRecord(result, in: stage), run: run)
          guard outcome == .failed else { continue }
          _ = try store.recordFailure(
            FailureRecord(
              id: nil, run: run, week: suite.week, scenario: scenario.id, seed: 7, nodeCount: 3,
              outcome: outcome.rawValue,
              message: "", requirementID: nil, sourceDigest: sources, createdMilliseconds: 0))
        }
      }
    }
  }

  private func output(of command: String, in folder: String = "") throws -> String {
    try LabProcess.run(command, in: term.folder.appendingPathComponent(folder)).output
  }

  /// The stages that `lab status` suggests.
  private func next(in folder: String = "") throws -> [Substring] {
    try output(of: "status", in: folder).matches(of: /Next: (\w+)/).map(\.1)
  }

  @Test func `A workshop is followed across its weeks to its end`() throws {
    try use(calendar: "workshop")
    try start(Suites.week1)
    try record("1A")
    for command in ["status", "hint"] {
      #expect(try output(of: command, in: "week1").contains(/Next: 2A .*lab start week2/), "\(command)")
    }
    try start(Suites.week2, Suites.week3, Suites.week4)
    #expect(try next() == ["2A"] && next(in: "week4") == ["4A"])
    #expect(try term.lab("start week3").contains("week3 is not part of your course"))
    try record("4A")
    #expect(try output(of: "hint").contains("on 2A") && output(of: "read").contains("Stages: lab read 2A"))
    try record("2A")
    for command in ["status", "hint"] {
      #expect(try output(of: command).contains("No stage is left, but the checks have changed since 1A"))
    }
  }

  @Test func `A week without points leads on to the assigned work`() throws {
    try term.write(
      "weeks: {gossip: {stages: {GA: {points: 0}, GB: {points: 0}, GC: {points: 0}}}}", to: "course.yaml")
    #expect(try term.lab("start gossip").contains(/assigns no stage of gossip.*\nNext: 1A/))
  }

  @Test func `The due dates decide, but a hint stays with a stage that fails`() throws {
    try use(calendar: "8")
    try start(Suites.week1, Suites.week2)
    #expect(try next() == ["1A"] && next(in: "week2") == ["2A"])
    try record("1A")
    try record("1B", as: .notImplemented)
    #expect(try next(in: "week1") == ["2A"] && output(of: "hint", in: "week1").contains("on 2A"))
    try record("1B", as: .failed)
    #expect(try output(of: "hint", in: "week1").contains("on 1B"))
  }

  @Test func `A hint is about the stage that failed last, even if an earlier one is open`() throws {
    try start(Suites.week3)
    try record("3D", as: .failed)
    #expect(try output(of: "hint", in: "week3").contains("on 3D"))
    try record("3D", sources: "edited")
    #expect(try !output(of: "hint", in: "week3").contains("on 3D"))
  }

  @Test func `Work past its hard stop waits, unless open work needs it`() throws {
    try start(Suites.week1)
    try use(calendar: "14", start: Date() - 33 * 86_400)
    #expect(try next() == ["2A"])
    try use(calendar: "14", start: Date() - 12 * 86_400)
    #expect(try next() == ["1A"])
  }

  @Test func `A left-out stage is suggested if an assigned one needs it, and a bonus comes last`() throws {
    try term.write(
      """
      time_zone: UTC
      assignments: {first: {stages: [2A, 2C], due: 2099-01-01}}
      weeks: {week2: {stages: {2A: {required: no}, 2B: {points: 0}}}}
      """, to: "course.yaml")
    try start(Suites.week1)
    #expect(try next() == ["2B"])
  }

  @Test func `The introduction is finished before the calendar begins`() throws {
    try use(calendar: "day")
    try start(try #require(Suites.all.first))
    #expect(try next() == ["0A"])
    try record("0A", "0B", "0C")
    #expect(try next() == ["1A"])
  }

  @Test func `Without settings there is one next step, in the week at hand`() throws {
    try FileManager.default.removeItem(atPath: term.path("course.yaml"))
    try start(Suites.week1, Suites.week2)
    try record("1A")
    #expect(try next() == ["2A"] && next(in: "week1") == ["1B"])
  }

  @Test(arguments: [["start", "week0"], ["hint"]])
  func `A mistake in the settings is reported once, and stops nothing`(arguments: [String]) throws {
    try start(Suites.week1)
    try term.write("time_zone: UTC\ngrase: 1 h\n", to: "course.yaml")
    let result = try LabProcess(arguments, in: term.folder).wait()
    #expect(result.status == 0 && result.errors.ranges(of: "\"grase\"").count == 1, "\(result.errors)")
  }

  @Test func `The JSON document has the results, the assignments, the next step and only documented keys`()
    throws
  {
    try term.write(
      """
      time_zone: UTC
      assignments: {day1: {stages: [1A], due: 2099-01-01}, day2: {stages: [2A], due: 2099-01-02}}
      weeks: {week1: {stages: {1B: {points: 0}}}}
      """, to: "course.yaml")
    try start(Suites.week1)
    try record("1A")
    let text = try LabProcess.run("status", "--json", in: term.folder).output
    let top = try Document(text).top
    let stages = try #require((top["weeks"] as? [[String: Any]])?.first?["stages"] as? [[String: Any]])
    #expect(top["schema"] as? Int == 1 && stages[0]["points"] as? Double == 15)
    #expect(stages[0]["outcome"] as? String == "passed" && stages[1]["outcome"] is NSNull)
    #expect(stages[1]["maxPoints"] as? Int == 0)
    let (course, next) = (top["course"] as? [String: Any], top["next"] as? [String: Any])
    #expect(
      (course?["assignments"] as? [[String: Any]])?.prefix(2).map { $0["points"] as? Double } == [15, 0])
    #expect(next?["stage"] as? String == "2A" && next?["isStarted"] as? Bool == false)
    let page = try String(
      contentsOf: LabProcess.repository.appendingPathComponent("Labs/Manual/Reference/status-json.md"),
      encoding: .utf8)
    #expect(text.matches(of: /"(\w+)" :/).map(\.1).filter { !page.contains("`\($0)`") } == [])
  }
}
