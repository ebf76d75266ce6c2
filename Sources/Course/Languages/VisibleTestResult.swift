import Foundation
import Localization
import Platform

/// How one of the tests in a student's folder ended.
public enum VisibleTestResult: Sendable {
  case passed
  /// The folder does not have it, as when an older `lab` started the week.
  case missing
  case failed(Text)
  /// An assertion or an exception ended it, with its own message, at a file and line if the student has that file.
  case unexpected(String, place: String?)

  /// The limit is on processor time, so that a busy machine fails no test.
  private static let maxSeconds: Int = 10

  /// The failure of a test that gave no verdict.
  static var unfinished: VisibleTestResult {
    .failed("the test crashed, or did not end within \(maxSeconds) s of processor time")
  }

  /// Runs a test runner in a week's folder, and stops it if the student's code loops.
  static func run(_ words: [String], in folder: URL, recordingTo file: URL?) throws -> (
    succeeded: Bool, output: String
  ) {
    let log = try Tool.memoryFile()
    let launcher = ["prlimit", "--core=0", "--cpu=\(maxSeconds):", "env", "-C", folder.path]
    let variables = file.map { ["LAB_RECORDING=" + $0.path] } ?? []
    let succeeded = try Tool.run(launcher + variables + words, printingTo: log)
    return (succeeded, try Tool.text(of: log))
  }
}
