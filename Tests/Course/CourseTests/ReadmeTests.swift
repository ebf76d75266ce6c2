import Curriculum
import Foundation
import TestSupport
import Testing
import Verification
import Weeks

@Suite("README")
struct ReadmeTests {
  private static let repository = LabProcess.repository

  private func patches(_ kind: String, _ week: String) throws -> Int {
    let folder = Self.repository.appendingPathComponent("Tests/\(kind)/\(week)")
    return try FileManager.default.contentsOfDirectory(atPath: folder.path).count { $0.hasSuffix(".patch") }
  }

  @Test("the table of weeks counts scenarios, planted bugs and other designs as they are")
  func counts() throws {
    let text = try String(
      contentsOf: Self.repository.appendingPathComponent("README.md"), encoding: .utf8)
    let told = text.split(separator: "\n").compactMap { line in
      line.wholeMatch(of: /\| (\w+) \|.*\| (\d+) \| (\d+) \| (\d+) \|/)?.output
    }.map { [$0.2, $0.3, $0.4].compactMap { Int($0) } }
    let counted = try Suites.all.map { suite in
      let designs = Design.all(of: suite, in: Self.repository)
      return [
        suite.stages.flatMap(\.scenarios).count, designs.flatMap(\.mutants).count,
        try patches("Variants", suite.week) + designs.count - 1,
      ]
    }
    #expect(told == counted)
  }
}
