import Curriculum
import Decisions
import Foundation
import Intake
import Languages

/// Changes whenever the instructor edits something that grading depends on.
struct ClassVersion: Sendable, Equatable {
  private let settings: String
  private let privateScenarios: String?
  private let checks: [String: ChecksVersion]
  private let renamings: Int
  /// The digest of the starter and the solution of each of the class's exercises, by its name.
  let solutions: [String: [UInt64?]]

  init(of open: OpenGradebook) {
    settings = open.settings.text
    privateScenarios = try? open.privateScenarios().text
    checks = open.checks.versions
    renamings = open.renamings.count
    solutions = open.suites.compactMap(\.exercise).filter { !$0.isInstalled }.reduce(into: [:]) {
      digests, exercise in
      digests[exercise.name] = ["starter", "solution"].map {
        try? SourceFiles.digest(in: exercise.url.appendingPathComponent($0))
      }
    }
  }
}
