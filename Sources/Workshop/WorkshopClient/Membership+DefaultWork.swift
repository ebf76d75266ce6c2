import Foundation
import Localization
import Platform
import Settings
import WorkshopAPI

extension Membership {
  /// The assignment that a plain `lab submit --send` hands in from a week; nil for the whole week.
  ///
  /// - Throws: A `UsageError` with the choices if several are open and the week has teams, because a file fixes the teams of
  ///   every assignment that it counts for.
  package func defaultAssignment(in week: String, of schedule: Schedule) throws -> GradeItem? {
    let all = schedule.assignmentsWithPoints.filter { $0.weeks.contains(week) }
    let now = Date()
    let nextDue = all.map { $0.rules.due ?? .distantFuture }.first { $0 >= now }
    let open = all.filter { item in
      guard let due = item.rules.due, due < now else { return item.rules.due ?? .distantFuture == nextDue }
      guard let seconds = item.rules.hardStopSeconds else { return true }
      return TimeWords.adding(
        seconds, to: due, in: schedule.settings.timeZone) >= now
    }
    guard open.count > 1 else { return open.first ?? all.last }
    guard all.contains(where: \.rules.allowsTeams) else { return nil }
    let question: Text = "which assignment? Nothing was sent. Type one of these:"
    throw UsageError(([question] + open.map { Text(sending: $0.name) }).joined(by: "\n"))
  }
}
