import ArgumentParser
import CourseFolder
import Curriculum
import Distribution
import Exercises
import Platform
import StudentCommands
import TerminalOutput

struct StartCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "start", abstract: "Unpack a topic's handout, code and tests into this folder.",
    discussion:
      "Your files are never changed, except that .gitignore gets a line for .lab. Without a flag, the first topic is in Swift, or in Python if only that is installed. Later topics keep the programming language, so they need no flag."
  )

  @Argument(help: "The topic, such as week1.") var week: String?
  @Option(help: "The language of handouts, hints and messages: en or ko.") var language: String?
  @Flag(help: "Write the course's updated files beside yours, and list them.") var update = false
  @Flag(
    help: "Also write .devcontainer/, a container with lab and the topic's language, for macOS and Windows.")
  var devcontainer = false
  @Option(
    help: ArgumentHelp(
      "Unpack your instructor's solution of the first stages beside your own work.", valueName: "file"),
    completion: .file())
  var catchUp: String?
  @OptionGroup var languageFlags: LanguageOption
  @Flag(help: "Use any other language, for practice. See: lab read json-protocol") var other: Bool = false

  func run() throws {
    try Lab.context.refuseInHunt()
    let language = try Lab.language(language)
    guard !update || catchUp == nil else { throw UsageError("use either --update or --catch-up") }
    try Lab.context.restoreClone()
    if !update {
      if let language { Language.select(language.rawValue) } else { Lab.context.useCourseLanguage() }
    }
    let start = StartRun(
      context: Lab.context, week: week, programming: try languageFlags.including(other: other).choice,
      addContainer: writeDevContainer)
    if update { return try start.update() }
    if let catchUp { return try start.unpackCatchUp(catchUp, language: language) }
    try start.unpack(language: language)
  }

  private func writeDevContainer(for suite: Suite, in course: Course) throws {
    guard devcontainer else { return }
    let languages = ([suite] + course.started(among: Lab.topics.suites)).map(\.language)
    let container = DevContainer(
      ContainerDefinition.Contents(for: languages), trees: [InstallTree(listing: StudentListing.self)],
      in: course.folder)
    Screen.say(try container.complete())
  }
}
