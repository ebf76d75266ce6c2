import Foundation
import Grader
import Platform
import TestSupport
import Testing

@Suite(.needsSandbox)
struct AutograderLimitTests {
  private struct Results: Decodable {
    let score: Double
    let output: String
  }

  /// Runs the autograder on a submission, and kills it where a container with 3 GB and this timeout would.
  private func results(week: String, minutes: Int, rules: String = "", submit: (URL) throws -> Void) throws
    -> Results
  {
    let term = try Term(settings: "weeks: {\(week): {\(rules)}}")
    try FixedSeeds.installKeys(in: term.folder)
    try term.lab(
      "gradebook --gradescope-autograder root/source --week \(week) --autograder-timeout \(minutes)")
    try FileManager.default.copyItem(
      atPath: term.path("root/source/run_autograder"), toPath: term.path("root/run_autograder"))
    try submit(term.folder.appendingPathComponent("root/submission"))

    let run = try LabProcess(
      [], in: term.folder, executable: term.folder.appendingPathComponent("root/run_autograder"))
    let start = ContinuousClock.now
    var peak = 0
    let hasEnded = LabProcess.waitUntil(seconds: Double(60 * minutes), stepMicroseconds: 100_000) {
      peak = max(peak, ProcessTree.residentBytes(under: run.pid))
      return !run.isRunning || peak > 3_000_000_000
    }
    if run.isRunning { for process in ProcessTree.members(under: run.pid) { Signal.kill.send(to: process) } }
    let said = run.wait()
    print("The autograder took \(start.duration(to: .now)) and \(peak / 1_000_000) MB for \(week)")
    try #require(hasEnded && said.status == 0, "\(peak) bytes: \(said.output)\(said.errors)")
    return try JSONDecoder().decode(Results.self, from: Data(term.read("root/results/results.json").utf8))
  }

  /// With all seeds, the time depends on the machine and its load, so only `LAB_BENCH` runs them.
  @Test func `The solution gets all points within the manual's 10 minutes and 3 GB`() throws {
    let rules = ProcessInfo.processInfo.environment["LAB_BENCH"] == nil ? "seeds: 3" : ""
    let results = try results(week: "week1", minutes: 10, rules: rules) { submission in
      try FileManager.default.copySources(
        at: LabProcess.repository.appendingPathComponent("Solutions/week1-raft/Sources/Raft"),
        to: submission.appendingPathComponent("Sources/Raft"))
    }
    #expect(results.score == 115)
  }

  /// Only the stages after 0A place orders. With a timeout of two minutes, the autograder stops after 75 s,
  /// which leaves a slow and busy machine enough time for 0A.
  @Test(arguments: [(2, "usleep(1_000_000)"), (10, "kill(getpid(), SIGKILL)")])
  func `Before time or memory runs out, the finished scenarios are reported`(minutes: Int, code: String)
    throws
  {
    let sources = try CafeCode.solution(replacing: [
      "import LabKit": "import Glibc\nimport LabKit", "orders.append(item)": code + "; orders.append(item)",
    ])
    // This puts the program into the cache, so that the compiler does not use up the time.
    let bench = try GradingBench.shared(for: CafeCode.suite, isSandboxed: true)
    try bench.prepare()
    try bench.withProgram(of: sources) { _ in }
    let results = try results(week: "week0", minutes: minutes) { try CafeCode.write(sources, to: $0) }
    #expect(results.score > 0 && results.score < 5 && results.output.contains("not complete"), "\(results)")
  }
}
