import Foundation
import Localization

extension PythonLanguage {
  /// What `labbuild/visible_test.py` prints last.
  private struct TestReport: Decodable {
    enum Outcome: String, Decodable { case passed, missing, notImplemented, failed, unfinished }

    let outcome: Outcome
    /// The error, or the name of the function that is not implemented.
    let text: String
    let file: String
    let line: Int
  }

  func runVisibleTest(
    _ name: String, of week: any WeekPackage, in course: any Workspace, program: () throws -> String,
    recordingTo file: URL?
  ) throws -> VisibleTestResult {
    try runTest(name, in: course.folder(of: week), course: course, recordingTo: file)
  }

  /// Runs a test in a folder. `labbuild/visible_test.py` describes the further `arguments`.
  func runTest(
    _ name: String, in folder: URL, course: any Workspace, arguments: [String] = [], recordingTo file: URL?
  ) throws -> VisibleTestResult {
    let script = library(in: course).appendingPathComponent("labbuild/visible_test.py").path
    let launch = try launch(course.hidden.path, isSandboxed: false, usesRandomHashing: false)
    let output = try VisibleTestResult.run(
      launch.environment.map { "\($0)=\($1)" } + launch.interpreter + [script, name] + arguments,
      in: folder, recordingTo: file
    ).output
    guard let last = output.split(separator: "\n").last,
      let report = try? JSONDecoder().decode(TestReport.self, from: Data(last.utf8))
    else { return .unfinished }
    return switch report.outcome {
    case .passed: .passed
    case .missing: .missing
    case .notImplemented: .failed("not implemented yet: \(report.text), \(report.file):\(report.line)")
    case .failed: .unexpected(report.text, place: report.file.isEmpty ? nil : "\(report.file):\(report.line)")
    case .unfinished: .unfinished
    }
  }

  func command(forVisibleTest name: String) -> String? { ["pytest", name].joined(separator: " ") }
}
