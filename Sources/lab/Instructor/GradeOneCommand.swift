import ArgumentParser
import Foundation
import Grader
import Intake
import Platform
import Records
import Registrar
import Runner
import Submissions

/// Grades one submission that is in the gradebook: `lab grade` starts this for each.
struct GradeOneCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grade-one", abstract: "Grade one submission that is in the gradebook.", shouldDisplay: false
  )

  @Argument var digest: String
  @Option var gradebook: String
  @Option var week: String
  @Option var seeds: Int
  @Option var rejudging: String?
  @Option var stage: [String] = []
  @Flag var search = false
  @Flag var unsandboxed = false

  func run() throws {
    // Killed with the command that started it, it leaves the rest to the next one.
    CurrentProcess.endWithParent()
    let open = try OpenGradebook(Gradebook(file: gradebook), warns: false)
    let suite = try open.privateScenarios().added(to: Lab.suite(week))
    let bench = try GradingBench.shared(
      for: suite.written(like: open.gradebook.paths(of: digest)), isSandboxed: !unsandboxed)
    var terms = GradingTerms(
      suite, key: try open.gradebook.seedKey(week: suite.week, digest: digest), seeds: seeds,
      isSandboxed: !unsandboxed,
      settings: open.settings.text, reason: "lab grade", rejudging: rejudging)
    terms.searchesAllSeeds = search
    terms.onlyStages = stage.isEmpty ? nil : stage
    let grader = SubmissionGrader(bench: bench, terms: terms)
    let attempt = try terms.attempt(at: digest)
    while true {
      let isRegrade = try terms.failedWithOlderTools(digest, in: open.gradebook)
      switch try open.gradebook.begin(attempt, isRegrade: isRegrade) {
      case .begun(let begun): return try grader.grade(begun, at: digest, in: open.gradebook)
      case .finishedBefore: return
      // Another command is at the same files. Its points hold, or what it leaves undone is taken over.
      case .running: Thread.sleep(forTimeInterval: 1)
      }
    }
  }
}
