import Languages
import Localization
import Runner
import Testing
import Weeks

@Suite("Scattered scenarios", .courseFolder)
struct ScatteredTests {
  @Test("what hangs on hashValue agrees with itself in one process, and fails where each node has its own")
  func hashValue() throws {
    let student = try StudentCourse(of: Suites.week2)
    try student.replace(
      "let name = \"\\(node)/\"", with: "let name = \"\\(node.hashValue)/\"", in: "HashRing.swift")
    let runner = SuiteRunner(program: try student.build(), baseSeed: 1)
    #expect(runner.run(try student.scenario("2B.order"), seeds: 5).outcome == .passed)
    let apart = runner.run(try student.scenario("2B.processes"), seeds: 5)
    #expect(apart.outcome == .failed)
    #expect(
      apart.message?.english.hasPrefix("Every process computes the same placement") == true,
      "\(apart.message ?? "")")
  }
}
