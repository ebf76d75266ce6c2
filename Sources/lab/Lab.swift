import ArgumentParser
import Cluster
import CourseFolder
import Curriculum
import Exercises
import Foundation
import GradebookDatabase
import Languages
import Platform
import Rosters
import SQLiteSupport
import Settings
import StudentCommands
import Submissions
import TerminalOutput
import TestReports
import Verification
import Weeks
import WorkshopClient

/// The command line: parsing and wiring, nothing else.
@main struct Lab: ParsableCommand {
  static func main() {
    SandboxProbe.runIfAsked()
    GivenProgram.runIfAsked()
    ProgressLine.showLabKitCompilation()
    do {
      var command = try CommandParser.parse(Array(CommandLine.arguments.dropFirst()))
      prepareExercises(for: command)
      defer { showReplies(after: command) }
      try command.run()
    } catch is VerificationFailure {
      exit(withError: ExitCodes.failed)
    } catch is VerificationUndecided {
      exit(withError: ExitCodes.undecided)
    } catch let error as any CustomStringConvertible & Error where exitCode(ofOwn: error) != nil {
      Screen.complain(Text(describing: error))
      exit(withError: exitCode(ofOwn: error))
    } catch {
      if !(error is ExitCode) && exitCode(for: error) == .failure {
        // Such as a disk that is full. The argument parser would leave with 1, as if a test had failed.
        Screen.complain((error as? any TextConvertible)?.text ?? Text(verbatim: message(for: error)))
        exit(withError: ExitCodes.errorInLab)
      }
      exit(withError: error)
    }
  }

  /// The exit code of an error that brings its own words; none for the argument parser's.
  private static func exitCode(ofOwn error: any Error) -> ExitCode? {
    switch error {
    case is CourseError, is NotWritable, is UsageError, is UnknownScenario, is SettingsError,
      is SubmissionRefusal,
      is Roster.Trouble, is ControlRefusal:
      ExitCodes.usage
    case let error as GradebookError: error.isOfUse ? ExitCodes.usage : ExitCodes.errorInLab
    case let error as ServerProblem: error.isTemporary ? ExitCodes.resumable : ExitCodes.usage
    case is BuildFailure: ExitCodes.didNotBuild
    case is ExitCode, is ValidationError, is CleanExit: nil
    case is LabError, is RecordsError, is Screen.WriteFailure: ExitCodes.errorInLab
    default: nil
    }
  }

  static var currentFolder: URL { CurrentProcess.folder }
  static let topics = TopicRegistry(weeks: Suites.all, around: currentFolder)
  static var context: CommandContext { CommandContext(topics: topics, currentFolder: currentFolder) }

  func run() throws {
    for line in try Self.context.overview() { Screen.say(line) }
  }
}
