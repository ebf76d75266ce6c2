import Foundation
import Localization

extension PythonLanguage {
  /// What `labbuild/visible_test.py` prints last.
  private struct TestReport: Decodable {
    enum Outcome: String, Decodable { case passed, missing, notImplemented, failed }

    let outcome: Outcome
    /// The error, or the name of the function that is not implemented.
    let text: String
    let file: String
    let line: Int
  }

  func runVisibleTest(
    _ name: String, of week: any WeekPackage, in course: any Workspace, recordingTo file: URL?
  ) throws
    -> VisibleTestResult
  {
    let script = library(in: course).appendingPathComponent("labbuild/visible_test.py").path
    let launch = try launch(
      course.hidden.path + "/bin/" + week.week, isSandboxed: false, usesRandomHashing: false)
    let output = try VisibleTestResult.run(
      launch.environment.map { "\($0)=\($1)" } + launch.interpreter + [script, name],
      in: course.folder(of: week), recordingTo: file
    ).output
    guard let last = output.split(separator: "\n").last,
      let report = try? JSONDecoder().decode(TestReport.self, from: Data(last.utf8))
    else { return .unfinished }
    return switch report.outcome {
    case .passed: .passed
    case .missing: .missing
    case .notImplemented: .failed("not implemented yet: \(report.text), \(report.file):\(report.line)")
    case .failed: .unexpected(report.text, place: "\(report.file):\(report.line)")
    }
  }

  func command(forVisibleTest name: String) -> String { ["pytest", name].joined(separator: " ") }
}
