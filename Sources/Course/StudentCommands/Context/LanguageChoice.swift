import CourseFolder
import Curriculum
import Languages
import Platform
import Settings

/// The programming language that a command's flags select, if any.
package struct LanguageChoice {
  /// Nil if no flag is set.
  package let language: (any ProgrammingLanguage)?

  /// Creates the choice.
  package init(_ language: (any ProgrammingLanguage)?) { self.language = language }

  /// The week in the selected language, or as it is if none is selected. Throws if the week lacks that language.
  package func applied(to suite: Suite) throws(UsageError) -> Suite {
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
  package func applied(to suite: Suite, startingIn course: Course, _ context: CommandContext) throws -> Suite
  {
    if language != nil {
      let wanted = try applied(to: suite)
      try course.requireLanguage(of: wanted)
      return wanted
    }
    let settings = StudentSettings.orDefaults(in: course, suites: context.suites).settings
    let accepted = settings.languages(of: suite)
    let latest = course.latestProgrammingLanguage(among: context.topics.weeks)
    let kept = accepted + suite.practiceLanguages.filter { $0.id == ProgrammingLanguages.other.id }
    let chosen = kept.first { $0.id == latest?.id } ?? accepted.first { (try? $0.tools()) != nil }
    return course.asStarted(suite.written(in: chosen ?? accepted[0]))
  }
}
