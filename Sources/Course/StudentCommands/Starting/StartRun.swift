import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ProgressDatabase
import TerminalOutput
import WeekDiagrams

/// Unpacks a week, an exercise or catch-up code into a course folder, and says how to begin.
package struct StartRun {
  let context: CommandContext
  let week: String?
  let programming: LanguageChoice
  private let addContainer: (Suite, Course) throws -> Void

  /// - Parameter addContainer: Writes a dev container for the week, if one is wanted.
  package init(
    context: CommandContext, week: String?, programming: LanguageChoice,
    addContainer: @escaping (Suite, Course) throws -> Void
  ) {
    self.context = context
    self.week = week
    self.programming = programming
    self.addContainer = addContainer
  }

  /// Unpacks the week. Without a week, it only changes the language of the handouts.
  package func unpack(language: CourseLanguage?) throws {
    if week == nil, let language, let course = try? Course.containing(context.currentFolder) {
      try course.select(language)
      return Screen.say("Handouts, hints and messages are in \(language.name) from now on.")
    }
    guard let week else { throw UsageError(choices()) }
    guard ![".gz", ".tgz", ".tar", ".zip"].contains(where: week.hasSuffix) else {
      throw UsageError("to unpack catch-up code, type: lab start --catch-up \(week.asShellWord)")
    }
    if let course = try? Course.containing(context.currentFolder), (try? context.topics.suite(week)) == nil,
      let project = try context.project(in: course, named: week)
    {
      if let notice = context.topics.hidingNotice(about: project.week) { Screen.warn(notice) }
      // Build errors suggest this command for restoring a missing file.
      for line in try Course.start(project, in: course.folder, language: language) { Screen.say(line) }
      return
    }
    let named = try context.topics.suite(week)
    let destination = try Course.destination(from: context.currentFolder)
    try named.requireRunnable()
    let wanted = try programming.applied(to: named, startingIn: destination, context)
    let isNew = destination.programmingLanguage(of: wanted) == nil
    let lost = LostFiles(of: destination.asStarted(wanted), in: destination)
    let report = try Course.start(wanted, in: context.currentFolder, language: language)
    let course = try context.openCourse()
    let suite = try context.suite(in: course, named: wanted.week)
    for line in report + (lost?.commands ?? []) { Screen.say(line) }
    if programming.language == nil, isNew {
      for line in languageNotes(on: suite) { Screen.say(line) }
    }
    try prepare(suite, in: course)
    if context.studentSettings.isPractice(suite.week) {
      Screen.say("\(suite.week) is not part of your course, so it is for practice and earns no points.")
    }
    // With settings, a student may start all units at once, and the due dates decide.
    if !context.studentSettings.exists {
      try ProgressStore(file: course.database).recordPlace(week: suite.week)
    }
    let agenda = try context.agenda(of: course)
    if agenda.isLeftOut(suite.week) { return Screen.say("\n" + agenda.advice(onLeftOut: suite.week)) }
    // The handout begins with the week's first stage, and a bare lab test may choose another week.
    if agenda.followsSettings, let entry = agenda.next(in: suite.week),
      entry.stage.id != suite.stages.first?.id || agenda.currentWeek != suite.week
    {
      return Screen.say("\n" + entry.invitation)
    }
    let implied = try context.suite(in: course, named: nil, following: agenda).week
    let argument = implied == suite.week ? "" : " " + suite.week
    if let entry = agenda.next(in: suite.week), entry.hasSteps {
      return Screen.say(
        "\nThe topic's handout: lab read\(argument)\nFor your next step, type: lab next\(argument)")
    }
    let readme = course.language.fileName("README")
    Screen.say(
      "\nRead \(suite.week)/\(readme) (or type: lab read\(argument)), then type: lab test\(argument)")
  }

  /// Lists the course's units, and recommends one.
  private func choices() -> Text {
    let settings = context.studentSettings
    let started =
      (try? Course.containing(context.currentFolder)).map(context.startedSuites)?.map(\.week) ?? []
    let names = settings.units.map(\.week)
    let afterStarted = names.lastIndex(where: started.contains).flatMap { names.dropFirst($0 + 1).first }
    let recommended = (settings.hasTopics ? afterStarted : nil) ?? settings.firstUnit
    let lines: [Text] = settings.units.map { "  \($0.week)  \($0.title)" }
    return "which topic? Type: lab start \(recommended)\n" + lines.joined(by: "\n")
  }

  /// Sets up what a week needs apart from its own folder.
  func prepare(_ suite: Suite, in course: Course) throws {
    try suite.language.prepare(course)
    StudentSettings.orDefaults(in: course, suites: context.suites).warnUnlessAccepted(suite)
    try ProgressStore(file: course.database).recordBegun(week: suite.week)
    try MistakePicture.draw(suite, into: course.hidden.appendingPathComponent("pictures"))
    try addContainer(suite, course)
  }

  /// Names a new week's programming language, which no flag selected, if the student may have wanted another one.
  private func languageNotes(on suite: Suite) -> [Text] {
    let (week, name) = (suite.week, suite.language.title)
    guard suite.language.id != ProgrammingLanguages.standard.id || (try? suite.language.tools()) == nil else {
      return []
    }
    let missing: [Text] = (try? suite.language.tools()) == nil ? ["\(name) is not installed here."] : []
    let others: [Text] = context.studentSettings.settings.languages(of: suite).filter {
      $0.id != suite.language.id && (try? $0.tools()) != nil
    }.map {
      "\(week) is in \(name). To use \($0.name) instead, delete the new \(week)/ and type: lab start \(week) --\($0.id)"
    }
    return missing + (others.isEmpty ? ["\(week) is in \(name)."] : others)
  }

  /// Writes the course's newer files beside the student's.
  package func update() throws {
    let course = try context.openCourse()
    let suite = try programming.applied(
      to: context.suite(in: course, named: week), startingIn: course, context)
    for line in try course.bringUpToDate() { Screen.say(line) }
    try suite.language.prepare(course)
    try addContainer(suite, course)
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
