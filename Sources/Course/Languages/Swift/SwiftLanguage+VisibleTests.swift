import Foundation
import Localization
import Platform

extension SwiftLanguage {
  func runVisibleTest(_ name: String, of week: any WeekPackage, in course: any Workspace) throws
    -> VisibleTestResult
  {
    let folder = course.folder(of: week)
    let swift = try Toolchain.current().usersCompiler.deletingLastPathComponent().appendingPathComponent(
      "swift"
    ).path
    let log = try Tool.memoryFile()
    guard try Tool.run([swift, "build", "--build-tests", "--package-path", folder.path], printingTo: log)
    else {
      throw BuildFailure(errors: BuildLog(text: try Tool.text(of: log), folder: folder).errors)
    }
    let run = try VisibleTestResult.run(
      ["SWIFT_BACKTRACE=enable=no", swift, "test", "--skip-build", "--disable-xctest", "--filter", name],
      in: folder)
    // The end has the verdict, and a loop may have printed much before it.
    let output = String(run.output.suffix(100_000))
    // A filter that matches nothing succeeds too.
    if run.succeeded { return output.contains(/Test run with [1-9]/) ? .passed : .missing }
    if let gap = output.firstMatch(of: /not implemented yet: (.+), (\S+):(\d+)/) {
      return .failed("not implemented yet: \(String(gap.1)), \(layout.sourceFolder + gap.2):\(String(gap.3))")
    }
    if let issue = output.firstMatch(
      of: /recorded an issue.*? at (\S+:\d+):\d+: (.*)(?:\n↳ \/\/.*)*(?:\n↳ (.*))?/)
    {
      return .failed(Text(verbatim: "\(issue.3 ?? issue.2) (\(issue.1))"))
    }
    return output.firstMatch(of: /Fatal error: .*/).map { .failed(Text(verbatim: String($0.output))) }
      ?? .unfinished
  }

  func command(forVisibleTest name: String) -> String {
    ["swift", "test", "--filter", name].joined(separator: " ")
  }
}
