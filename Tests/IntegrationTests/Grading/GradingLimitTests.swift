import Foundation
import Grader
import Platform
import Runner
import TestSupport
import Testing
import Weeks

@Suite(.enabled(if: SandboxProbe.isThere, "there is no sandbox here; lab doctor says why"), .courseFolder)
struct GradingLimitTests {
  /// In clusters of 3 nodes a heartbeat sleeps, in those of 5 it computes, and in those of 7 it is killed.
  private static let heartbeat = """
    if log.members.count == 3 { usleep(100_000) }
    if log.members.count == 5 { let start = clock(); while clock() - start < 30_000 {} }
    if log.members.count == 7 { kill(getpid(), SIGKILL) }
    """

  @Test func `Processor time costs points, and wall-clock time or a killed process never does`() throws {
    let student = try StudentCourse()
    try student.inHeartbeat(Self.heartbeat, importing: ["Glibc"])
    let folder = student.course.folder(of: student.suite)
    let files = try Course.sourceFiles(in: folder).filter { $0.hasPrefix("Sources/Raft/") }
    let sources = try Dictionary(
      uniqueKeysWithValues: files.map { ($0, try Data(contentsOf: folder.appendingPathComponent($0))) })
    let bench = try GradingBench.shared(for: student.suite, isSandboxed: true)
    try bench.prepare()
    try bench.withProgram(of: sources) { program in
      func outcome(nodes: Int, seeds: Int = 2, milliseconds: Int, wallSeconds: Int = 600) -> Outcome {
        var limits = GradingLimits()
        (limits.scenarioProcessorTime, limits.scenarioWallTime) = (.seconds(1), .seconds(wallSeconds))
        let scenario = Scenario(
          "0.a", "", points: 1, program: student.suite.stages[0].scenarios[0].program, clusterSizes: [nodes]
        ) {
          $0.boot($0.nodes)
          try $0.advance(milliseconds: milliseconds)
        }
        return SuiteRunner(program: program.path, baseSeed: 1, mode: .grading(SecretKey(), limits: limits))
          .run(scenario, seeds: seeds).outcome
      }
      #expect(outcome(nodes: 3, milliseconds: 2_000) == .passed)
      #expect(outcome(nodes: 3, milliseconds: 60_000, wallSeconds: 1) == .labError)
      // Within one seed, and over seeds whose processes have ended.
      #expect(outcome(nodes: 5, seeds: 1, milliseconds: 60_000) == .incomplete)
      #expect(outcome(nodes: 5, seeds: 30, milliseconds: 1_000) == .incomplete)
      #expect(outcome(nodes: 7, milliseconds: 2_000) == .labError)
    }
  }
}
