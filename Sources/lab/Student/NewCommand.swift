import ArgumentParser
import CourseFolder
import Curriculum
import Languages
import Projects
import StudentCommands
import TerminalOutput
import Weeks

struct NewCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "new", abstract: "Start a project of your own, or write an exercise.",
    discussion: """
      Writes a small project that already passes: a node, a workload, an invariant, a goal and a scenario. It works in a \
      course folder or an empty one, and never changes existing files. See: lab read project-tutorial
      """)

  @Argument(help: "The name of the project and of its folder, such as synod.") var name: String
  @Option(help: "The language of the manual and of messages: en or ko.") var language: String?
  @Flag(
    help:
      "For instructors: write a graded exercise, in Python, and with --swift or --go also in that language. See: lab read exercises"
  )
  var exercise: Bool = false
  @OptionGroup var programming: LanguageOption

  func run() throws {
    try Lab.context.refuseInHunt()
    let language = try Lab.language(language)
    if let language { Language.select(language.rawValue) } else { Lab.context.useCourseLanguage() }
    let name = name.hasSuffix("/") ? String(name.dropLast()) : name
    if exercise { return try writeExercise(named: name) }
    try Lab.context.restoreClone()
    try Lab.context.createCourseOfCurrentProject()
    let parent = (try? Course.containing(Lab.currentFolder))?.folder ?? Lab.currentFolder
    try ProjectFolder.validate(name, in: parent, beside: Suites.all)
    let project = Suite.project(named: name)
    let wanted = try programming.choice.applied(to: project, startingIn: Course(folder: parent), Lab.context)
    for line in try Course.start(wanted, in: parent, language: language) { Screen.say(line) }
    let course = try Lab.context.openCourse()
    let suite = course.asStarted(project)
    try suite.language.prepare(course)
    let folder = course.displayPrefix(of: suite)
    Screen.say("Your code is in \(folder + suite.language.layout.moduleFolders(of: suite)[0])")
    let command = (folder.isEmpty ? [] : ["cd", folder, "&&"]) + ["lab", "test"]
    Screen.say("\nTo run it, type: \(command.joined(separator: " "))")
    Screen.say("Then read the tutorial (lab read project-tutorial) or the reference (lab read projects).")
  }
}
