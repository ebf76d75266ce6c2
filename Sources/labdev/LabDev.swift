import ArgumentParser
import Curriculum
import Languages
import Localization
import Platform
import Runner
import TerminalOutput
import Verification

/// The command line of the maintainers' tools.
@main package struct LabDev: ParsableCommand {
  /// The subcommands and the help.
  package static let configuration = CommandConfiguration(
    commandName: "labdev", abstract: "Tools for the maintainers of lab's built-in weeks and exercises.",
    discussion: "It needs a checkout of the course's repository, and is neither installed nor packaged.",
    groupedSubcommands: [
      CommandGroup(
        name: "Suite",
        subcommands: [
          MutantsCommand.self, GapsCommand.self, MarginsCommand.self, ShrunkRunsCommand.self,
          ExploreCommand.self, HuntsCommand.self,
        ]),
      CommandGroup(
        name: "Explanation",
        subcommands: [
          ScreensCommand.self, StepRulesCommand.self, DiagramsCommand.self, SignaturesCommand.self,
        ]),
      CommandGroup(
        name: "Engine", subcommands: [DeterminismCommand.self, DigestsCommand.self, BenchCommand.self]),
    ])

  /// Creates the root command.
  package init() {}

  /// Runs a subcommand, and exits with the codes of `lab`.
  package static func main() {
    do {
      var command = try parseAsRoot()
      try command.run()
    } catch is VerificationFailure {
      exit(withError: ExitCode(Outcome.failed.exitCode))
    } catch {
      // The argument parser prints its own errors and the help.
      guard exitCode(for: error) == .failure else { exit(withError: error) }
      Screen.note(Text(verbatim: "labdev: ") + Text(describing: error))
      exit(withError: exitCode(ofOwn: error))
    }
  }

  private static func exitCode(ofOwn error: any Error) -> ExitCode {
    switch error {
    case is UsageError, is UnknownScenario: .validationFailure
    case is BuildFailure: ExitCode(Outcome.didNotBuild.exitCode)
    default: ExitCode(Outcome.labError.exitCode)
    }
  }
}
