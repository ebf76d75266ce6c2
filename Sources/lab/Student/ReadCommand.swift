import ArgumentParser
import StudentCommands

struct ReadCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "read", abstract: "Show a handout, or a page of the manual.")

  @Argument(
    help:
      "A stage (1A) or its reference page (1A-reference), another page of the topic (api, cap) or a page of the manual (manual lists them); notes for instructors. By default, the topic's handout."
  )
  var stage: String?
  @Option(help: "The topic, where it is not clear from the folder.") var week: String?
  @Option(help: "The language, en or ko, if not the course's own.") var language: String?
  @OptionGroup var programming: LanguageOption

  func run() throws {
    // Pages can be read anywhere, even if the folder cannot be set up.
    try? Lab.context.restoreClone()
    let reader = PageReader(context: Lab.context, week: week, programming: programming.choice)
    try reader.show(stage, in: Lab.language(language))
  }
}
