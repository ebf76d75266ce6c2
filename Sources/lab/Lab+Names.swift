import ArgumentParser
import Checkers
import CourseFolder
import Foundation
import Platform
import StudentCommands
import TerminalOutput

/// What the words on the command line mean.
extension Lab {
  /// The arguments with the command in its own spelling; throws if there is no such command.
  static func correctedCommand(_ arguments: [String]) throws(UsageError) -> [String] {
    guard let typed = arguments.first, !typed.hasPrefix("-") else { return arguments }
    let known = configuration.subcommands.compactMap { $0.configuration.commandName } + ["help"]
    if known.contains(typed.lowercased()) { return [typed.lowercased()] + arguments.dropFirst() }
    context.useCourseLanguage()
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

  static func language(_ text: String?) throws(UsageError) -> CourseLanguage? {
    guard let text else { return nil }
    guard let language = CourseLanguage(rawValue: text.lowercased()) else {
      context.useCourseLanguage()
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
