import Curriculum
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Languages
import Runner
import SharedRecords
import Submissions

/// Everything that a compute node needs to grade one submission. It has the class's seed key, so it is secret.
package struct GradingInput: Codable {
  private let attempt: NewAttempt
  private let parameters: GradingParameters
  private let key: SeedKey
  private let privateScenarios: String
  private let sources: [String: Data]

  /// The input for the files with this digest.
  init(_ digest: String, terms: GradingTerms, privateScenarios: String, from book: Gradebook) throws {
    var terms = terms
    terms.key = try book.seedKey(week: terms.suite.week, digest: digest)
    // The settings do not affect scores, so editing them must not make running jobs obsolete.
    terms.settings = ""
    attempt = try terms.attempt(at: digest)
    parameters = terms.parameters
    key = terms.key
    self.privateScenarios = privateScenarios
    sources = try book.files(of: digest)
  }

  var language: any ProgrammingLanguage { ProgrammingLanguages.of(sources: sources.keys) }

  func isGraded(in book: Gradebook) throws -> Bool { try book.isGraded(like: attempt) }

  /// Equal inputs give equal bytes.
  func encoded() throws -> Data {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    return try encoder.encode(self)
  }

  /// How long its grader may take before it counts as hung.
  package var patience: Duration {
    GradingLimits(seeds: parameters.seeds, language: language).submissionWallTime
  }

  /// Builds and runs the submission on this machine.
  package func grade(course: [Suite]) throws -> FinishedAttempt {
    let scenarios = try PrivateScenarios(privateScenarios, file: PrivateScenarios.fileName, course: course)
    let terms = try GradingTerms(parameters, course: course, adding: scenarios, key: key, settings: "")
    let bench = try GradingBench.shared(
      for: terms.suite.written(in: language), isSandboxed: terms.isSandboxed)
    try bench.prepare()
    let started = Date()
    var scores: [ScenarioRecord] = []
    let (end, _) = try SubmissionGrader(bench: bench, terms: terms).grade(sources) { scores.append($0) }
    return FinishedAttempt(
      identity: UUID().uuidString, attempt: attempt, who: NSUserName(),
      startedMilliseconds: started.milliseconds,
      finishedMilliseconds: Date().milliseconds, end: end, scores: scores)
  }
}
