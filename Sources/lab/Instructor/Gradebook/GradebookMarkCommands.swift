import ArgumentParser
import Decisions
import Platform
import Rosters

struct GradebookImportCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "import", abstract: "Import marks for a report or a code review from a table.",
    discussion: """
      The assignment needs "points:" in course.yaml. The table has a column that identifies students or teams, \
      one with the marks, and optionally one named "comment". EX excuses the student. An empty cell changes \
      nothing, and neither does a row that you imported before. If any row cannot be used, nothing is imported.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "A CSV or xlsx table.") var table: String
  @Option(help: ArgumentHelp("The assignment that was marked.", valueName: "name")) var assignment: String
  @Option(help: ArgumentHelp("The header of the marks, if lab cannot tell.", valueName: "header")) var column:
    String?
  @Flag(help: "Accept marks above the assignment's points.") var force: Bool = false
  @Flag(help: "Scale the marks from the table's maximum to the assignment's points.") var scale: Bool = false
  @Flag(help: "Use today's teams, although they had other members before.") var currentTeams: Bool = false

  func run() throws {
    var reading = MarkSheet.Options()
    (reading.column, reading.allowsExtra) = (column, force)
    (reading.scales, reading.usesCurrentTeams) = (scale, currentTeams)
    try options.change { try $0.importMarks(from: table, for: $0.assignment(assignment), options: reading) }
  }
}

struct GradebookUnmarkCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "unmark", abstract: "Take back a mark or an EX that was imported.",
    discussion: "The student then has no grade in the assignment, until you import another mark.")

  @OptionGroup var arguments: DecisionArguments

  func run() throws {
    try arguments.decide([]) { decision, text in
      guard text.isEmpty else { throw UsageError("name the assignment only once") }
      return try decision.unmark()
    }
  }
}
