import ArgumentParser
import Foundation
import StudentCommands
import TerminalOutput

struct HintCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hint", abstract: "Give one more hint on a stage.",
    discussion: "Hints get more specific, from a nudge to the exact place. lab remembers which ones you have "
      + "seen.")

  @Argument(help: "The stage, such as 1A. By default, the first unfinished one.") var stage: String?
  @Option(help: "The week, where it is not clear from the folder.") var week: String?
  @Flag(help: "Show the hints that you have already seen.") var again = false

  func run() throws {
    let course = try Lab.openCourse()
    let named = week == nil ? stage.flatMap(Lab.suite(withStage:)) : nil
    let suite = try named.map { Lab.forReading($0, in: course) } ?? Lab.suite(in: course, named: week)
    let worth = (try? StudentSettings(in: course, suites: Lab.suites).worth) ?? [:]
    for line in try Hints.lines(stage, suite, course, worth: worth, again: again) { Screen.say(line) }
  }
}
