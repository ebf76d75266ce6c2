import Foundation
import Localization
import Platform
import Settings
import StudentCommands
import TerminalOutput
import WorkshopAPI

extension WorkshopStatus {
  /// The page has all of them.
  private static let maxReasons: Int = 3

  /// The section of `lab status`.
  ///
  /// - Parameter programmingLanguage: The id of the one whose catch-up code is offered; nil for all.
  package func lines(in timeZone: TimeZone, programmingLanguage: String?) -> [Text] {
    var lines: [Text] = []
    if let error { lines.append("! \(error). What follows may be out of date.") }
    lines += exerciseWarnings.flatMap { (Text(verbatim: "! ") + $0).wrapped(indent: 2) }
    if isHandRaised { lines.append("Your hand is raised. To lower it: lab ask --cancel") }
    for (assignment, due) in extensions.sorted(by: { $0.value < $1.value }) {
      let time = TimeWords.text(due, in: timeZone)
      lines.append("Your own deadline for \(assignment) is \(time).")
    }
    for path in catchUp where programmingLanguage.map({ path.hasSuffix("-\($0).tar.gz") }) ?? true {
      lines.append(
        "If you need the catch-up code from your instructor: lab start --catch-up \(path.asShellWord)")
    }
    for receipt in lostReceipts {
      let time = TimeWords.text(receipt.received, in: timeZone)
      let warning: Text =
        "! The server no longer has receipt \(receipt.number), from \(time). Show this line to your instructor, and then send the work again:"
      lines += warning.wrapped(indent: 2) + [Text(sending: receipt.work)]
    }
    if results.isEmpty, lostReceipts.isEmpty, error == nil {
      lines.append("You have handed in nothing yet. To hand in: lab submit --send")
    }
    lines += results.flatMap { self.lines(of: $0, in: timeZone) }
    let heading: Text = "Workshop at \(server), as \(name.isEmpty ? student : name)"
    return [Screen.paint(Screen.harmless(heading), .bold)]
      + lines.map { Text(verbatim: "  ") + Screen.harmless($0) }
  }

  private func lines(of work: WorkResult, in timeZone: TimeZone) -> [Text] {
    let state: Text =
      switch work.state {
      case _ where work.isHeld == true: "held, so the grade is not final"
      case .waiting where work.isOutdated == true:
        "outdated: the checks have changed, so it must be graded again"
      case .waiting: "handed in, to be graded"
      case .withheld: "handed in. The result appears here when your instructor releases it"
      case .shown: work.summary ?? ""
      }
    var details = work.receipt.map { [$0.text(in: timeZone)] } ?? []
    if let counted = work.details {
      let delay = work.state == .waiting ? counted.delayLine(in: timeZone) : nil
      details += (counted.lines(for: work.name, in: timeZone) + [delay].compactMap(\.self)).flatMap {
        $0.wrapped(indent: 4)
      }
    }
    details += (work.provisional?.lines ?? []).flatMap { $0.wrapped(indent: 4) }
    details += work.notes.flatMap { $0.localized.split(separator: "\n").map(Text.init(verbatim:)) }
      .flatMap { $0.wrapped(indent: 4) }
    let reasons = work.failures.map(\.reason).reduce(into: [Text?]()) {
      if !$0.contains($1) { $0.append($1) }
    }
    for reason in reasons.prefix(Self.maxReasons) {
      let failures = work.failures.filter { $0.reason == reason }
      let words = Screen.harmless(reason ?? "")
      let wrapped = StoryLine.wrapped(words, columns: Screen.storyColumns() - 6, atMost: 4).map(\.text)
      details.append(Text(verbatim: "✘ " + failures.map(\.scenario).joined(separator: ", ")))
      details += (wrapped + failures.compactMap(\.command).prefix(1)).map { Text(verbatim: "  " + $0) }
    }
    if reasons.count > Self.maxReasons { details.append("and \(reasons.count - Self.maxReasons) more") }
    if let page = pages[work.name] { details.append("Feedback: \(BrowserAddress.current.of(path: page))") }
    return [Text(verbatim: work.name + ": ") + state] + details.map { Text(verbatim: "  ") + $0 }
  }
}

extension WorkResult.Provisional {
  fileprivate var lines: [Text] {
    guard builds else { return ["Provisional, not a grade: the code does not build on the server."] }
    let summary: Text = "Provisional, not a grade: \(passed) of \(scenarios) scenarios passed a few seeds."
    guard let first = failedScenarios.first else { return [summary] }
    return [summary, "To see the first failure: lab test \(first)"]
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
