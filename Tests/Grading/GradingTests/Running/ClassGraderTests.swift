import Foundation
import Grader
import Testing

@Suite("Grading many at once")
struct ClassGraderTests {
  @Test("a grader that hangs is stopped and told, and the others' work is done")
  func hanging() throws {
    var grader = ClassGrader(jobs: 2, patience: { _ in .seconds(5) }, arguments: { seconds in [seconds] })
    grader.program = URL(fileURLWithPath: "/bin/sleep")
    var told: [String: String] = [:]
    try grader.run(["600", "0", "0.1", "never"]) { told[$0] = $1 ?? "well" }
    #expect(told["600"]?.contains("was stopped") == true)
    #expect(told["0"] == "well" && told["0.1"] == "well")
    #expect(told["never"] == "its grader exited with status 1")
  }
}
