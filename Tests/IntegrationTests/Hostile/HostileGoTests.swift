import Builds
import Curriculum
import Foundation
import Grader
import Languages
import Platform
import Runner
import Submissions
import TestSupport
import Testing
import Weeks

@Suite(.needsSandbox)
struct HostileGoTests {
  private let server = "internal/cafe/server.go"

  init() { setenv("LAB_GO", GoCourse.environment["LAB_GO", default: ""], 1) }

  @Test func `A submission is built in the sandbox, and only memory that is persisted survives a crash`()
    throws
  {
    let course = try GoCourse("week0", solution: "week0-lost-reply")
    try FixedSeeds.installKeys(in: course.folder)
    try course.shell(
      #"printf '## Collaborators\nnone\n## Tools used\nnone\n## Hours\n1\n' > week0/SUBMISSION.md"#)
    let packed = try course.lab("submit", "week0")
    #expect(packed.status == 0 && !packed.output.contains("Stays out"), "\(packed.unwrapped)")
    try course.shell(
      "mkdir class && mv week0-submission.tar.gz class/ada.tar.gz && echo 'weeks: {week0: {}}' > course.yaml")

    // The build cannot see that this changes a package's variable. Every scenario of 0C restarts the server.
    try course.replace(
      "// A Server ", with: "var kept = &Server{numbers: map[int]int{}}\n\n// A Server ", in: server)
    try course.replace("return &Server{numbers: map[int]int{}}", with: "return kept", in: server)
    try course.replace("ctx.Persist(\"saved\"", with: "ctx.Persist(\"unread\"", in: server)
    try course.shell(
      "cp -r week0 class/bo && cp -r week0 class/cy && echo 'func broken(' >> class/cy/\(server)")
    // Neither the entry point nor the contract is the student's.
    try course.shell(
      "echo 'func broken(' | tee -a class/bo/internal/programs/main.go >> class/bo/internal/contract/contract.go"
    )

    let graded = try course.lab("grade", "class", "--week", "week0", "--seeds", "5").output
    #expect(graded.contains(/ada +5\/5/) && graded.contains(/bo +2\/5/), "\(graded)")
    #expect(graded.contains(/cy +0\/5 .*internal\/cafe\/server.go/), "\(graded)")
  }

  /// The build refuses these programs, so they are compiled without it. Only the sandbox then stops them.
  @Test func `A node may start threads but no process, and nothing of it outlives its boot`() throws {
    let course = try GoCourse("week0")
    let built = try course.shell(
      "CGO_ENABLED=0 $LAB_GO -C '\(LabProcess.repository.path)/Tests/Go' build -buildvcs=false -o \"$PWD/.lab/hostile\" ./hostile"
    )
    try #require(built.status == 0, "\(built.errors)")
    let names = ["collects", "forks", "remembers", "leavesThread", "spinsOnThread", "allocates"]
    let program = course.folder.appendingPathComponent(".lab/hostile.go-node")
    let schema = #"{"properties":{\#(names.map { "\"\($0)\":{}" }.joined(separator: ","))}}"#
    try (Data(contentsOf: program.deletingPathExtension()) + Data(("\n" + schema).utf8)).write(to: program)
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: program.path)

    let runner = SuiteRunner(program: program.path, baseSeed: 1, mode: .grading(SecretKey.fixed))
    let results = names.map { runner.run(HostileNodeTests.scenario(for: $0), seeds: 1) }
    let ends = results.map { "\($0.outcome) \($0.message?.english ?? "")" }
    // The scenario fails at its end, whatever the nodes do.
    #expect(results.prefix(4).allSatisfy { $0.violation?.requirement.id == "something-is-done" }, "\(ends)")
    #expect(ends[4].contains("no return after 2 s of processor time"), "\(ends)")
    #expect(results[5].outcome == .exhausted, "\(ends)")
  }
}
