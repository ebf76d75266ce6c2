import Foundation
import TestSupport
import Testing
import Verification
import Weeks

@Suite("lab bench")
struct BenchCommandTests {
  @Test func `It prints a rate for each mode of the engine`() throws {
    let said = try LabProcess.run(
      "bench", "--engine-only", "--runs", "5", "--apart-runs", "1", in: LabProcess.repository)
    #expect(said.status == 0, "\(said.errors)")
    #expect(
      said.output.matches(of: /(?m)^(engine|lab test|apart|echo) +[1-9]\d*\s/).count == 4, "\(said.output)")
  }

  /// With week 0, because week 1 takes minutes. `Tests/run` ends with the whole command.
  @Test func `It can run lab test in the solution's course folder`() {
    #expect(throws: Never.self) { try StudentWait.run(of: Week.week0.suite) }
  }
}
