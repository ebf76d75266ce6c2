import ArgumentParser
import CourseFolder
import Exercises
import Localization
import Platform
import StudentCommands
import TerminalOutput
import WorkshopAPI
import WorkshopClient

struct JoinCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "join", abstract: "Connect this course folder to your instructor's server.",
    discussion: """
      Your instructor then sees your progress, lab ask raises your hand, and lab submit --send hands in. \
      Without joining, nothing leaves your machine. Without arguments, this shows what is sent, and where.
      """)

  @Argument(help: "The server's address, from your instructor.") var address: String?
  @Argument(help: "Your code, or - to read it from standard input.") var code: [String] = []
  @Option(help: "Your name, if the code is for the whole room.") var name: String?
  @Flag(help: "Stop sending anything, and delete the token.") var leave: Bool = false

  func run() throws {
    try Lab.context.refuseInHunt()
    Lab.context.useCourseLanguage()
    guard let address else { return try showOrLeave() }
    guard !leave else { throw UsageError("--leave takes no address or code") }
    let typed = code == ["-"] ? readLine() ?? "" : code.joined()
    guard !typed.isEmpty else {
      throw UsageError("lab join needs the address and your code. Type: lab join ADDRESS CODE")
    }
    // A code must not be looked up as a host's name.
    guard !Self.isCode(address), !typed.contains(":") else {
      throw UsageError("the address comes first, and then the code: lab join ADDRESS CODE")
    }
    guard code.count == 1 || !Self.isCode(code[0]) else {
      throw UsageError("there are words after the code. Put a name in quotes: --name \"Your Name\"")
    }
    let server = try ServerAddress.preferringHTTPS(address)
    if server.isUnencrypted {
      Screen.warn(
        "\(server.url) is not encrypted, so others on this network could read your token and what you hand in."
      )
    }
    try Lab.context.restoreClone()
    let course = try Course.destination(from: Lab.currentFolder)
    let membership = try Membership(joining: server, JoinRequest(code: typed, name: name), in: course)
    describe(membership)
    if membership.admission.hasNamesake == true {
      Screen.warn(
        """
        Another participant has this name. If that is you, join again with the code
        that lab join shows in your first folder, or ask your instructor to merge both.
        """)
    }
    do { try membership.synchronize(suites: Lab.topics.suites) } catch {
      Screen.warn(Text(describing: error))
    }
    membership.markUpdatesSeen()
    guard Lab.context.startedSuites(in: course).isEmpty else { return }
    Screen.say(
      "\n"
        + ((try? Lab.context.agenda(of: course))?.next(from: nil)?.invitation ?? "To begin, type: lab start"))
  }

  private static func isCode(_ word: String) -> Bool { word.wholeMatch(of: /[0-9A-Z]{5}-[0-9A-Z]{5}/) != nil }

  private func showOrLeave() throws {
    let membership = try Membership(requiredOf: Lab.context.openCourse())
    guard leave else { return describe(membership) }
    try membership.leave()
    Screen.say(
      "You have left \(membership.server.url). Nothing more is sent. What you have handed in stays there.")
  }

  private func describe(_ membership: Membership) {
    let admission = membership.admission
    let person = admission.name.isEmpty ? admission.student : "\(admission.name) (\(admission.student))"
    Screen.say(Screen.harmless("You have joined \(membership.server.url) as \(person)." as Text))
    if let code = admission.personalCode {
      Screen.say("To join from another folder or machine, use your own code: \(Screen.harmless(code))")
    }
    Screen.say(
      """

      After lab test, lab next, lab hint and lab status, your instructor's board gets:
        your stage and step, your passed stages, and your programming language
        the scenario and requirement that failed last, how long and how often
        the time since your last run, and how many hints you have read
      None of that affects a grade. Your source code is sent only when you type
      lab submit --send or lab ask --share.
      To raise your hand: lab ask   To stop all of this: lab join --leave
      """)
  }
}

/// What `Membership.reportInBackground()` starts.
struct ReportCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "report", abstract: "Send your progress to the server that you have joined.",
    shouldDisplay: false)

  func run() throws {
    try Membership(requiredOf: Lab.context.openCourse()).reportPatiently(suites: Lab.topics.suites)
  }
}
