import Curriculum
import Foundation
import Intake
import Platform

/// What one `lab grade` is asked to do. Its help explains each option.
package struct GradingOptions {
  /// Without any, the submissions that `lab serve` has recorded are graded. Those with outdated results always are.
  package var paths: [String] = []
  /// Everything that `lab serve` has received, the oldest first.
  package var uploads: [UploadedFile] = []
  package var rosters: [String] = []
  package var received: String?
  package var times: String?
  package var trustsFileTimes: Bool = false
  package var updatesTeams: Bool = false
  package var correctsTimes: Bool = false
  package var jobs: Int?
  package var seeds: Int?
  /// The reason for a regrade.
  package var rejudge: String?
  /// Whether a submission with this digest is in the shard that is graded here.
  package var isInShard: (String) -> Bool = { _ in true }
  package var results: String?
  package var printsJSON: Bool = false
  package var isSandboxed: Bool = true
  /// Whether to run nothing, and record what an earlier command has finished as the result.
  package var recordsPartialResults: Bool = false
  /// Nil grades on this machine.
  package var slurm: SlurmOptions?
  /// The folder that the compute nodes see too.
  package var sharedFolder: String?

  package init() {}
}

/// What the workflow needs from modules above it.
package struct GradingHost: Sendable {
  /// The weeks, and the exercises as their files are now.
  package let currentSuites: @Sendable () -> [Suite]
  /// What was wrong with each exercise that `currentSuites` could not load, by its name.
  package let exerciseProblems: @Sendable () -> [String: String]
  /// Throws unless the reference solution passes a suite's private scenarios.
  let checkPrivateScenarios: @Sendable (Suite) throws -> Void
  /// Writes a copy of this program into an empty folder.
  let install: @Sendable (InstallLayout) throws -> Void
  /// The exit code for work that the same command resumes.
  let resumableExitCode: Int32

  package init(
    currentSuites: @escaping @Sendable () -> [Suite],
    exerciseProblems: @escaping @Sendable () -> [String: String] = { [:] },
    checkPrivateScenarios: @escaping @Sendable (Suite) throws -> Void,
    install: @escaping @Sendable (InstallLayout) throws -> Void,
    resumableExitCode: Int32
  ) {
    self.checkPrivateScenarios = checkPrivateScenarios
    self.currentSuites = currentSuites
    self.exerciseProblems = exerciseProblems
    self.install = install
    self.resumableExitCode = resumableExitCode
  }
}
