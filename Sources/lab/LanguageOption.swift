import ArgumentParser
import Curriculum
import Languages
import Platform
import Weeks

/// The flag that selects a programming language.
struct LanguageOption: ParsableArguments {
  @Flag(help: "Use Python instead of Swift.") var python: Bool = false

  /// Nil if no flag is set.
  var language: (any ProgrammingLanguage)? { python ? ProgrammingLanguages.named("python") : nil }

  /// The week in the selected language, or as it is if none is selected. Throws if the week lacks that language.
  func applied(to suite: Suite) throws(UsageError) -> Suite {
    guard let language else { return suite }
    let weeks = Suites.all.filter { $0.languages.contains { $0.id == language.id } }.map(\.week)
    guard weeks.contains(suite.week) || suite.kind == .project else {
      throw UsageError(
        "\(suite.week) is not available in \(language.name). These weeks are: \(weeks.joined(separator: ", "))"
      )
    }
    return suite.written(in: language)
  }
}
