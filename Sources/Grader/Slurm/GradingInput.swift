import Foundation
import Intake
import Platform
import Records
import Runner
import Submissions

/// Everything that a compute node needs to grade one submission. It has the class's seed key, so it is secret.
package struct GradingInput: Codable {
  private let attempt: NewAttempt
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
    GradingLimits(seeds: attempt.conditions.seedsPerScenario, language: language).submissionWallTime
  }

  /// Builds and runs the submission on this machine.
  package func grade(course: [Suite]) throws -> FinishedAttempt {
    guard let week = course.first(where: { $0.week == attempt.week }) else {
      throw LabError("this lab has no week \(attempt.week)")
    }
    let suite = try PrivateScenarios(privateScenarios, file: PrivateScenarios.fileName, course: course).added(
      to: week)
    let conditions = attempt.conditions
    var terms = GradingTerms(
      suite, key: key, seeds: conditions.seedsPerScenario, isSandboxed: conditions.isSandboxed, settings: "",
      reason: attempt.reason)
    terms.onlyStages = conditions.onlyStages
    terms.searchesAllSeeds = GradingTerms.searchedAllSeeds(conditions)
    let bench = try GradingBench.shared(for: suite.written(in: language), isSandboxed: conditions.isSandboxed)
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
