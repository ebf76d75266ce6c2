import ArgumentParser
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Platform
import StudentCommands
import TerminalOutput

struct HuntCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "hunt", abstract: "Practise debugging: find a bug that lab plants in a copy of your code.",
    discussion: """
      The copy is in hunts/ in your course folder. Use lab test, lab replay and lab hint there. Your own code and \
      points are never changed. Without arguments, this command lists your hunts.
      """)

  @Argument(help: "A stage that your code passes, such as 1B. With --hint or --reveal, a hunt, such as 1B-2.")
  var name: String?
  @Flag(help: "Narrow the place of the bug, like lab hint in the hunt's folder.") var hint: Bool = false
  @Flag(help: "Show the change. An open hunt then no longer counts as solved.") var reveal: Bool = false
  @Option(help: "Decides which bug is planted, hexadecimal.") var seed: String?

  func run() throws {
    let here = try Lab.context.openCourse()
    let current = Hunt.of(here)
    let course = current?.owner ?? here
    let hunts = Hunt.all(of: course)
    guard !(hint && reveal) else { throw UsageError("--hint and --reveal do not go together") }
    if hint || reveal {
      var hunt = try chosen(among: hunts, current: current)
      for line in try hint ? hunt.nextHint() : hunt.reveal() { Screen.say(line) }
    } else if let name {
      try start(name, in: course)
    } else {
      for hunt in hunts { Screen.say(hunt.summary) }
      Screen.say("To start a hunt in a stage that your code passes: lab hunt STAGE")
    }
  }

  /// The hunt that is named, the one whose folder the user is in, or else the latest.
  private func chosen(among hunts: [Hunt], current: Hunt?) throws -> Hunt {
    guard let latest = hunts.last else {
      throw UsageError("there is no hunt yet. To start one: lab hunt STAGE")
    }
    guard let name = name?.uppercased() else { return current ?? latest }
    guard let named = hunts.last(where: { [$0.name, $0.stage].contains(name) }) else {
      throw UsageError(
        "there is no hunt \"\(name)\". Yours are: \(hunts.map(\.name).joined(separator: ", "))")
    }
    return named
  }

  private func start(_ name: String, in course: Course) throws {
    let week = Lab.topics.suite(withStage: name)
    guard let stage = week?.stages.first(where: { $0.id == name.uppercased() }) else {
      let stages = Lab.context.startedSuites(in: course).flatMap(\.stages).map(\.id).joined(separator: ", ")
      throw UsageError("there is no stage \"\(name)\". Your topics have: \(stages)")
    }
    let suite = try Lab.context.suite(in: course, named: week?.week)
    guard suite.exercise == nil else { throw UsageError("this does not work in an exercise") }
    try suite.language.requireNoBridge(for: "hunt")
    Interrupt.catchAll()
    try Hunt.start(stage, of: suite, in: course, seed: Lab.parse(seed: seed) ?? .random(in: .min ... .max))
  }
}
