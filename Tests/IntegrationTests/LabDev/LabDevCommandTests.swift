import Foundation
import TestSupport
import Testing

@Suite("The checks of labdev")
struct LabDevCommandTests {
  @Test func `A mutant's screen is checked for the event that first differs from the solution's run`() throws
  {
    let said = try LabProcess.runLabdev("screens week1 --only commits-earlier-term --seed 1")
    #expect(
      said.output.contains("The screen shows the cause for 1 of 1 mutants"), "\(said.output)\(said.errors)")
  }

  @Test(
    arguments: Sweep.cases(
      ["week0", "week1", "week2 --scenarios 2C", "week3", "week4 --scenarios 4A 4D"],
      unit: { String($0.prefix { $0 != " " }) }, isSampled: { ["week0", "week3"].contains($0) }))
  func `A solution breaks no step rule`(selection: String) throws {
    let said = try LabProcess.runLabdev("step-rules \(selection) --design reference --seeds 1 --seed 1")
    #expect(said.status == 0 && said.output.contains("✔"), "\(said.output)\(said.errors)")
  }

  @Test func `Digests differ between seeds, and are equal for two builds of the solution`() throws {
    let own = try LabProcess.runLabdev("digests week0 --seed 1 --seeds 3 --scenarios 0A")
    let digests = own.output.matches(of: /(?m)^0A\.\w+ 0x\w+ passed (\w+)$/).map(\.1)
    #expect(
      own.status == 0 && digests.count >= 3 && Set(digests).count == digests.count,
      "\(own.output)\(own.errors)")
    let arguments = "digests week1 --seed 1 --seeds 3 --scenarios 1A.elect 1B.agree --program "
    let optimised = try LabProcess.runLabdev(arguments + SolutionProgram.path())
    // These are unoptimised builds of the solution, of mutants and of the starter.
    let folder = try PreparedCourse.copy().appendingPathComponent(".lab/bin").path
    let others = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasPrefix("week1") }
      .map { try LabProcess.runLabdev(arguments + "\(folder)/\($0)") }
    #expect(others.contains { $0.status == 0 && $0.output == optimised.output })
    #expect(others.contains { $0.status == 1 && $0.errors.contains("not implemented yet") })
  }

  @Test func `A design yields three hunts in a stage`() throws {
    let said = try LabProcess.runLabdev("hunts week0 --python --seed 1")
    #expect(said.status == 0 && said.output.contains("✔ reference 0A: 3 hunts"), "\(said.output)")
  }

  @Test func `A seed gives one trace in every mode in Python`() throws {
    let runs = Sweep.count(24, in: "week1", sample: 8)
    let said = try LabProcess.runLabdev("determinism week1 --python --runs \(runs) --seed 1")
    #expect(said.status == 0 && said.output.contains("traces that differ"), "\(said.output)")
  }
}
