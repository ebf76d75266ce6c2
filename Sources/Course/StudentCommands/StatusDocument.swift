import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import ProgressDatabase
import Runner
import Settings
import SharedRecords
import TestReports

/// The document that `lab status --json` prints; status-json.md in the manual describes each key.
package struct StatusDocument: Encodable {
  private struct Week: Encodable {
    let week, title, programmingLanguage: String
    let points, bonusPoints: Double
    let maxPoints, maxBonusPoints: Int
    let stages: [StageEntry]
  }

  private struct StageEntry: Encodable {
    let id, title: String
    @Explicit var outcome: Outcome?
    let points: Double
    let maxPoints, runs, workingSeconds, estimatedSeconds: Int
    let isBonus, isDone, isOutdated, hasOtherChecks, isProvided: Bool
  }

  private struct Total: Encodable {
    let name, timeZone: String
    let points: Double
    let maxPoints: Int
    let assignments: [Assignment]
  }

  private struct Assignment: Encodable {
    let name: String
    let stages: [String]
    @Explicit var due: String?
    @Explicit var points: Double?
    let maxPoints: Int
  }

  private struct Next: Encodable {
    let week, stage, title: String
    let isBonus, isStarted: Bool
    @Explicit var step: Int?
    @Explicit var stepCount: Int?
  }

  /// A part that a module above this one defines.
  private struct Section: Encodable {
    let value: any Encodable

    func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
  }

  /// Rises when a key is renamed, removed or given another meaning; new keys do not raise it.
  private let schema: Int = 1
  private let labVersion: String = CourseVersion.lab
  private let weeks: [Week]
  private let projects: [String]
  private let hunts: HuntCounts
  @Explicit private var course: Total?
  @Explicit private var next: Next?
  @Explicit private var workshop: Section?

  /// Creates the document of the started weeks' report.
  package init(
    _ report: StatusReport, settings: StudentSettings, next: Agenda.Entry?, projects: [String],
    hunts: HuntCounts, workshop: (any Encodable)?
  ) {
    weeks = report.weeks.map { week in
      Week(
        week: week.suite.week, title: week.suite.title.english, programmingLanguage: week.suite.language.id,
        points: Self.points(week.hundredths), bonusPoints: Self.points(week.bonusHundredths),
        maxPoints: week.maxPoints(isBonus: false), maxBonusPoints: week.maxPoints(isBonus: true),
        stages: week.stages.map(Self.entry))
    }
    self.projects = projects
    self.hunts = hunts
    self.workshop = workshop.map(Section.init)
    course = settings.exists ? Self.total(of: report, settings) : nil
    self.next = next.map {
      Next(
        week: $0.suite.week, stage: $0.stage.id, title: $0.stage.title.english, isBonus: $0.isBonus,
        isStarted: $0.isStarted, step: $0.position?.number, stepCount: $0.position?.count)
    }
  }

  /// The document as text, its keys in alphabetical order.
  package func json() throws -> String { try JSONEncoder.document(self) }

  private static func points(_ hundredths: Int) -> Double { Double(hundredths) / 100 }

  private static func entry(_ status: StatusReport.StageStatus) -> StageEntry {
    StageEntry(
      id: status.stage.id, title: status.stage.title.english, outcome: status.latest,
      points: points(status.hundredths), maxPoints: status.worth.points, runs: status.attempts,
      workingSeconds: status.spentMilliseconds / 1_000, estimatedSeconds: status.stage.minutes * 60,
      isBonus: status.worth.isBonus, isDone: status.isDone, isOutdated: status.isOutdated,
      hasOtherChecks: status.hasOtherChecks,
      isProvided: status.isProvided)
  }

  private static func total(of report: StatusReport, _ settings: StudentSettings) -> Total {
    Total(
      name: settings.settings.course, timeZone: settings.settings.timeZone.identifier,
      points: points(settings.totalHundredths(in: report)),
      maxPoints: CourseTotal(settings.schedule).maxPoints,
      assignments: settings.schedule.assignmentsWithPoints.map { item in
        Assignment(
          name: item.name, stages: item.stages, due: item.rules.due?.formatted(.iso8601),
          points: item.kind == .marked ? nil : points(report.requiredHundredths(of: item.stages)),
          maxPoints: item.maxPoints)
      })
  }
}
