import ArgumentParser

/// Turns the words on the command line into a command.
package enum CommandParser {
  /// The root command, for its help and error messages.
  package static var root: any ParsableCommand.Type { Lab.self }

  /// The command that the arguments name, parsed and validated but not run.
  package static func parse(_ arguments: [String]) throws -> any ParsableCommand {
    if [["--help"], ["-h"], ["help"]].contains(arguments) {
      throw CleanExit.message(Lab.listing.helpMessage())
    }
    return try Lab.parseAsRoot(
      GradebookCommand.ordered(Lab.correctedCommand(Lab.withNegativeNumbers(arguments))))
  }
}
