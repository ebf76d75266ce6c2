import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Runner
import Settings
import SharedRecords
import TestSupport
import Testing

@Suite(.benchmark)
struct GradebookSpeedTests {
  /// A term with the 18 deadlines of the released course. Everybody has submitted other code for each, a fifth of it late, and
  /// has two extensions.
  private func term(students count: Int) throws -> Term {
    let released = try ReleasedData.instructorFolder(of: "0.1.0-800d5aa").appendingPathComponent(
      "course.yaml")
    let settings = try String(contentsOf: released, encoding: .utf8).replacing(
      "free_days: 0", with: "free_days: 3"
    )
    .replacing("1D: {points: 0}", with: "1D: {due: 2026-10-04 23:59}").replacing(
      "3D: {due: 2026-11-22", with: "3D: {due: 2026-11-15")
    let ids = (1...count).map { "\(20_260_000 + $0)" }
    let term = try Term(
      settings: settings, roster: "id,name\n" + ids.map { "\($0),Student \($0)\n" }.joined())
    let open = try term.open()
    for assignment in open.schedule.assignments {
      let scope = assignment.scope
      let stages = open.schedule.course.flatMap(\.stages).filter { assignment.stages.contains($0.id) }
      let key = try open.gradebook.seedKey(week: scope.week)
      let conditions = GradingConditions(
        seedKey: key.id, seedsPerScenario: 20, suiteVersion: "1", isSandboxed: true, onlyStages: scope.stages)
      let scenarios = try open.suites(of: assignment).flatMap(\.stages).filter {
        assignment.stages.contains($0.id)
      }
      .flatMap { stage in
        stage.scenarios.map { ScenarioRecord(.init(scenario: $0, outcome: .passed), in: stage) }
      }
      try open.gradebook.inOneTransaction {
        for (index, id) in ids.enumerated() {
          let digest = "\(id) \(assignment.name)"
          let time = (assignment.rules.due?.milliseconds ?? 0) + (index % 5 - 3) * 90_000_000
          let submission = NewSubmission(
            student: id, week: scope.week, digest: digest, files: [:], receivedMilliseconds: time, source: id,
            timeSource: .table,
            assignment: scope.assignment, stages: scope.stages)
          let attempt = NewAttempt(
            week: scope.week, digest: digest, conditions: conditions, sandbox: "", labVersion: "",
            labKitVersion: "", stages: stages,
            settings: settings, reason: "")
          _ = try open.gradebook.receive(submission)
          guard case .begun(let begun) = try open.gradebook.begin(attempt) else { continue }
          for score in scenarios { try open.gradebook.record(score, attempt: begun) }
          try open.gradebook.finish(begun, AttemptEnd(outcome: "passed"))
        }
      }
    }
    for name in ["1B", "3A"] { try term.lab("gradebook extend all \(name) '1 day' --reason outage") }
    #expect(open.schedule.assignments.count == 18)
    return term
  }

  @Test func `A further submission costs about the same in a class of 3,000 as in one of 30`() throws {
    let terms = try [term(students: 30), term(students: 3_000)]
    let starter = LabProcess.repository.path + "/Labs/week1-raft/Python/src"
    // The code has a syntax error, so that what remains is the work that could grow with the class.
    for round in 1...2 {
      let costs = try terms.map { term in
        try term.shell(
          "for id in $(seq 20260001 20260021); do mkdir -p s\(round)/$id && cp -r '\(starter)' s\(round)/$id && "
            + "echo \"ID = ($id\(round)\" >>s\(round)/$id/src/raft/node.py; done")
        let lab = try LabProcess(
          ["grade", "s\(round)", "--week", "week1", "--received", "2026-01-0\(round)", "--jobs", "1"],
          in: term.folder)
        // From the first result's line to the 20th. That leaves out what the command does once.
        let times = [1, 20].map { count in
          _ = LabProcess.waitUntil(seconds: 900, stepMicroseconds: 100_000) {
            lab.outputSoFar.matches(of: /(?m)^2026/).count >= count || !lab.isRunning
          }
          return ProcessorTime.seconds(withChildrenOf: lab.pid)
        }
        let result = lab.wait()
        #expect(result.status == 0, "\(result.errors)")
        return (times[1] - times[0]) / 19
      }
      print(
        "A submission: \(costs[0]) s in a class of 30, \(costs[1]) s in one of 3,000, ratio \(costs[1] / costs[0])"
      )
      #expect(costs[1] / costs[0] <= 1.2)
    }
  }

  @Test func `Ten times the students take at most twelve times as long`() throws {
    let terms = try [term(students: 300), term(students: 3_000)]
    for command in ["gradebook", "gradebook --export canvas out.csv --by assignment"] {
      let runs = try (1...5).map { _ in
        try terms.map { term in try ContinuousClock().measure { try term.lab(command) } }
      }
      let medians = [0, 1].map { size in runs.map { $0[size] }.sorted()[2] }
      print(
        "lab \(command): \(medians[0]) for 300 students, \(medians[1]) for 3,000, ratio \(medians[1] / medians[0])"
      )
      #expect(medians[1] / medians[0] <= 12)
    }
  }
}
