import Languages
import Runner
import Testing
import Verification
import Weeks

@Suite("Swarm scenarios and their coverage", .serialized, .courseFolder)
struct SwarmTests {
  private func runner() throws -> (StudentCourse, SuiteRunner) {
    let student = try StudentCourse()
    let runner = SuiteRunner(
      program: try SolutionProgram.path(), baseSeed: 42, mode: .verification(keeping: .coverage))
    return (student, runner)
  }

  @Test func `Seeds differ in their kinds of fault, and together reach every kind and the follow-ups`() throws
  {
    let (student, runner) = try runner()
    let (scenario, pool) = (try student.scenario("1C.churn"), runner.makePool())
    let runs = try (1...40).map { try #require(runner.runSeed(scenario, $0, pool).coverage) }
    #expect(runs.contains { $0.faults.isSubset(of: [.crash, .crashInHandler]) && !$0.faults.isEmpty })
    #expect(runs.contains { $0.faults.isDisjoint(with: [.crash, .crashInHandler]) && !$0.faults.isEmpty })
    let all = runs.reduce(into: Coverage()) { $0.merge($1) }
    #expect(
      all.operations["propose"]?.isSuperset(of: [.crash, .crashInHandler, .partition, .loss, .delay]) == true)
    for situation in ["fault-after-election", "fault-after-restart", "restart-with-delayed-messages"] {
      #expect(all.situations[situation, default: 0] > 0, "\(situation)")
    }
  }

  @Test func `The report names the pairs of operation and fault that never met`() throws {
    let (student, runner) = try runner()
    // A full seed would have the swarm's faults.
    let results = try ["1B.leaders", "1C.restart"].map {
      runner.run(try student.scenario($0).scripted, seeds: 2)
    }
    let lines = CoverageReport(Suites.week1, results).lines
    #expect(lines.contains("  1B  any operation: crash"))
    #expect(lines.contains("  1C  any operation: partition"))
    #expect(!lines.contains { $0.contains("propose") })
  }
}
