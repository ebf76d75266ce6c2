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
  @Flag(help: "Use Go.") var go: Bool = false

  private var names: [String] { [("python", python), ("swift", swift), ("go", go)].filter(\.1).map(\.0) }

  /// Set by the commands that also take --other.
  private var isOther: Bool = false

  /// Nil if no flag is set.
  var language: (any ProgrammingLanguage)? {
    isOther ? ProgrammingLanguages.other : names.first.flatMap(ProgrammingLanguages.named)
  }

  func validate() throws {
    let flags = (names + (isOther ? [ProgrammingLanguages.other.id] : [])).map { "--" + $0 }
    if flags.count > 1 { throw ValidationError(translating: "use either \(flags[0]) or \(flags[1])") }
  }

  /// These flags, with --other if that is set.
  func including(other: Bool) throws -> LanguageOption {
    var option = self
    option.isOther = other
    try option.validate()
    return option
  }

  /// The week in the selected language, or as it is if none is selected. Throws if the week lacks that language.
  func applied(to suite: Suite) throws(UsageError) -> Suite {
    guard let language else { return suite }
    guard suite.practiceLanguages.contains(where: { $0.id == language.id }) else {
      let names = suite.languages.map(\.name).joined(separator: ", ")
      throw UsageError("\(suite.week) is not available in \(language.title), but only in: \(names)")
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
    let kept = accepted + suite.practiceLanguages.filter { $0.id == ProgrammingLanguages.other.id }
    let chosen = kept.first { $0.id == latest?.id } ?? accepted.first { (try? $0.tools()) != nil }
    return course.asStarted(suite.written(in: chosen ?? accepted[0]))
  }
}
