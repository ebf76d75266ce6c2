import Foundation
import TestSupport
import Testing

@Suite("lab verify")
struct VerifyCommandTests {
  private func verify(_ arguments: String) throws -> LabProcess.Result {
    try LabProcess(["verify"] + arguments.split(separator: " ").map(String.init), in: LabProcess.repository)
      .wait()
  }

  @Test("a soak runs the scenarios that are named, on the designs that are for their stages")
  func chosenScenarios() throws {
    // Of the two designs with this in their names, the other one is for stage 2A.
    let said = try verify("week2 --soak --variants --only of-t --scenarios 2D.siblings 2C.calm --seeds 3")
    #expect(said.status == 0, "\(said.errors)")
    let lines = said.output.split(separator: "\n").map {
      $0.split(separator: " ").prefix(2).joined(separator: " ")
    }
    #expect(lines.dropLast() == ["sketches-instead-of-trees", "✔ 2C.calm", "✔ 2D.siblings"])
    #expect(said.output.hasSuffix("2 of 2 passed, in 6 runs\n"))
  }

  @Test("the screens of mutants are checked for the event that first differs from the solution's run")
  func screens() throws {
    let said = try verify("week1 --screens --only commits-earlier-term --seed 1")
    #expect(
      said.output.contains("The screen shows the cause for 1 of 1 mutants"), "\(said.output)\(said.errors)")
  }

  @Test(arguments: ["week0", "week1", "week2 --scenarios 2C", "week3", "week4 --scenarios 4A 4D"])
  func `A solution breaks no step rule`(selection: String) throws {
    let said = try verify("\(selection) --step-rules --design reference --seeds 1 --seed 1")
    #expect(said.status == 0 && said.output.contains("✔"), "\(said.output)\(said.errors)")
  }

  @Test(arguments: ["byzantine", "week2 --scenarios 2A --variants"])
  func `A check of step rules that would check nothing is refused`(selection: String) throws {
    let said = try verify("\(selection) --step-rules --seed 1")
    #expect(said.status == 64 && said.errors.contains("no step rule applies"), "\(said.output)\(said.errors)")
  }

  @Test func `Figure 8 is caught in a design that sends batches, which itself passes`() throws {
    let mutant = try verify("week1 --mutants --only etcd/figure8-with-batches-of-four --seed 1")
    #expect(
      mutant.status == 0 && mutant.output.contains(/four +1\/1 +1C\.figure8/),
      "\(mutant.output)\(mutant.errors)")
    let correct = try verify("week1 --variants --design etcd --scenarios 1C.figure8 --seeds 20 --seed 1")
    #expect(correct.output == "✔ etcd\n", "\(correct.errors)")
  }

  @Test func `Digests differ between seeds, and are equal for two builds of the solution`() throws {
    let own = try verify("week0 --digests --seed 1 --seeds 3 --scenarios 0A")
    let digests = own.output.matches(of: /(?m)^0A\.\w+ 0x\w+ passed (\w+)$/).map(\.1)
    #expect(
      own.status == 0 && digests.count >= 3 && Set(digests).count == digests.count,
      "\(own.output)\(own.errors)")
    let arguments = "week1 --digests --seed 1 --seeds 3 --scenarios 1A.elect 1B.agree --program "
    let optimised = try verify(arguments + SolutionProgram.path())
    // These are unoptimised builds of the solution, of mutants and of the starter.
    let folder = try PreparedCourse.copy().appendingPathComponent(".lab/bin").path
    let others = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasPrefix("week1") }
      .map { try verify(arguments + "\(folder)/\($0)") }
    #expect(others.contains { $0.status == 0 && $0.output == optimised.output })
    #expect(others.contains { $0.status == 1 && $0.errors.contains("not implemented yet") })
  }
}
