import Foundation
import Testing
import Weeks
import labdev

struct GapReportTests {
  /// The gap report of a repository in which week 1 has one mutant in each of two designs.
  private func gaps(requirements: String = "", mistakes: String = "") throws -> String {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("designs-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let diff = "--- a/A\n+++ b/A\n@@ -1 +1 @@\n-a\n+b\n"
    let files = [
      "Mutants/week1/own.patch": diff, "Mutants/week1/requirements.tsv": requirements,
      "Mutants/week1/mistakes.tsv": mistakes, "Designs/week1/other/Sources/A": "a",
      "Designs/week1/other/Mutants/bug.patch": "A bug.\nMistake: 1A.2\n" + diff,
    ]
    for (path, text) in files {
      let file = folder.appendingPathComponent("Tests/" + path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
    return try GapReport(Suites.week1, in: folder).lines.joined(separator: "\n")
  }

  @Test(arguments: [("other/bug", false), ("own", false), ("deleted", true)])
  func `A requirement is a gap unless an existing mutant breaks it`(mutant: String, isGap: Bool) throws {
    let report = try gaps(requirements: "election-safety\t\(mutant)\t1A.elect\t0x1\n")
    #expect(report.contains("✘ 1A  election-safety\n") == isGap)
  }

  @Test func `Each design needs a mutant or a reason for each common mistake`() throws {
    let report = try gaps(mistakes: "\u{FEFF}\"1a.1\"\t\"own\"\t\r\n\r\n1A.3\tnone: it has no timer\r\n")
    #expect(report.contains("reference: 1 planted, 1 not applicable\n  ✘ not planted: 1A.2 1A.4 1A.5 1B.1"))
    #expect(report.contains("other: 1 planted, 0 not applicable\n  ✘ not planted: 1A.1 1A.3"))
  }

  @Test(arguments: [
    ("1A.6\town", "no mistake 1A.6"), ("1A.1\tonw", "no onw.patch"), ("1A.1 own", "2 tab-separated"),
  ])
  func `A wrong row is refused with its line`(row: String, reason: String) throws {
    let error = try #require(throws: (any Error).self) { try gaps(mistakes: "\n" + row) }
    #expect("\(error)".contains("mistakes.tsv:2: ") && "\(error)".contains(reason))
  }
}
