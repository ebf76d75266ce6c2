import Checkers
import Curriculum
import Decisions
import Diagnosis
import GradebookDatabase
import Grader
import Languages
import Runner
import SharedRecords
import Submissions
import TestSupport
import Testing
import Weeks

struct FailingRunsTests {
  @Test func `A seed that is inconclusive for the student is replaced by one that fails`() throws {
    let term = try Term()
    try term.submit("ana", "0A!rule", at: "2020-09-12", for: "week0")
    let gradebook = try term.open().gradebook
    let digest = try gradebook.classRecords().submissions[0].digest
    let attempt = try #require(try gradebook.attempts(at: digest, week: "week0").first)

    let rule = Requirement("rule", stage: nil, kind: .safety, title: "A rule", sentence: "")
    let scenario = Scenario(
      attempt.scores[0].scenario, "fails", points: 1, program: "cafe", clusterSizes: [1]
    ) { trial in
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 10)
      if trial.seed == attempt.scores[0].failingSeed { throw NotExercised("nothing happened") }
      throw Violation(rule, seen: "n1 broke it.")
    }
    let week = Week.week0.suite
    let suite = Curriculum.Suite(
      week: week.week, folder: week.folder, title: week.title, product: week.product, modules: week.modules,
      stages: [Stage("0A", "A stage", needs: [], hours: 1, scenarios: [scenario])], requirements: [rule]
    ).written(in: try #require(ProgrammingLanguages.named("python")))

    let runs = try FailingRuns(
      bench: .shared(for: suite, isSandboxed: false), key: gradebook.seedKey(week: "week0")
    )
    .runs(of: attempt, sources: GradedPackage.starter(of: suite))
    #expect(try runs.map { try FailureTrace(json: $0.trace).picture.facts.property } == [rule.title])
  }
}
