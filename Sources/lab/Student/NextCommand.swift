import ArgumentParser
import CourseFolder
import Curriculum
import Exercises
import Platform
import Runner
import StudentCommands
import TerminalOutput

struct NextCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "next", abstract: "Check your code, and show the next small step.",
    discussion:
      """
      Any design that passes the stage has passed all its steps. Once they all pass, you have the stage's points. A stage \
      without steps is checked as a whole. The exit code is 0 even if a check fails, 3 if your code does not build, and 70 \
      after an error in lab.
      """
  )

  @Argument(help: "The stage, such as 1A, or a topic. By default, the stage that you are working on.")
  var stage: String?
  @Option(help: "The topic, where it is not clear from the folder.") var week: String?
  @Flag(help: "Show why the step's check fails, instead of the step.") var explain: Bool = false
  @Flag(help: "Check again whenever a source file changes, stage after stage.") var watch: Bool = false
  @Option(help: "The language, en or ko, if not the course's own.") var language: String?

  func run() throws {
    try Lab.context.refuseInHunt()
    var course = try Lab.context.openCourse()
    course.requestedLanguage = try Lab.language(language)
    Language.select(course.language.rawValue)
    let agenda = try Lab.context.agenda(of: course)
    let weekAsStage = stage.flatMap { try? Lab.topics.suite($0) }?.week
    let namedWeek = week ?? weekAsStage ?? stage.flatMap(Lab.topics.suite(withStage:))?.week
    let suite = try Lab.context.suite(in: course, named: namedWeek, following: agenda)
    guard suite.kind != .project else { throw UsageError("a project has no steps. See: lab read projects") }
    var entry =
      agenda.inProgress(in: suite.week) ?? namedWeek.flatMap { _ in agenda.next(in: suite.week) }
      ?? agenda.next(from: suite.week)
    if let stage, weekAsStage == nil {
      entry = agenda.entry(for: try suite.stage(named: String(stage.prefix { $0 != "." })).id)
    }
    guard let entry else { return Screen.say(agenda.conclusion(in: suite.week)) }
    guard entry.isStarted else { return Screen.say(entry.invitation) }
    try check(entry, of: agenda, in: course)
  }

  private func check(_ entry: Agenda.Entry, of agenda: Agenda, in course: Course) throws {
    let suite = try Lab.context.suite(in: course, named: entry.suite.week)
    course.warnIfInCopy(of: suite, from: Lab.currentFolder)
    if let missing = entry.stage.needs.first(where: { !agenda.doneStages.contains($0) }) {
      Screen.warn("\(entry.stage.id) builds on \(missing), which has not passed yet: lab next \(missing)")
    }
    var run = try StepRun(entry.stage, like: TestRun(of: suite, in: course, following: agenda))
    run.explains = explain
    Interrupt.catchAll()
    Interrupt.beforeEnding { Screen.note("") }
    switch try watch ? nil : run.perform() {
    case nil: try run.watch()
    case .didNotBuild: throw ExitCodes.didNotBuild
    case .open(_, (_, .scenario(let result))) where result.outcome == .labError: throw ExitCodes.errorInLab
    case .open, .done: break
    }
    if Interrupt.isDeferred { throw ExitCodes.interrupted }
  }
}
