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

  @Test func `Figure 8 is caught in a design that sends batches, which itself passes`() throws {
    let mutant = try verify("week1 --mutants --only etcd/figure8-with-batches-of-four --seed 1")
    #expect(
      mutant.status == 0 && mutant.output.contains(/four +1\/1 +1C\.figure8/),
      "\(mutant.output)\(mutant.errors)")
    let correct = try verify("week1 --variants --design etcd --scenarios 1C.figure8 --seeds 20 --seed 1")
    #expect(correct.output == "✔ etcd\n", "\(correct.errors)")
  }
}
