import Foundation
import TestSupport
import Testing

@Suite("Help")
struct HelpTests {
  private static let folder = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().appendingPathComponent("Help")

  @Test(
    "the help texts are those in the folder Help; LAB_WRITE_HELP=1 writes them anew",
    arguments: [
      "", "start", "next", "test", "status", "replay", "hint", "read", "chart", "submit", "doctor", "demo",
      "grade",
      "gradebook", "diagnose", "cluster", "chaos", "check-history", "install", "package", "join", "ask",
      "serve", "diff", "restore", "verify", "gradebook show",
    ])
  func snapshot(command: String) throws {
    let arguments = command.isEmpty ? ["--help"] : ["help"] + command.split(separator: " ").map(String.init)
    let said = try LabProcess(arguments, in: Self.folder).wait()
    #expect(said.status == 0)
    let file = Self.folder.appendingPathComponent(
      "\(command.isEmpty ? "lab" : command.replacing(" ", with: "-")).txt")
    if ProcessInfo.processInfo.environment["LAB_WRITE_HELP"] != nil {
      try said.output.write(to: file, atomically: true, encoding: .utf8)
    }
    #expect(try said.output == String(contentsOf: file, encoding: .utf8))
  }

  @Test func `The version names the commit`() throws {
    let said = try LabProcess.run("--version", in: Self.folder).output
    let commit = try #require(said.wholeMatch(of: /\d+\.\d+\.\d+ \(commit (\w+)(-modified)?\)\n/), "\(said)")
      .1
    // A downloaded copy has no history to compare with.
    let head = try LabProcess.shell("test -e .git && git rev-parse HEAD", in: LabProcess.repository)
    #expect(head.status != 0 || head.output.hasPrefix(commit))
  }
}
