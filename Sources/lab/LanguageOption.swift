import ArgumentParser
import CourseFolder
import Curriculum
import Languages
import Platform
import Settings
import StudentCommands
import Weeks

/// The flags that select a programming language.
struct LanguageOption: ParsableArguments {
  @Flag(help: "Use Python.") var python: Bool = false
  @Flag(help: "Use Swift.") var swift: Bool = false

  /// Nil if no flag is set.
  var language: (any ProgrammingLanguage)? {
    python || swift ? ProgrammingLanguages.named(python ? "python" : "swift") : nil
  }

  func validate() throws {
    if python, swift { throw ValidationError(translating: "use either --python or --swift") }
  }

  /// The week in the selected language, or as it is if none is selected. Throws if the week lacks that language.
  func applied(to suite: Suite) throws(UsageError) -> Suite {
    guard let language else { return suite }
    guard suite.languages.contains(where: { $0.id == language.id }) else {
      throw UsageError("\(suite.week) is not available in \(language.name)")
    }
    return suite.written(in: language)
  }

  /// The week or project that is to be started in a course folder, which need not exist yet.
  ///
  /// Without a flag, it has the language in which it was started, or else the folder's if the course accepts that,
  /// or else the first accepted one that is installed.
  /// Throws if the flag names another language than it was started in.
  func applied(to suite: Suite, startingIn course: Course) throws -> Suite {
    if language != nil {
      let wanted = try applied(to: suite)
      try course.requireLanguage(of: wanted)
      return wanted
    }
    let settings = StudentSettings.orDefaults(in: course, suites: Lab.suites).settings
    let accepted = settings.languages(of: suite)
    let latest = course.latestProgrammingLanguage(among: Suites.all)
    let chosen = accepted.first { $0.id == latest?.id } ?? accepted.first { (try? $0.tools()) != nil }
    return course.asStarted(suite.written(in: chosen ?? accepted[0]))
  }
}
