import Foundation
import Localization
import Platform
import Settings
import StudentCommands
import TerminalOutput
import WorkshopAPI

extension WorkshopStatus {
  /// The page has all of them.
  private static let maxFailures: Int = 5

  /// The section of `lab status`.
  ///
  /// - Parameter programmingLanguage: The id of the one whose catch-up code is offered; nil for all.
  package func lines(in timeZone: TimeZone, programmingLanguage: String?) -> [Text] {
    var lines: [Text] = []
    if let error { lines.append("! \(error). What follows may be out of date.") }
    if isHandRaised { lines.append("Your hand is raised. To lower it: lab ask --cancel") }
    for (assignment, due) in extensions.sorted(by: { $0.value < $1.value }) {
      let time = TimeWords.text(due, in: timeZone)
      lines.append("Your own deadline for \(assignment) is \(time).")
    }
    for path in catchUp where programmingLanguage.map({ path.hasSuffix("-\($0).tar.gz") }) ?? true {
      lines.append(
        "If you need the catch-up code from your instructor: lab start --catch-up \(path.asShellWord)")
    }
    if results.isEmpty { lines.append("You have handed in nothing yet. To hand in: lab submit --send") }
    lines += results.flatMap { self.lines(of: $0, in: timeZone) }
    let heading: Text = "Workshop at \(server), as \(name.isEmpty ? student : name)"
    return [Screen.paint(Screen.harmless(heading), .bold)]
      + lines.map { Text(verbatim: "  ") + Screen.harmless($0) }
  }

  private func lines(of work: WorkResult, in timeZone: TimeZone) -> [Text] {
    let state: Text =
      switch work.state {
      case .waiting: "handed in, to be graded"
      case .withheld: "handed in. The result appears here when your instructor releases it"
      case .shown: work.summary ?? ""
      }
    var details = work.receipt.map { [$0.text(in: timeZone)] } ?? []
    details += work.notes.flatMap { $0.localized.split(separator: "\n").map(Text.init(verbatim:)) }
    for failure in work.failures.prefix(Self.maxFailures) {
      let reason = Screen.harmlessLine(failure.reason?.localized ?? "", columns: 300)
      details.append(Text(verbatim: "✘ \(failure.scenario)  \(reason)"))
      if let command = failure.command { details.append(Text(verbatim: "  " + command)) }
    }
    if work.failures.count > Self.maxFailures {
      details.append("and \(work.failures.count - Self.maxFailures) more")
    }
    if let page = pages[work.name] { details.append("Feedback: \(BrowserAddress.current.of(path: page))") }
    return [Text(verbatim: work.name + ": ") + state] + details.map { Text(verbatim: "  ") + $0 }
  }
}

extension Receipt {
  /// The number and the server's time.
  package func text(in timeZone: TimeZone) -> Text {
    let time = TimeWords.text(received, in: timeZone) + ":" + TimeWords.seconds(of: received)
    return
      "Receipt \(number): the server received \(Screen.harmless(work)) at \(time) (\(timeZone.identifier))."
  }
}
