import ArgumentParser
import Curriculum
import Exercises
import Foundation
import StudentCommands
import TerminalOutput
import WorkshopClient

struct HintCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hint", abstract: "Give one more hint on a stage.",
    discussion: "Hints get more specific, from a nudge to the exact place. lab remembers which ones you have "
      + "seen.")

  @Argument(help: "The stage, such as 1A. By default, the next unfinished one.") var stage: String?
  @Option(help: "The topic, where it is not clear from the folder.") var week: String?
  @Flag(help: "Show the hints that you have already seen.") var again = false

  func run() throws {
    let course = try Lab.context.openCourse()
    if stage == nil, week == nil, var hunt = Hunt.of(course) {
      for line in try hunt.nextHint() { Screen.say(line) }
      return
    }
    let named = week == nil ? stage.flatMap(Lab.topics.suite(withStage:)) : nil
    let agenda = try Lab.context.agenda(of: course)
    let suite =
      try named.map { Lab.context.forReading($0, in: course) }
      ?? Lab.context.suite(in: course, named: week, following: agenda)
    let lines: [Text]
    if stage != nil || suite.kind == .project {
      lines = try Hints.lines(stage ?? "", suite, course, again: again)
    } else {
      let entry = week == nil ? agenda.nextForHint(from: suite.week) : agenda.next(in: suite.week)
      lines = try Hints.lines(on: entry, of: agenda, suite, course, again: again)
    }
    for line in lines { Screen.say(line) }
    Membership(of: course)?.reportInBackground()
  }
}
