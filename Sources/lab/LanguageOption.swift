import ArgumentParser
import Languages
import StudentCommands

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

  /// What the flags select.
  var choice: LanguageChoice { LanguageChoice(language) }
}
