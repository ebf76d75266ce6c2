import ArgumentParser
import Foundation
import TestSupport
import Testing
import lab

struct SubcommandAuditTests {
  /// Only `lab` starts these: in `lab grade`, with `--release` and `--on slurm`, for `--interview`, and in `lab serve`.
  private static let workers = ["grade-one", "release-one", "grade-task", "interview-one", "draw-shared"]

  private func leaves(of command: any ParsableCommand.Type) -> [any ParsableCommand.Type] {
    let subcommands = command.configuration.subcommands
    return subcommands.isEmpty ? [command] : subcommands.flatMap(leaves)
  }

  @Test(.enabled(if: getenv("LAB_ALL_SUITES_RAN") != nil, ".ci/run runs it after all other suites"))
  func `Some test has run each subcommand successfully`() throws {
    let run = Set(try CommandLog.all().compactMap { try? "\(type(of: CommandParser.parse($0)))" })
    let all = leaves(of: CommandParser.root).filter { !Self.workers.contains($0._commandName) }
    #expect(all.count > 30)
    #expect(all.map { "\($0)" }.filter { !run.contains($0) } == [])
  }
}
