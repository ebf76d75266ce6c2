import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Settings
import TerminalOutput

extension ClassGrades {
  /// Says for which of these stages students can still earn points, and until when.
  private func openDeadlineWarnings(for stageIDs: [String]) -> [Text] {
    func time(_ date: Date) -> String { TimeWords.text(date, in: settings.timeZone) }

    return schedule.assignments.flatMap { assignment -> [Text] in
      let stages = assignment.stages.filter(stageIDs.contains).joined(separator: ", ")
      guard !stages.isEmpty else { return [] }
      guard let due = assignment.rules.due else {
        return ["\(stages): there is no deadline, so students can still submit."]
      }
      if due > now {
        return ["\(stages): the deadline is \(time(due))."]
      }
      let stop = schedule.hardStop(of: assignment)
      var warnings: [Text] = []
      if let stop {
        if stop > now { warnings.append("\(stages): late work counts until \(time(stop)).") }
      } else {
        warnings.append("\(stages): there is no hard_stop, so late work still counts.")
      }
      for row in rows {
        guard let own = row.grade(in: assignment).lastMoment, own > max(now, stop ?? due) else { continue }
        warnings.append(
          "\(stages): \(Screen.harmless(row.student.id)) has an extension, and can submit until \(time(own))."
        )
      }
      return warnings
    }
  }

  /// Checks that the solution of some stages may be handed out, and returns the warnings to print.
  ///
  /// - Parameter isEarly: Whether the instructor wants it handed out before a deadline.
  /// - Throws: A `UsageError` if one of the stages is not due yet, for the class or for a student with an extension.
  package func checkHandOut(of stageIDs: [String], isEarly: Bool) throws(UsageError) -> [Text] {
    let warnings = openDeadlineWarnings(for: stageIDs)
    let isBeforeDeadline = schedule.assignments.contains { assignment in
      let dueDates = [assignment.rules.due] + rows.map { $0.grade(in: assignment).dueDate }
      return assignment.stages.contains(where: stageIDs.contains)
        && dueDates.contains { $0 ?? .distantPast > now }
    }
    guard isBeforeDeadline else { return warnings }
    guard isEarly else {
      throw UsageError(warnings.joined(by: "\n") + "\nNothing was handed out. To do it anyway, add --early")
    }
    return []
  }
}
