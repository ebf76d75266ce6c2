import TestSupport
import Testing

@Suite("The options of lab verify")
struct VerifyUsageTests {
  @Test(
    "a choice that would be passed over, or that leaves nothing to run, is refused",
    arguments: [
      ("--soak --only 1C", "To select stages, use --scenarios"),
      ("--design etdc", "It has: reference, etcd"), ("--mutants --apart", "--apart needs --soak"),
      ("--shard 1/2", "add --mutants, --variants, --shortcuts or --steps"),
      ("--shortcuts --scenarios 1C", "needs --mutants"),
      ("--soak --scenarios 1C.chrun", "Did you mean 1C.churn?"),
      ("--soak --variants --only reads-at --scenarios 1A", "none of these variants covers 1A"),
    ])
  func refused(arguments: String, answer: String) throws {
    let said = try LabProcess(
      ["verify"] + arguments.split(separator: " ").map(String.init), in: LabProcess.repository
    )
    .wait()
    #expect(said.status == 64)
    #expect(said.errors.contains(answer), "\(said.errors)")
    #expect(said.output.isEmpty)
  }
}
