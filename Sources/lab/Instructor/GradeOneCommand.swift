import ArgumentParser
import Decisions
import Exercises
import Foundation
import GradebookDatabase
import Grader
import Intake
import Platform
import Submissions

/// Grades one submission that is in the gradebook: `lab grade` starts this for each.
struct GradeOneCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grade-one", abstract: "Grade one submission that is in the gradebook.", shouldDisplay: false
  )

  @Argument var digest: String
  @Option var gradebook: String
  @Option(name: .customLong("terms"), transform: GradingParameters.init(json:)) var parameters:
    GradingParameters
  @Option(help: "The version of the class's checks that the solution was tried with.") var checks: String?
  @Flag(help: "Print a provisional result as JSON, and record nothing.") var quick = false

  func run() throws {
    // Killed with the command that started it, it leaves the rest to the next one.
    CurrentProcess.endWithParent()
    let open = try OpenGradebook(Gradebook(file: gradebook), warns: false)
    if quick { return try check(parameters, in: open.gradebook) }
    let terms = try GradingTerms(
      parameters, course: Lab.topics.suites, adding: open.privateScenarios(),
      key: open.gradebook.seedKey(week: parameters.week, digest: digest), settings: open.settings.text)
    try terms.suite.requireRunnable()
    if let checks, try checks != terms.checksVersion().classPart {
      throw LabError("the checks of \(parameters.week) were edited during grading")
    }
    let bench = try GradingBench.shared(
      for: terms.suite.written(like: open.gradebook.paths(of: digest)), isSandboxed: terms.isSandboxed)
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

  private func check(_ parameters: GradingParameters, in gradebook: Gradebook) throws {
    let sources = try gradebook.files(of: digest)
    let bench = try GradingBench.shared(
      for: Lab.topics.suite(parameters.week).written(like: sources.keys), isSandboxed: parameters.isSandboxed)
    let check = try QuickCheck(of: sources, stages: parameters.onlyStages, on: bench)
    try FileHandle.standardOutput.write(contentsOf: JSONEncoder().encode(check))
  }
}
