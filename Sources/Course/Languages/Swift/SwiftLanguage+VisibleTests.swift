import Foundation
import Localization

extension SwiftLanguage {
  func runVisibleTest(
    _ name: String, of week: any WeekPackage, in course: any Workspace, program: () throws -> String,
    recordingTo file: URL?
  ) throws
    -> VisibleTestResult
  {
    let function = String(name.split(separator: "/").last ?? "")
    guard
      let program = try VisibleTestBuild(week: week, course: course, layout: layout).program(with: function)
    else { return .missing }
    let run = try VisibleTestResult.run(
      ["SWIFT_BACKTRACE=enable=no", "SWIFT_DETERMINISTIC_HASHING=1", program, "--filter", name],
      in: course.folder(of: week), recordingTo: file)
    // The end has the verdict, and a loop may have printed much before it.
    let output = String(run.output.suffix(100_000))
    if output.contains(/Test run with 0 tests/) { return .missing }
    if run.succeeded { return output.contains(/Test run with [1-9]/) ? .passed : .missing }
    if let gap = output.firstMatch(of: /not implemented yet: (.+), (\S+):(\d+)/) {
      return .failed("not implemented yet: \(String(gap.1)), \(layout.sourceFolder + gap.2):\(String(gap.3))")
    }
    if let issue = output.firstMatch(
      of: /recorded an issue.*? at (\S+:\d+):\d+: (.*)(?:\n↳ \/\/.*)*(?:\n↳ (.*))?/)
    {
      return .unexpected(String(issue.3 ?? issue.2), place: String(issue.1))
    }
    return output.firstMatch(of: /Fatal error: .*/).map { .failed(Text(verbatim: String($0.output))) }
      ?? .unfinished
  }

  func command(forVisibleTest name: String) -> String? {
    ["swift", "test", "--filter", name].joined(separator: " ")
  }
}
