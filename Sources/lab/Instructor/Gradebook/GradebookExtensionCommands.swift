import ArgumentParser
import Decisions

struct GradebookExtendCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "extend", abstract: "Extend the due date for a student, a team, a section or the class.",
    discussion: """
      The hard stop moves with the due date. Of several extensions for an assignment, the longest applies, \
      and "none" takes them back. An extension never lowers a grade. One given as a duration moves with \
      the class's due date. In a topic with several assignments, a duration extends all of them, and a date \
      extends the last one that is due before it.
      """)

  @OptionGroup var arguments: DecisionArguments
  @Argument(help: "A duration, such as \"2 days\", or a new due date, such as 2026-10-09 23:59.")
  var time: [String] = []

  func run() throws { try arguments.decide(time) { try $0.extend(by: $1) } }
}

struct GradebookAccommodateCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "accommodate", abstract: "Give a student more time for every assignment.",
    discussion: """
      It also applies to assignments that you add later. An extension given as a duration comes on top of it. \
      "none" takes it back.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "A student, section:NAME or team:NAME.") var student: String
  @Argument(help: "A duration, such as \"2 days\", or none.") var time: [String]
  @Option(help: "The reason, which is shown to the student and kept in the log.") var reason: String?

  func run() throws {
    try options.change {
      try $0.accommodate(
        $0.students(student), by: time.joined(separator: " "), reason: GradebookReason.needed(reason))
    }
  }
}
