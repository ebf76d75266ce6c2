import ArgumentParser
import Cluster
import CourseFolder
import Curriculum
import Foundation
import GradebookDatabase
import Languages
import Platform
import Rosters
import SQLiteSupport
import Settings
import Submissions
import TerminalOutput
import TestReports
import Verification
import WorkshopClient

/// The command line: parsing and wiring, nothing else.
@main struct Lab: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lab",
    abstract: "A workshop in building distributed systems.",
    discussion: """
      Begin with:  lab start week1
      The manual:  lab read manual

      Exit codes: 0 all passed, 1 a test failed, 3 did not build, 4 nothing was run, 5 undecided, \
      64 wrong usage, 70 an error in lab itself, 75 interrupted work that the same command resumes, 130 interrupted.
      """,
    version: CourseVersion.lab,
    subcommands: [
      StartCommand.self, TestCommand.self, StatusCommand.self, ReplayCommand.self, HintCommand.self,
      HuntCommand.self, ExploreCommand.self, NewCommand.self, ReadCommand.self, SubmitCommand.self,
      JoinCommand.self,
      AskCommand.self, ClusterCommand.self,
      ChaosCommand.self,
      ChartCommand.self,
      CheckHistoryCommand.self, VerifyCommand.self,
      DemoCommand.self,
      BenchCommand.self, GradeCommand.self, GradebookCommand.self, ServeCommand.self, DiagnoseCommand.self,
      RerunCommand.self,
      DoctorCommand.self, InstallCommand.self, PackageCommand.self, GradeOneCommand.self,
      ReleaseOneCommand.self, InterviewOneCommand.self, GradeTaskCommand.self, ReportCommand.self,
    ])

  static func main() {
    SandboxProbe.runIfAsked()
    GivenProgram.runIfAsked()
    ProgressLine.showLabKitCompilation()
    do {
      var command = try CommandParser.parse(Array(CommandLine.arguments.dropFirst()))
      try command.run()
    } catch is VerificationFailure {
      exit(withError: ExitCodes.failed)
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
}
