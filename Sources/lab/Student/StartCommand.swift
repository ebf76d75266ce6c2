import ArgumentParser
import CourseFolder
import Curriculum
import Distribution
import Foundation
import Languages
import Platform
import ProgressDatabase
import StudentCommands
import TerminalOutput
import WeekDiagrams

struct StartCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "start", abstract: "Unpack a week's handout, code and tests into this folder.",
    discussion:
      "Your files are never changed, except that .gitignore gets a line for .lab. Without a flag, the first week is in Swift, or in Python if only that is installed. Later weeks keep the programming language, so they need no flag."
  )

  @Argument(help: "The week, such as week1.") var week: String?
  @Option(help: "The language of handouts, hints and messages: en or ko.") var language: String?
  @Flag(help: "Write the course's updated files beside yours, and list them.") var update = false
  @Flag(
    help: "Also write .devcontainer/, a container with lab and the week's language, for macOS and Windows.")
  var devcontainer = false
  @Option(
    help: ArgumentHelp(
      "Unpack your instructor's solution of the first stages beside your own work.", valueName: "file"),
    completion: .file())
  var catchUp: String?
  @OptionGroup var languageFlags: LanguageOption
  @Flag(help: "Use any other language, for practice. See: lab read json-protocol") var other: Bool = false

  var programming: LanguageOption { get throws { try languageFlags.including(other: other) } }

  func run() throws {
    try Lab.refuseInHunt()
    let language = try Lab.language(language)
    guard !update || catchUp == nil else { throw UsageError("use either --update or --catch-up") }
    try Lab.restoreClone()
    if update { return try updateWeek() }
    if let language { Language.select(language.rawValue) } else { Lab.useCourseLanguage() }
    if let catchUp { return try unpackCatchUp(catchUp, language: language) }
    if week == nil, let language, let course = try? Course.containing(Lab.currentFolder) {
      try course.select(language)
      return Screen.say("Handouts, hints and messages are in \(language.name) from now on.")
    }
    guard let week else { throw UsageError(choices()) }
    guard ![".gz", ".tgz", ".tar", ".zip"].contains(where: week.hasSuffix) else {
      throw UsageError("to unpack catch-up code, type: lab start --catch-up \(week.asShellWord)")
    }
    if let course = try? Course.containing(Lab.currentFolder), (try? Lab.suite(week)) == nil,
      let project = try Lab.project(in: course, named: week)
    {
      if let notice = Lab.hidingNotice(about: project.week) { Screen.warn(notice) }
      // Build errors suggest this command for restoring a missing file.
      for line in try Course.start(project, in: course.folder, language: language) { Screen.say(line) }
      return
    }
    let (named, destination) = try (Lab.suite(week), Course.destination(from: Lab.currentFolder))
    try named.requireRunnable()
    let wanted = try programming.applied(to: named, startingIn: destination)
    let isNew = destination.programmingLanguage(of: wanted) == nil
    let lost = LostFiles(of: destination.asStarted(wanted), in: destination)
    let report = try Course.start(wanted, in: Lab.currentFolder, language: language)
    let course = try Lab.openCourse()
    let suite = try Lab.suite(in: course, named: wanted.week)
    for line in report + (lost?.commands ?? []) { Screen.say(line) }
    if try programming.language == nil, isNew {
      for line in languageNotes(on: suite) { Screen.say(line) }
    }
    try prepare(suite, in: course)
    if Lab.studentSettings.isPractice(suite.week) {
      Screen.say("\(suite.week) is not part of your course, so it is for practice and earns no points.")
    }
    // With settings, a student may start all units at once, and the due dates decide.
    if !Lab.studentSettings.exists { try ProgressStore(file: course.database).recordPlace(week: suite.week) }
    let agenda = try Lab.agenda(of: course)
    if agenda.isLeftOut(suite.week) { return Screen.say("\n" + agenda.advice(onLeftOut: suite.week)) }
    // The handout begins with the week's first stage, and a bare lab test may choose another week.
    if agenda.followsSettings, let entry = agenda.next(in: suite.week),
      entry.stage.id != suite.stages.first?.id || agenda.currentWeek != suite.week
    {
      return Screen.say("\n" + entry.invitation)
    }
    let implied = try Lab.suite(in: course, named: nil, following: agenda).week
    let argument = implied == suite.week ? "" : " " + suite.week
    if let entry = agenda.next(in: suite.week), entry.hasSteps {
      return Screen.say(
        "\nThe week's handout: lab read\(argument)\nFor your next step, type: lab next\(argument)")
    }
    let readme = course.language.fileName("README")
    Screen.say(
      "\nRead \(suite.week)/\(readme) (or type: lab read\(argument)), then type: lab test\(argument)")
  }

  /// Lists the course's units, and recommends one.
  private func choices() -> Text {
    let settings = Lab.studentSettings
    let started = (try? Course.containing(Lab.currentFolder)).map(Lab.startedSuites)?.map(\.week) ?? []
    let names = settings.units.map(\.week)
    let afterStarted = names.lastIndex(where: started.contains).flatMap { names.dropFirst($0 + 1).first }
    let recommended = (settings.hasTopics ? afterStarted : nil) ?? settings.firstUnit
    let lines: [Text] = settings.units.map { "  \($0.week)  \($0.title)" }
    return "which week? Type: lab start \(recommended)\n" + lines.joined(by: "\n")
  }

  /// Sets up what a week needs apart from its own folder.
  func prepare(_ suite: Suite, in course: Course) throws {
    try suite.language.prepare(course)
    StudentSettings.orDefaults(in: course, suites: Lab.suites).warnUnlessAccepted(suite)
    try ProgressStore(file: course.database).recordBegun(week: suite.week)
    try MistakePicture.draw(suite, into: course.hidden.appendingPathComponent("pictures"))
    try writeDevContainer(for: suite, in: course)
  }

  /// Names a new week's programming language, which no flag selected, if the student may have wanted another one.
  private func languageNotes(on suite: Suite) -> [Text] {
    let (week, name) = (suite.week, suite.language.title)
    guard suite.language.id != ProgrammingLanguages.standard.id || (try? suite.language.tools()) == nil else {
      return []
    }
    let missing: [Text] = (try? suite.language.tools()) == nil ? ["\(name) is not installed here."] : []
    let others: [Text] = Lab.studentSettings.settings.languages(of: suite).filter {
      $0.id != suite.language.id && (try? $0.tools()) != nil
    }.map {
      "\(week) is in \(name). To use \($0.name) instead, delete the new \(week)/ and type: lab start \(week) --\($0.id)"
    }
    return missing + (others.isEmpty ? ["\(week) is in \(name)."] : others)
  }

  private func writeDevContainer(for suite: Suite, in course: Course) throws {
    guard devcontainer else { return }
    let languages = ([suite] + course.started(among: Lab.suites)).map(\.language)
    let container = DevContainer(
      ContainerDefinition.Contents(for: languages), trees: [InstallTree(listing: StudentListing.self)],
      in: course.folder)
    Screen.say(try container.complete())
  }

  private func updateWeek() throws {
    let course = try Lab.openCourse()
    let suite = try programming.applied(to: Lab.suite(in: course, named: week), startingIn: course)
    for line in try course.bringUpToDate() { Screen.say(line) }
    try suite.language.prepare(course)
    try writeDevContainer(for: suite, in: course)
    try suite.requireRunnable()
    let updated = try course.updateFixedFiles(of: suite)
    for line in updated { Screen.say(line) }
    let changes = try course.update(suite)
    if changes.isEmpty, !updated.isEmpty { return }
    if changes.isEmpty { return Screen.say("\(suite.week)/ is up to date; nothing is new") }
    for change in changes { Screen.show(change) }
    if changes.contains(where: \.mayBeOwnEdit) {
      Screen.say(
        "\nlab does not have the files that you started from, as in a fresh clone. So this list includes files that only you changed."
      )
    }
    Screen.say("\nYour files are unchanged. Copy any updates that you want.")
  }
}

extension Screen {
  fileprivate static func show(_ change: Course.Change) {
    switch change.kind {
    case .added: say("new      \(change.place)")
    case .changed:
      say("changed  \(change.name): the new one is \(change.place)")
      for line in change.lines.prefix(20) { say(verbatim: "    " + harmless(line)) }
      if change.lines.count > 20 { say("    and \(change.lines.count - 20) more lines") }
    }
  }
}
