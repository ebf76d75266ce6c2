import ArgumentParser
import Foundation
import TestSupport
import Testing
import labdev

@Suite("The options of labdev")
struct LabDevUsageTests {
  @Test(arguments: [
    ("digests week1 --program nothing", "nothing is not an executable file"),
    ("digests week9", "There are: week0, week1"), ("digests week1 --seed xyz", "hexadecimal"),
    ("digests week1 --seeds 0", "at least 1"),
    ("digests week1 --scenarios 1C.chrun", "Did you mean 1C.churn?"),
    ("mutants week1 --design etdc", "It has: reference, etcd"), ("mutants week1 --shard 5/4", "such as 3/4"),
    ("diagrams week1 --design etcd", "Unknown option"), ("diagrams week1 --python", "leave out --python"),
    ("diagrams week1 --only applies-before-commit", "labdev: none of these mutants has a diagram"),
    ("margins gossip", "does not work in an exercise"), ("gaps week1 --only vote", "add --write"),
    ("explore week1 --only vote", "add --mutants or --variants"),
    ("step-rules byzantine", "no step rule applies"),
    ("step-rules week2 --scenarios 2A --variants", "no step rule applies"),
  ])
  func `A choice that would be ignored, or that leaves nothing to run, is refused`(
    line: String, answer: String
  )
    throws
  {
    let said = try LabProcess.runLabdev(line)
    #expect(said.status == 64 && said.output.isEmpty && said.errors.contains(answer), "\(said.errors)")
  }

  @Test func `Every labdev command in the manual parses`() throws {
    let pages = try ["contributing", "suites"].map {
      try String(
        contentsOfFile: LabProcess.repository.path + "/Labs/Manual/Contributor/\($0).md", encoding: .utf8)
    }
    let commands = pages.joined().matches(of: /`labdev (\S+ week\d[^`]*)`/).map(\.1)
    #expect(commands.count > 5)
    for command in commands {
      #expect(throws: Never.self, "\(command)") {
        try LabDev.parseAsRoot(command.split(separator: " ").map(String.init))
      }
    }
  }

  @Test func `lab has none of its checks`() throws {
    let help = try LabProcess.run("verify", "--help-hidden", in: LabProcess.repository).output
    let names = LabDev.configuration.subcommands.map { $0._commandName }.filter { $0 != "mutants" }
    #expect(help.contains("--mutants") && names.filter { help.contains("--" + $0) } == [])
    #expect(try LabProcess.run("bench", in: LabProcess.repository).status == 64)
  }
}
