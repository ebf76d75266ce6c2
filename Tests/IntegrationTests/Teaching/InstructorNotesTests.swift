import Foundation
import Runner
import TestSupport
import Testing
import Weeks

struct InstructorNotesTests {
  private func collapsed(_ text: some StringProtocol) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// In a console block, the lines after a command appear in its output, in order. `…` stands for any text.
  @Test(arguments: Suites.all.map(\.week), CourseLanguage.allCases)
  func `A demonstration prints what the notes say`(week: String, language: CourseLanguage) throws {
    let page = try String(
      contentsOf: LabProcess.repository.appendingPathComponent("Solutions/Notes/" + language.fileName(week)),
      encoding: .utf8)
    let steps = page.matches(of: /(?s)```console(\n.*?)```/).flatMap { $0.1.split(separator: "\n$ ") }.map {
      $0.split(separator: "\n")
    }
    try #require(steps.count >= 3)
    let folder = try Scratch.folder()
    let script =
      ["PATH='\(LabProcess.executable.deletingLastPathComponent().path)':$PATH"]
      + steps.enumerated().map { "{ \($1[0])\n} > '\(folder.path)/.\($0)' 2>&1 < /dev/null" }
    _ = try LabProcess.shell(script.joined(separator: "\n"), in: folder)
    for (index, step) in steps.enumerated() {
      let output = try String(contentsOf: folder.appendingPathComponent(".\(index)"), encoding: .utf8)
      var rest = collapsed(output)[...]
      for part in step.dropFirst().flatMap({ $0.split(separator: "…") }).map(collapsed) where !part.isEmpty {
        let found = try #require(rest.firstRange(of: part), "\(step[0]) lacks \(part):\n\(output)")
        rest = rest[found.upperBound...]
      }
    }
  }

  @Test(arguments: Suites.all.map(\.week), CourseLanguage.allCases)
  func `lab read shows the notes, with diagrams that exist`(week: String, language: CourseLanguage) throws {
    let folder = try Scratch.folder()
    let output = try LabProcess.run(
      "read", "notes", "--week", week, "--language", language.rawValue, in: folder,
      environment: ["XDG_CACHE_HOME": folder.path]
    ).output
    let diagrams = output.matches(of: /\/\S*\/pictures\/\S+\.html/).map { String($0.0) }
    // Week 0's demonstration writes its diagrams.
    #expect(output.contains("--week \(week)") && diagrams.isEmpty == (week == "week0"))
    #expect(diagrams.allSatisfy(FileManager.default.fileExists), "\(diagrams)")
  }
}
