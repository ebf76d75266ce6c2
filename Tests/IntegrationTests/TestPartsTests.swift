import Foundation
import TestSupport
import Testing

/// `.ci/run` runs the basic tests and then the system tests. Only the second part's build has all of them, so this suite is there.
struct TestPartsTests {
  private let checkout = Term(in: LabProcess.repository)
  private let build = LabProcess.executable.deletingLastPathComponent().path

  private func lines(of command: String) throws -> [String] {
    try checkout.shell(command).split(separator: "\n").map(String.init)
  }

  private func tests(in part: String) throws -> [String] {
    try lines(of: "Tests/Harness/list-tests '\(build)' \(part)")
  }

  private func suites(of tests: [String]) -> Set<String> {
    Set(tests.map { String($0.prefix { $0 != "/" }) })
  }

  @Test func `Every suite is in exactly one part, and CI runs both`() throws {
    let built = try lines(of: "'\(build)'/*.xctest --testing-library swift-testing --list-tests")
    let course = try lines(of: "Tests/Harness/check-course").map { "Course." + $0 }
    let basic = suites(of: try tests(in: "basic"))
    let system = suites(of: try tests(in: "system"))
    #expect(basic.union(system) == suites(of: built + course) && basic.isDisjoint(with: system))
    #expect(try lines(of: "grep ^Tests/run .ci/run") == ["Tests/run", "Tests/run --system"])
  }

  @Test func `The shards of the system tests have each suite once`() throws {
    let shards = try (1...3).map { try tests(in: "system \($0)/3") }
    #expect(try shards.joined().sorted() == tests(in: "system").sorted())
    #expect(shards.map { suites(of: $0).count }.reduce(0, +) == suites(of: Array(shards.joined())).count)
    #expect(shards.allSatisfy { !$0.isEmpty })
  }

  @Test func `Each file with a sweep is named after its suite, so that the check of a unit finds it`() throws
  {
    let files = try lines(
      of: "grep -rl 'Sweep\\.[a-z]' Tests/IntegrationTests | xargs basename --suffix .swift")
    #expect(files.count > 10)
    #expect(suites(of: try tests(in: "sweeps")) == Set(files.map { "IntegrationTests." + $0 }))
  }

  @Test func `The basic part compiles exactly the targets that it runs`() throws {
    let compiled = try lines(
      of: """
        LAB_OMIT_INTEGRATION_TESTS=1 swift package --scratch-path '\(Scratch.folder().path)' dump-package |
          jq --raw-output '.targets[] | select(.type == "test") | .name'
        """)
    let run = Set(try tests(in: "basic").map { String($0.prefix { $0 != "." }) })
    #expect(Set(compiled) == run.subtracting(["Course"]))
  }
}
