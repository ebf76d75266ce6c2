import Foundation
import Platform
import TestSupport
import Testing

@Suite(.enabled(if: SandboxProbe.isThere, "there is no sandbox here; lab doctor says why"))
struct AutograderLimitTests {
  private struct Results: Decodable {
    let score: Double
    let output: String
  }

  /// Runs the autograder on week 1's solution, and kills it where a container with 3 GB and this timeout would.
  private func results(minutes: Int, code: String = "") throws -> Results {
    let term = try Term(settings: "")
    try term.lab("gradebook --gradescope-autograder root/source --week week1 --autograder-timeout \(minutes)")
    let files = FileManager.default
    try files.copyItem(
      atPath: term.path("root/source/run_autograder"), toPath: term.path("root/run_autograder"))
    try files.createDirectory(
      atPath: term.path("root/source/lab/.build/release"), withIntermediateDirectories: true)
    try files.createSymbolicLink(
      atPath: term.path("root/source/lab/.build/release/lab"), withDestinationPath: LabProcess.executable.path
    )
    try files.copySources(
      at: LabProcess.repository.appendingPathComponent("Solutions/week1-raft/Sources/Raft"),
      to: term.folder.appendingPathComponent("root/submission/Sources/Raft"))
    let raft = "root/submission/Sources/Raft/Raft.swift"
    try term.write(
      "import Glibc\n" + term.read(raft).replacing("case .heartbeat:", with: "case .heartbeat:\n\(code)\n"),
      to: raft)

    let run = try LabProcess(
      [], in: term.folder, executable: term.folder.appendingPathComponent("root/run_autograder"))
    var peak = 0
    let hasEnded = LabProcess.waitUntil(seconds: Double(60 * minutes), stepMicroseconds: 100_000) {
      peak = max(peak, ProcessTree.residentBytes(under: run.pid))
      return !run.isRunning || peak > 3_000_000_000
    }
    if run.isRunning { for process in ProcessTree.members(under: run.pid) { Signal.kill.send(to: process) } }
    let said = run.wait()
    try #require(hasEnded && said.status == 0, "\(peak) bytes: \(said.output)\(said.errors)")
    return try JSONDecoder().decode(Results.self, from: Data(term.read("root/results/results.json").utf8))
  }

  @Test func `The solution gets all points within the manual's 10 minutes and 3 GB`() throws {
    #expect(try results(minutes: 10).score == 115)
  }

  /// Only the later stages take snapshots.
  @Test(arguments: [(3, "usleep(1_000_000)"), (10, "kill(getpid(), SIGKILL)")])
  func `Before time or memory runs out, the finished scenarios are reported`(minutes: Int, code: String)
    throws
  {
    let results = try results(minutes: minutes, code: "if log.snapshotIndex > 0 { \(code) }")
    #expect(results.score > 0 && results.score < 115 && results.output.contains("not complete"), "\(results)")
  }
}
