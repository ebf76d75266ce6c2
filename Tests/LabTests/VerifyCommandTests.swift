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

  @Test("the screens of mutants are checked for the event in which the patched code ran")
  func screens() throws {
    let said = try verify("week1 --screens --only commits-earlier-term --seed 1")
    #expect(
      said.output.contains("the screen shows the cause for 1 of 1 mutants"), "\(said.output)\(said.errors)")
  }

  @Test(
    "a choice that would be passed over, or that leaves nothing to run, is refused",
    arguments: [
      ("--soak --only 1C", "To select stages, use --scenarios"),
      ("--shard 1/2", "add --mutants or --variants"),
      ("--mutants --scenarios 1C", "needs --soak"),
      ("--smaller-runs --signatures --scenarios 1C", "needs --soak"),
      ("--soak --scenarios 1C.chrun", "Did you mean 1C.churn?"),
      ("--soak --variants --only reads-at --scenarios 1A", "none of these variants covers 1A"),
    ])
  func refused(arguments: String, answer: String) throws {
    let said = try verify(arguments)
    #expect(said.status == 64)
    #expect(said.errors.contains(answer), "\(said.errors)")
    #expect(said.output.isEmpty)
  }
}
