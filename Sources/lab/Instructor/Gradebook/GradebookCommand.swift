import ArgumentParser
import Foundation

struct GradebookCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "gradebook", abstract: "Show, explain, change and export grades.",
    discussion: """
      lab gradebook                        the whole class
      lab gradebook assignments            what is due when
      lab gradebook --assignment hw3       an assignment's failed scenarios
      lab gradebook --week week1           the same for a topic
      lab gradebook 1C.votes               who failed a scenario, and why
      lab gradebook STUDENT                a student's attempts and points, explained
      lab gradebook STUDENT --files FOLDER the code behind a student's grades
      lab gradebook --export canvas FILE   grades for Canvas; or moodle, gradescope,
                                           autolab, nbgrader, csv, json
      lab gradebook --report FILE          a class report as an HTML page
      lab gradebook --feedback FOLDER      a page for each student
      lab gradebook --interview FOLDER --assignment hw3
                                           questions on their code
      lab gradebook --jplag FOLDER --week week1
                                           submissions for JPlag to compare
      lab gradebook backup FILE            an archive of the whole class
      lab gradebook --settings             an example course.yaml with comments
      lab gradebook --settings --calendar 14 --start DATE
                                           a complete course.yaml

      For all of these options, type: lab help gradebook show

      Points are computed from the recorded results and from course.yaml, next to the gradebook. Every change is logged, and no record is \
      overwritten, except that rename replaces the name of an exercise, a stage or a scenario. A command that changes a grade prints the old and the new value.
      """,
    groupedSubcommands: [
      CommandGroup(
        name: "Viewing",
        subcommands: [GradebookShowCommand.self, GradebookAssignmentsCommand.self, GradebookLogCommand.self]),
      CommandGroup(
        name: "Points",
        subcommands: [
          GradebookAdjustCommand.self, GradebookSetCommand.self, GradebookExcuseCommand.self,
          GradebookImportCommand.self, GradebookUnmarkCommand.self, GradebookRejudgingCommand.self,
        ]),
      CommandGroup(
        name: "Deadline", subcommands: [GradebookExtendCommand.self, GradebookAccommodateCommand.self]),
      CommandGroup(
        name: "Submission",
        subcommands: [
          GradebookHeldCommand.self, GradebookAssignCommand.self, GradebookTimeCommand.self,
          GradebookAcceptCommand.self, GradebookChooseCommand.self,
        ]),
      CommandGroup(
        name: "Class",
        subcommands: [
          GradebookRosterCommand.self, GradebookRenameCommand.self, GradebookRemoveCommand.self,
          GradebookBackupCommand.self,
        ]),
    ], defaultSubcommand: GradebookShowCommand.self)

  /// The arguments with the name of the subcommand before `--gradebook FILE`, where the parser looks for it.
  static func ordered(_ arguments: [String]) -> [String] {
    let names = configuration.subcommands.compactMap { $0.configuration.commandName }
    guard arguments.count > 3, arguments[0] == configuration.commandName, arguments[1] == "--gradebook",
      names.contains(arguments[3])
    else { return arguments }
    return [arguments[0], arguments[3], arguments[1], arguments[2]] + arguments[4...]
  }
}
