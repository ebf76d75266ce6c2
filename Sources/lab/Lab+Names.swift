import ArgumentParser
import Checkers
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Projects
import StudentCommands
import TerminalOutput

/// What the words on the command line mean.
extension Lab {
  /// The arguments with the command in its own spelling; throws if there is no such command.
  static func correctedCommand(_ arguments: [String]) throws(UsageError) -> [String] {
    guard let typed = arguments.first, !typed.hasPrefix("-") else { return arguments }
    let known = configuration.subcommands.compactMap { $0.configuration.commandName } + ["help"]
    if known.contains(typed.lowercased()) { return [typed.lowercased()] + arguments.dropFirst() }
    useCourseLanguage()
    let nearest = NearestName.of(typed, among: known)
    let shown = listing.configuration.subcommands.filter { $0.configuration.shouldDisplay }
      .compactMap { $0.configuration.commandName }
    throw UsageError(
      nearest.map { "there is no command \"\(typed)\". Did you mean: lab \($0)" }
        ?? "there is no command \"\(typed)\". There are: \(shown.joined(separator: ", "))")
  }

  /// The arguments with a minus sign in the place of the hyphen of negative numbers, which would be taken for options.
  static func withNegativeNumbers(_ arguments: [String]) -> [String] {
    arguments.map { $0.wholeMatch(of: /-[0-9.]+/) == nil ? $0 : "\u{2212}" + $0.dropFirst() }
  }

  /// The suite that a word means: "week1", its number or its title; "week1/" as well, which a shell makes of it.
  static func suite(_ word: String) throws(UsageError) -> Suite {
    let wanted = word.lowercased().trimmingCharacters(in: ["/"])
    let suites = suites
    let found = suites.first { $0.week == wanted } ?? suites.first { $0.isCalled(wanted) }
    if let found { return found }
    if let problem = exerciseProblems[wanted] { throw UsageError(problem) }
    if let notice = hidingNotice(about: wanted) { throw UsageError(notice) }
    if let replacement = replacedExercises.first(where: { $0.installed == wanted }) {
      throw UsageError(
        "\(replacement.winner) replaces \(wanted) here, because both use the name \(replacement.sharedName)")
    }
    let weeks = suites.map { "\($0.week) (\($0.title))" }.joined(by: ", ")
    // An unknown number is equally close to every week.
    let candidates = wanted.wholeMatch(of: /week[0-9]/) == nil ? suites : []
    let near = NearestName.of(word, among: candidates.map(\.week) + candidates.map(\.title.english))
    let suggestion: Text = near.map { " Did you mean \($0)?" } ?? ""
    throw UsageError("there is no week \"\(word)\".\(suggestion) There is: \(weeks)")
  }

  /// The course folder that the user is in. From here on, messages are in its language.
  static func openCourse() throws -> Course {
    try restoreClone()
    try createCourseOfCurrentProject()
    let course: Course
    do { course = try Course.containing(currentFolder) } catch CourseError.notACourse(let folder, _) {
      throw CourseError.notACourse(folder: folder, firstUnit: studentSettings.firstUnit)
    }
    // An earlier lab did not do this. A read-only folder must still open.
    try? course.hideFromGit()
    Language.select(course.language.rawValue)
    // A change is announced once, so a background command must not follow it.
    if showsWarnings, Hunt.of(course) == nil,
      let warning = try? RememberedCourse(of: course).update(suites: suites)
    {
      Screen.warn(warning)
    }
    return course
  }

  /// The settings of the course folder that the user is in, or those that a new one here would have.
  static var studentSettings: StudentSettings {
    let course = (try? Course.containing(currentFolder)) ?? Course(folder: currentFolder)
    return StudentSettings.orDefaults(in: course, suites: suites)
  }

