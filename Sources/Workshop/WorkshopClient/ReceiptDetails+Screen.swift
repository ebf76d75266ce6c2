import Foundation
import Localization
import Settings
import TerminalOutput
import WorkshopAPI

extension ReceiptDetails {
  /// What counts for whom, and what the sender should correct.
  func lines(for work: String, in timeZone: TimeZone) -> [Text] {
    var warnings = assignments.compactMap { $0.warning(in: timeZone) }
    warnings += starterWeeks.map {
      "Your \($0) is the untouched starter, so it replaces no other submission. Are you in the right folder?"
    }
    for id in unconfirmedTeammates {
      warnings.append(
        "It does not count for \(id), who has other work or another team, until they name you in SUBMISSION.md and send."
      )
    }
    if hasLaterCode {
      warnings.append("You or a teammate sent other code after this, which may count instead.")
    }
    warnings += held.map(\.warning)
    let canCorrect = held.contains { $0.unknownTeammate != nil || $0.otherAuthor != nil }
    let advice: [Text] =
      canCorrect
      ? ["The same code keeps its time, so correct the form and send again:", Text(sending: work)] : []
    return [summary].compactMap(\.self) + warnings.map { Text(verbatim: "! ") + $0 } + advice
  }

  /// What is left of the hourly limit.
  func limitLines(in timeZone: TimeZone) -> [Text] {
    let left: Text =
      "Submissions left this hour: \(submissionsLeft). Further ones count too, but are graded later."
    return [delayLine(in: timeZone) ?? left]
  }

  func delayLine(in timeZone: TimeZone) -> Text? {
    gradingMilliseconds.map {
      "No submissions are left this hour, so it is graded at \(time($0, in: timeZone)). The receipt's time counts."
    }
  }

  private var summary: Text? {
    let open = assignments.filter { $0.timing != .afterHardStop }
    guard !open.isEmpty else { return nil }
    guard let people else { return "The server is busy. lab status will show whom this counts for." }
    guard !people.isEmpty else {
      return held.isEmpty ? "It counts for no student. Ask your instructor why." : nil
    }
    let names = open.map(\.name).joined(separator: ", ")
    let owners = people.joined(separator: ", ")
    guard starterWeeks.isEmpty, held.isEmpty, !hasLaterCode else {
      return "It is recorded in \(names) for \(owners)."
    }
    return open.allSatisfy { $0.timing == .onTime }
      ? "It counts in \(names), on time, for \(owners)." : "It counts in \(names) for \(owners)."
  }
}

extension ReceiptDetails.Assignment {
  fileprivate func warning(in timeZone: TimeZone) -> Text? {
    guard let missed = missedMilliseconds.map({ time($0, in: timeZone) }) else { return nil }
    return timing == .afterHardStop
      ? "This does not count for \(name). Its hard stop was \(missed)."
      : "It is late for \(name): it came after your deadline, \(missed)."
  }
}

extension ReceiptDetails.HeldUpload {
  fileprivate var warning: Text {
    if let unknownTeammate {
      return
        "Receipt \(receipt) is held: SUBMISSION.md names the teammate \"\(unknownTeammate)\", who is not in the class."
    }
    if let otherAuthor {
      return "Receipt \(receipt) is held: SUBMISSION.md has another student's id, \(otherAuthor)."
    }
    return "Receipt \(receipt) is held until your instructor decides: \(reason)"
  }
}

extension Text {
  /// The command that sends a week or an assignment, for a line of its own.
  init(sending work: String) {
    self.init(verbatim: "  " + ["lab", "submit", work, "--send"].joined(separator: " "))
  }

  /// The message in lines that fit the terminal after an indent.
  func wrapped(indent: Int) -> [Text] {
    guard let columns = Screen.columns() else { return [Screen.harmless(self)] }
    return StoryLine.wrapped(Screen.harmless(self), columns: columns - indent, indent: "  ", atMost: 12).map {
      Text(verbatim: $0.text)
    }
  }
}

private func time(_ milliseconds: Int, in timeZone: TimeZone) -> String {
  TimeWords.text(Date(timeIntervalSince1970: Double(milliseconds) / 1_000), in: timeZone)
}
