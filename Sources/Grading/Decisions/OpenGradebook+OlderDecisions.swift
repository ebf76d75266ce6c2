import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Settings

extension OpenGradebook {
  /// Settings that a gradebook has stored; nil if they name work that the course no longer has.
  func storedSettings(_ text: String) -> CourseSettings? {
    // Earlier releases read due dates in UTC if the file named no zone.
    try? CourseSettings(
      text, file: SettingsFile.name, course: suites.map(CourseWeek.init), defaultTimeZone: .gmt)
  }

  /// Records what the decisions from earlier releases were about, from the settings of their time.
  ///
  /// - Parameter gradebook: This class's gradebook, or a copy of it.
  package func completeOlderDecisions(in gradebook: Gradebook) throws {
    let weeks = suites.map(CourseWeek.init)
    var schedules: [[String]: Schedule] = [:]
    try gradebook.completeOlderDecisions { decision in
      let listed =
        schedules[decision.settings]
        ?? Schedule(
          decision.settings.lazy.compactMap(storedSettings).first ?? settings.settings, weeks: weeks)
      schedules[decision.settings] = listed
      let week = decision.scope.week
      let isListed = listed.course.contains { $0.week == week }
      let schedule = isListed ? listed : Schedule(listed.settings, unlisted: week, among: weeks)
      return schedule.basis(of: decision.scope, at: Date(milliseconds: decision.milliseconds))
    }
  }
}
