import ArgumentParser
import Exercises
import GradebookDatabase
import Grader
import Intake
import Platform
import SharedRecords
import Submissions

/// Makes the failing runs of one graded submission for its student: `lab grade --release` starts this for each.
struct ReleaseOneCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "release-one",
    abstract: "Generate the failing runs of one graded submission for its student.",
    shouldDisplay: false)

  @Argument var attempt: String
  @Option var gradebook: String
  @Option var stage: [String] = []
  @Flag var unsandboxed = false

  func run() throws {
    CurrentProcess.endWithParent()
    Lab.topics.useExercises(beside: gradebook)
    let book = try Gradebook(file: gradebook)
    guard let file = try book.attemptFile(attempt), let sources = file.submissions.first?.files else {
      throw LabError("there is no attempt \(attempt) in \(gradebook)")
    }
    let new = file.attempt.attempt
    guard let key = try book.seedKeys(week: new.week).first(where: { $0.id == new.conditions.seedKey }) else {
      throw LabError("the key that \(attempt) was graded with is not in \(gradebook)")
    }
    let suite = try PrivateScenarios(beside: book, course: Lab.topics.suites).added(
      to: Lab.topics.suite(new.week))
    let bench = try GradingBench.shared(for: suite.written(like: sources.keys), isSandboxed: !unsandboxed)
    let stages = stage.isEmpty ? new.stages.map(\.id) : stage
    var due = file.attempt
    due.scores.removeAll { !stages.contains($0.stage) }
    let runs = try FailingRuns(bench: bench, key: key).runs(of: due, sources: sources)
    try book.release(runs, of: attempt, stages: stages)
  }
}
