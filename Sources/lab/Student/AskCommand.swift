import ArgumentParser
import CourseFolder
import Exercises
import Localization
import Platform
import StudentCommands
import TerminalOutput
import WorkshopClient

struct AskCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "ask", abstract: "Raise your hand on your instructor's board.",
    discussion:
      "It needs lab join. Your hand goes down when you have been helped, or when the stage passes. A reply appears after your next command, and in watch mode."
  )

  @Argument(help: "What you need help with, in at most 200 characters.") var question: [String] = []
  @Flag(help: "Also send your last failure or build error, and the topic's source files.") var share: Bool =
    false
  @Flag(help: "Show the replies that you have received.") var replies: Bool = false
  @Flag(help: "Lower your hand.") var cancel: Bool = false

  func run() throws {
    let course = try Lab.context.openCourse()
    guard [share, replies, cancel].count(where: \.self) <= 1 else {
      throw UsageError("use only one of --share, --replies and --cancel")
    }
    guard !replies || question.isEmpty else { throw UsageError("--replies takes no question") }
    let membership = try Membership(requiredOf: course)
    if replies {
      let received = try membership.replies()
      membership.markSeen(received)
      let notices = received.map { $0.notice(on: .output) }
      return Screen.say(notices.isEmpty ? "You have no replies yet." : notices.joined(by: "\n"))
    }
    guard !cancel else {
      try membership.lowerHand()
      return Screen.say("Your hand is down.")
    }
    // The board should show the failure that the question is about. But damaged records must not keep the hand down.
    do { try membership.synchronize(suites: Lab.topics.suites) } catch let problem as ServerProblem
      where problem.isTemporary
    {
      throw problem
    } catch {}
    let text = question.joined(separator: " ")
    if share {
      let draft = try draft(asking: text, in: course)
      for line in draft.summary { Screen.say(Screen.wrapped(line)) }
      guard !Prompt.isAvailable || Prompt.confirms("Send this?") else {
        return Screen.say("Nothing was sent.")
      }
      try membership.raiseHand(sharing: draft)
    } else {
      try membership.raiseHand(question: text)
    }
    Screen.say("Your hand is raised. To lower it: lab ask --cancel")
    Screen.say("A reply appears after your next lab command. While you wait, try lab hint.")
    if !share { Screen.say("To show your failure and your code as well: lab ask --share") }
  }

  /// It is about the week whose folder this is, or else the one that failed last.
  private func draft(asking text: String, in course: Course) throws -> SharingDraft {
    let last = LastFailure(in: course)
    let failed = last.flatMap { try? Lab.context.suite(in: course, named: $0.week) }
    let suite = try Lab.context.suite(
      in: course, named: Lab.context.currentWeek(in: course)?.week ?? failed?.week)
    let failure = last?.week == suite.week ? try last?.explained(suite, in: course) : nil
    return try SharingDraft(question: text, about: failure, of: suite, in: course)
  }
}
