import Curriculum
import Decisions
import Foundation
import GradebookDatabase
import Intake
import Languages
import Platform
import Runner
import Settings

/// The steps of `lab grade` for one file that `lab serve` received. They print nothing.
extension GradingRun {
  /// Records a file as a student's submission. Repeating that changes nothing.
  ///
  /// - Returns: The digest of the sources by week, which lacks a week whose file is held, and the remarks for the instructor.
  package func takeIn(upload path: String, from student: Student, at time: Date) throws -> (
    digests: [String: String], remarks: [String]
  ) {
    var intake = open.intakeOptions(for: item)
    intake.upload = (student, time)
    var (digests, remarks): ([String: String], [String]) = ([:], [])
    // A mistake in the private scenarios stops the grading, but not the recording.
    for suite in suites {
      let report = try ClassIntake.run(
        [path], terms: terms(for: suite), options: intake, into: open.gradebook)
      digests[suite.week] = report.received.first?.digest
      remarks += report.remarks + report.rows.compactMap { row in row.problem.map { "\(row.path): \($0)" } }
    }
    return (digests, remarks)
  }

  /// The terms of each week, for the stages that give points. Throws if a private scenario has gone missing.
  package func uploadTerms() throws -> [GradingTerms] {
    let scenarios = try open.privateScenarios()
    return try suites.map { suite in
      var terms = try terms(for: scenarios.added(to: suite))
      // A week's dropped stages would keep the whole room waiting.
      let graded = suite.stages.map(\.id).filter(item.stages.contains)
      if (1..<suite.stages.count).contains(graded.count) { terms.onlyStages = graded }
      try PrivateScenarios.requireAllThatWereUsed(in: terms.stages, of: terms.suite, open.gradebook)
      return terms
    }
  }

  /// Grades recorded sources in a worker process, and waits for it.
  ///
  /// - Parameter processor: Differs between the workers that run at the same time.
  package func grade(upload digest: String, terms: GradingTerms, processor: Int) throws {
    let suite = terms.suite.written(like: try open.gradebook.paths(of: digest))
    try GradingBench.shared(for: suite, isSandboxed: options.isSandboxed).prepare()
    let arguments = try workerOptions(for: terms)
    let timeout = GradingLimits(seeds: terms.seeds, language: suite.language).submissionWallTime
    var grader = ClassGrader(
      jobs: 1, patience: { _ in timeout }, arguments: { ["grade-one", $0] + arguments })
    grader.firstProcessor = processor
    try grader.run([digest]) { _, error in
      if let error { throw LabError(error) }
    }
  }
}
