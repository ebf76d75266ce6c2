import ArgumentParser
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import TerminalOutput
import Weeks

/// The built-in week or exercise that a command checks, and the base seed.
struct UnitOptions: ParsableArguments {
  enum Language: String, EnumerableFlag {
    case python
    case swift
    case go

    static func help(for value: Language) -> ArgumentHelp? { "Use \(value.rawValue.capitalized)." }
  }

  @Argument(help: "The built-in week or exercise.") var unit: String
  @Flag var language: Language?
  @Option(help: "The base seed, in hexadecimal. By default, a random one.", transform: Self.parseSeed)
  var seed: UInt64?

  /// Prints the base seed, so that the run can be repeated, and returns it.
  func announceSeed() -> UInt64 {
    let base = seed ?? UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    return base
  }

  /// The unit in the chosen language. By default, a week is in Swift, and an exercise in the language of its checks.
  func suite() throws -> Suite {
    var exercises = ExerciseCatalog()
    exercises.load(nil, runsChecks: true, beside: Suites.all)
    if let problem = exercises.problems[unit] { throw UsageError(problem) }
    let all = Suites.all + exercises.suites
    guard let suite = all.first(where: { $0.week == unit }) else {
      throw UsageError("there is no unit \"\(unit)\". There are: \(all.map(\.week).joined(separator: ", "))")
    }
    guard let language else {
      return suite.exercise == nil ? suite : suite.written(in: CheckProgram.language)
    }
    guard let chosen = suite.languages.first(where: { $0.id == language.rawValue }) else {
      throw UsageError("\(unit) is not available with --\(language.rawValue)")
    }
    return suite.written(in: chosen)
  }

  /// The same for a check that exercises lack.
  func week() throws -> Suite {
    let suite = try suite()
    guard suite.exercise == nil else { throw UsageError("this check does not work in an exercise") }
    return suite
  }

  /// The same for a check of the files that are made from the Swift mutants.
  func swiftWeek() throws -> Suite {
    if let language, language != .swift {
      throw UsageError("this check needs the Swift mutants, so leave out --\(language.rawValue)")
    }
    return try week()
  }

  @Sendable private static func parseSeed(_ text: String) throws -> UInt64 {
    guard let seed = UInt64(text.trimmingPrefix("0x"), radix: 16) else {
      throw ValidationError("a seed is a number of up to 16 hexadecimal digits")
    }
    return seed
  }
}
