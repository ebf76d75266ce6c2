import Foundation
import Localization
import Settings
import TerminalOutput
import WorkshopAPI

extension ReceiptDetails {
  /// What counts for whom, and what the sender should correct.
  ///
  /// - Parameter builds: False if its code may not build.
  func lines(for work: String, builds: Bool = true, in timeZone: TimeZone) -> [Text] {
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
    return summary(for: work, builds: builds) + warnings.map { Text(verbatim: "! ") + $0 } + advice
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

  private func summary(for work: String, builds: Bool) -> [Text] {
    if let openAssignments {
      let next: [Text] = openAssignments.prefix(1).flatMap {
        ["The next assignment is \($0):", Text(sending: $0)]
      }
      return ["This is practice: \(work) earns no points in your course."] + next
    }
    let open = assignments.filter { $0.timing != .afterHardStop }
    guard !open.isEmpty else { return [] }
    guard let people else { return ["The server is busy. lab status will show whom this counts for."] }
    guard !people.isEmpty else {
      return held.isEmpty ? ["It counts for no student. Ask your instructor why."] : []
    }
    let names = open.map(\.name).joined(separator: ", ")
    let owners = people.joined(separator: ", ")
    let recorded: Text = "It is recorded in \(names) for \(owners)."
    guard starterWeeks.isEmpty, held.isEmpty, !hasLaterCode else { return [recorded] }
    let conditions = open.compactMap(\.condition)
    guard conditions.isEmpty else { return [recorded] + conditions }
    guard builds else { return [recorded, "If it does not build, it replaces no submission that does."] }
    return open.allSatisfy { $0.timing == .onTime }
      ? ["It counts in \(names), on time, for \(owners)."] : ["It counts in \(names) for \(owners)."]
  }
}

extension ReceiptDetails.Assignment {
  /// Why the upload does not simply count.
  fileprivate var condition: Text? {
    switch effect {
    case .counts, nil: nil
    case .countsIfBetter: "Another of your submissions counts in \(name), unless this one earns more points."
    case .doesNotCount:
      "It does not change your grade in \(name): it is catch-up code, or your instructor has decided that grade."
    }
  }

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
