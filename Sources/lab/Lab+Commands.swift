import ArgumentParser
import Builds
import CourseFolder
import Distribution

/// The subcommands, grouped by who uses them.
extension Lab {
  static let configuration: CommandConfiguration = rootConfiguration(
    groups: [studentCommands] + instructorCommands + [setupCommands],
    hidden: [
      GradeOneCommand.self, ReleaseOneCommand.self, InterviewOneCommand.self, GradeTaskCommand.self,
      ReportCommand.self, DrawSharedCommand.self,
    ])

  /// The root command whose help and completions this installation shows.
  static var listing: any ParsableCommand.Type { SolutionCourse.isAvailable ? Lab.self : StudentListing.self }

  fileprivate static let studentCommands: CommandGroup = CommandGroup(
    name: "Student",
    subcommands: [
      StartCommand.self, NextCommand.self, TestCommand.self, ReadCommand.self, ReplayCommand.self,
      HintCommand.self, DiffCommand.self, RestoreCommand.self,
      StatusCommand.self, SubmitCommand.self, JoinCommand.self, AskCommand.self, HuntCommand.self,
      ExploreCommand.self, ChartCommand.self, ClusterCommand.self, ChaosCommand.self, NewCommand.self,
      CheckHistoryCommand.self,
    ])

  private static let instructorCommands: [CommandGroup] = [
    CommandGroup(
      name: "Instructor",
      subcommands: [
        PackageCommand.self, GradeCommand.self, GradebookCommand.self, ServeCommand.self,
        DiagnoseCommand.self,
        RerunCommand.self,
      ]),
    CommandGroup(name: "Course author", subcommands: [VerifyCommand.self]),
  ]

  fileprivate static let setupCommands: CommandGroup = CommandGroup(
    name: "Setup", subcommands: [InstallCommand.self, DoctorCommand.self, DemoCommand.self])

  fileprivate static func rootConfiguration(groups: [CommandGroup], hidden: [any ParsableCommand.Type] = [])
    -> CommandConfiguration
  {
    CommandConfiguration(
      commandName: "lab", abstract: "A workshop in building distributed systems.",
      discussion: """
        How to begin, and what comes next:  lab
        The manual:  lab read manual

        Exit codes: 0 all passed, 1 a test failed, 3 did not build, 4 nothing was run, 5 undecided, \
        64 wrong usage, 70 an error in lab itself, 75 interrupted work that the same command resumes, 130 interrupted. \
        lab next exits with 0 even if a check fails.
        """,
      // In a build folder, finding the commit runs git, which other commands should not wait for.
      version: CommandLine.arguments.contains("--version")
        ? "\(CourseVersion.lab) (commit \(SourceCommit.current))" : CourseVersion.lab,
      subcommands: hidden, groupedSubcommands: groups)
  }
}

/// What the student archive's help and completions list. `Lab` still parses and runs every command.
struct StudentListing: ParsableCommand {
  static let configuration: CommandConfiguration = Lab.rootConfiguration(groups: [
    Lab.studentCommands, Lab.setupCommands,
  ])
}
