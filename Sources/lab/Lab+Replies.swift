import ArgumentParser
import CourseFolder
import TerminalOutput
import WorkshopClient

extension Lab {
  /// Prints new replies below a command's output.
  static func showReplies(after command: any ParsableCommand) {
    // Nobody reads the output of a background command, or of the lab join at a shared server's login.
    guard type(of: command).configuration.shouldDisplay, !(command is JoinCommand),
      let course = try? Course.containing(currentFolder),
      let membership = Membership(of: course)
    else { return }
    let replies = membership.newReplies()
    guard !replies.isEmpty else { return }
    membership.markSeen(replies)
    for reply in replies { Screen.note(reply.notice(on: .error)) }
    Screen.note("To read it again: lab ask --replies")
  }
}
