import ArgumentParser
import Localization
import Platform
import TerminalOutput
import WorkshopClient

struct AskCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "ask", abstract: "Raise your hand on your instructor's board.",
    discussion: "It needs lab join. Your hand goes down when you have been helped, or when the stage passes.")

  @Argument(help: "What you need help with, in at most 200 characters.") var question: [String] = []
  @Flag(help: "Lower your hand.") var cancel: Bool = false

  func run() throws {
    let membership = try Membership(requiredOf: Lab.openCourse())
    guard !cancel else {
      try membership.lowerHand()
      return Screen.say("Your hand is down.")
    }
    // The board should show the failure that the question is about. But damaged records must not keep the hand down.
    do { try membership.synchronize(suites: Lab.suites) } catch let problem as ServerProblem
      where problem.isTemporary
    {
      throw problem
    } catch {}
    try membership.raiseHand(question: question.joined(separator: " "))
    Screen.say("Your hand is raised. While you wait, try lab hint. To lower your hand: lab ask --cancel")
  }
}