  /// Throws in a hunt's folder, because work that is started there would be neither in git nor graded.
  static func refuseInHunt() throws {
    guard let hunt = (try? Course.containing(currentFolder)).flatMap(Hunt.of) else { return }
    useCourseLanguage()
    throw UsageError(
      "this folder is a hunt, whose code has a deliberate bug. Run this command in: \(hunt.owner.folder.path)"
    )
  }

  /// Selects the course's language for a command that also works outside a course folder.
  static func useCourseLanguage() {
    if let course = try? Course.containing(currentFolder) { Language.select(course.language.rawValue) }
  }

  /// The weeks that were started in a course, each in its programming language.
  static func startedSuites(in course: Course) -> [Suite] {
    course.started(among: suites)
  }

  /// What the course assigns, and how far the student is. A mistake in the settings is only a warning.
  static func agenda(of course: Course) throws -> Agenda {
    try Agenda(StudentSettings.orDefaults(in: course, suites: suites), suites: suites, in: course)
  }

  /// The week or project that a command means: the one named, the one whose folder one stands in, or else the
  /// agenda's current week or the last one started.
  ///
  /// From here on, messages use the names of its programming language.
  static func suite(in course: Course, named week: String?, following agenda: Agenda? = nil) throws -> Suite {
    let suite = try project(in: course, named: week) ?? startedSuite(in: course, named: week, agenda)
    Language.select(names: suite.codeNames)
    return suite
  }

  /// A week in the language of its pages: as it was started, or else as the latest week was.
  static func forReading(_ suite: Suite, in course: Course) -> Suite {
    let latest = course.latestProgrammingLanguage(among: suites)
    return course.asStarted(suite.practiceLanguages.first { $0.id == latest?.id }.map(suite.written) ?? suite)
  }

  /// The week whose folder the user is in.
  static func currentWeek(in course: Course) -> Suite? {
    let here = currentFolder.standardizedFileURL.path + "/"
    return startedSuites(in: course).first { here.hasPrefix(course.folder(of: $0).path + "/") }
  }

  private static func startedSuite(in course: Course, named week: String?, _ agenda: Agenda?) throws -> Suite
  {
    let started = startedSuites(in: course)
    if let week {
      let suite = try suite(week)
      guard started.contains(where: { $0.week == suite.week }) else {
        throw CourseError.notStarted(week: suite.week, folder: course.folder.path)
      }
      return course.asStarted(suite)
    }
    if let suite = currentWeek(in: course) { return suite }
    let current = agenda?.currentWeek
    guard let suite = started.first(where: { $0.week == current }) ?? started.last else {
      for (name, problem) in exerciseProblems
      where FileManager.default.fileExists(atPath: course.folder.appendingPathComponent(name).path) {
        throw UsageError(problem)
      }
      throw CourseError.notStarted(week: studentSettings.firstUnit, folder: course.folder.path)
    }
    return suite
  }

  /// The week that has a stage of this name, such as 1A, or the stage of a scenario, such as 1A.elect.
  static func suite(withStage name: String) -> Suite? {
    let wanted = name.lowercased().prefix { $0 != "." }
    return suites.first { suite in suite.stages.contains { $0.id.lowercased() == wanted } }
  }

  static func language(_ text: String?) throws(UsageError) -> CourseLanguage? {
    guard let text else { return nil }
    guard let language = CourseLanguage(rawValue: text.lowercased()) else {
      useCourseLanguage()
      let known = list(CourseLanguage.allCases.map { "\($0.rawValue) (\($0.name))" })
      throw UsageError("--language: handouts come in \(known), not in \"\(text)\"")
    }
    return language
  }

  static func parse(seed text: String?) throws -> UInt64? {
    guard let text else { return nil }
    let digits = text.lowercased().hasPrefix("0x") ? String(text.dropFirst(2)) : text
    guard let seed = UInt64(digits, radix: 16) else {
      throw UsageError("--seed: \"\(text)\" is not a seed; a seed is a number of up to 16 hexadecimal digits")
    }
    return seed
  }
}
