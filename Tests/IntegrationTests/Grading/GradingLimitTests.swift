import Foundation
import Grader
import Languages
import Platform
import Runner
import TestSupport
import Testing

@Suite(.needsSandbox)
struct GradingLimitTests {
  /// In clusters of 3 nodes the server's timer sleeps, in those of 5 it computes, and in those of 7 it is killed.
  private static let timer = """
    if size == 3 { usleep(100_000) }
    if size == 5 { let start = clock(); while clock() - start < 30_000 {} }
    if size == 7 { kill(getpid(), SIGKILL) }
    context.setTimer("tick", after: .milliseconds(200))
    """

  @Test func `Processor time costs points, and wall-clock time or a killed process never does`() throws {
    let handler = "func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {"
    let sources = try CafeCode.solution(replacing: [
      "import LabKit": "import Glibc\nimport LabKit",
      "[NodeID]) {}": "[NodeID]) { size = members.count }\n  let size: Int",
      "guard let saved": "context.setTimer(\"tick\", after: .milliseconds(200))\n    guard let saved",
      handler: "\(handler)\n\(Self.timer)\n",
    ])
    let bench = try GradingBench.shared(for: CafeCode.suite, isSandboxed: true)
    try bench.prepare()
    try bench.withProgram(of: sources) { program in
      func outcome(nodes: Int, seeds: Int = 2, milliseconds: Int, wallSeconds: Int = 600) -> Outcome {
        var limits = GradingLimits()
        (limits.scenarioProcessorTime, limits.scenarioWallTime) = (.seconds(1), .seconds(wallSeconds))
        let scenario = Scenario("0.a", "", points: 1, program: "cafe", clusterSizes: [nodes]) {
          $0.boot($0.nodes)
          try $0.advance(milliseconds: milliseconds)
        }
        return SuiteRunner(
          program: program.path, baseSeed: 1, mode: .grading(SecretKey.fixed, limits: limits)
        )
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
