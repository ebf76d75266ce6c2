import ArgumentParser
import Foundation
import Reports
import Runner
import Sessions

struct HintCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hint", abstract: "Give one more hint on a stage.",
    discussion: "Hints go from a nudge to the place itself. Which ones you have seen is remembered.")

  @Argument(help: "The stage, such as 1A; the first that is not done if none is named.") var stage: String?
  @Option(help: "The week, where it is not clear from the folder.") var week: String?
  @Flag(help: "Show the hints again that you have seen.") var again = false

  func run() throws {
    let course = try Course.containing(Lab.currentFolder)
    let named = week == nil ? stage.flatMap(Lab.suite(withStage:)) : nil
    let suite = try named ?? Lab.suite(in: course, named: week)
    for line in try Hints.lines(stage, suite, course, again: again) { Screen.say(line) }
  }
}
