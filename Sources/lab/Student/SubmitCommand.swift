import ArgumentParser
import StudentCommands
import WorkshopClient

struct SubmitCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "submit", abstract: "Pack what will be graded, and show it.",
    discussion: """
      Builds your code as the grader will, and tries a seed of each stage. If it builds, this \
      writes week1-submission.tar.gz beside the topic's folder: your modules' sources and SUBMISSION.md, in which you say \
      with whom and with what you worked. On a terminal, it asks for the missing answers. You hand the file in yourself, or with --send after lab join.

      With the name of an assignment, as lab status shows it, the file has that name and contains every topic that the \
      assignment has stages of. The file records that assignment, your student id if SUBMISSION.md has it, and the \
      version of your compiler or interpreter. Without a name, --send hands in the topic's next assignment.
      """)

  @Argument(help: "The topic, assignment or project. By default, the one whose folder you are in.") var week:
    String?
  @Option(help: ArgumentHelp("The assignment, in place of <week>.", valueName: "name")) var assignment:
    String?
  @Flag(help: "Also read the archive back, and run a few seeds as the grader will.") var check = false
  @Flag(help: "Go on without building, for example with code that does not build.") var force: Bool = false
  @Flag(help: "Hand it in to the server that you have joined, and print the receipt.") var send: Bool = false

  func validate() throws {
    if check, force { throw ValidationError(translating: "--check builds the code, so leave out --force") }
  }

  func run() throws {
    var submission = SubmitRun(context: Lab.context, week: week, assignment: assignment)
    submission.check = check
    submission.force = force
    submission.send = send
    switch try submission.perform() {
    case .done: break
    case .didNotBuild: throw ExitCodes.didNotBuild
    case .differsInGrading: throw ExitCodes.failed
    }
  }
}
