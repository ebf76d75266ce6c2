import ArgumentParser
import Runner

/// What `lab` leaves with.
enum ExitCodes {
  static let failed = code(for: .failed)
  static let didNotBuild = code(for: .didNotBuild)
  static let nothingRun = code(for: .skipped)
  static let undecided = code(for: .undecided)
  static let usage = ExitCode(64)
  static let errorInLab = code(for: .labError)
  /// The same command goes on where it was.
  static let resumable = ExitCode(75)
  static let interrupted = ExitCode(130)

  static func code(for outcome: Outcome) -> ExitCode { ExitCode(outcome.exitCode) }
}
