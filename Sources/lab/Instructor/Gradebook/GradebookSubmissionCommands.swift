import ArgumentParser
import Decisions
import Platform

struct GradebookTimeCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "time", abstract: "Set or correct a student's submission time.",
    discussion: """
      By default, it changes the submission that is held for its time, or else the newest. The previous time stays \
      in the log. Running lab grade again does not change the time that you set.
      """)

  @OptionGroup var arguments: DecisionArguments
  @Argument(help: "The submission time, such as 2026-10-05 23:00.") var time: [String] = []
  @Option(
    help: ArgumentHelp("The submission's number, as lab gradebook STUDENT shows it.", valueName: "number"))
  var submission: Int64?
  @Option(help: "The start of the submission's digest.") var digest: String?

  func run() throws {
    try arguments.decide(time, takesGroups: false) {
      try $0.setTime(to: $1, number: submission, digest: digest)
    }
  }
}

struct GradebookChooseCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "choose", abstract: "Choose which of a student's submissions counts.",
    discussion: """
      It counts with its own late penalty, even if it came after the hard stop, and later submissions do not \
      replace it.
      """)

  @OptionGroup var arguments: DecisionArguments
  @Argument(help: "The submission's number or the start of its digest, as lab gradebook STUDENT shows them.")
  var submission: String?
  @Flag(help: "Let the setting \"counts\" choose again.") var undo: Bool = false

  func run() throws {
    try arguments.decide([submission].compactMap { $0 }, takesGroups: false) { decision, word in
      guard undo == word.isEmpty else {
        throw UsageError("give either the number of a submission, or --undo")
      }
      return try decision.choose(undo ? nil : word)
    }
  }
}
