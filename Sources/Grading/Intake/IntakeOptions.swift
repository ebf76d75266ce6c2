import Curriculum
import Foundation
import GradebookDatabase
import Rosters
import Settings
import SharedRecords

/// What the instructor says about the files of one `lab grade`.
public struct IntakeOptions: Sendable {
  /// The course's settings.
  public var settings: CourseSettings
  /// The course's weeks, to recognize a submission for the wrong one.
  public var course: [Suite]
  /// When the files were handed in, where nothing more exact is known.
  public var received: Date?
  /// Whether that time named its own zone.
  public var receivedNamesZone: Bool = false
  /// When each student handed in.
  public var times: SubmissionTimes?
  /// Whether modification times are submission times, even if they look like those of a download.
  public var trustsFileTimes = false
  /// The assignment that the files were submitted for; nil if they are for the whole week.
  public var assignment: GradeItem?
  /// Whether files that were taken in before go to today's teams.
  public var updatesTeams: Bool = false
  /// Whether the command's times replace earlier ones of the same code, even if they are later.
  public var correctsTimes: Bool = false
  /// The absolute paths of the files that `UploadIntake` takes, and that are left out of a folder.
  package var uploadPaths: Set<String> = []
  /// Whether the files were sent for the whole week, so that its rules for several deadlines apply in `assignment`.
  var isPartOfWeek: Bool = false

  var schedule: Schedule { Schedule(settings, weeks: course.map(CourseWeek.init)) }

  /// The assignments that the files of a week count for.
  func assignments(in suite: Suite) -> [GradeItem] {
    if let assignment { return [assignment] }
    let listed = schedule.assignments.filter { $0.weeks.contains(suite.week) }
    return listed.isEmpty
      ? Schedule(settings, unlisted: suite.week, among: [CourseWeek(suite)]).assignments : listed
  }

  /// The names that a file for a week may have at its end.
  func labels(for week: String) -> [String] {
    let assignments = schedule.assignments
    return Set(
      [week] + (assignment?.weeks ?? []) + assignments.filter { $0.weeks.contains(week) }.map(\.name)
    ).sorted()
  }

  /// What a file is recorded for in a week.
  func scope(in week: String) -> Scope {
    let scope = assignment?.parts.first { $0.week == week }?.scope ?? Scope(week: week)
    return isPartOfWeek ? Scope(week: week, stages: scope.stages) : scope
  }

  /// The course's zone, if times from a source are read in it.
  func assumedZone(of source: TimeSource) -> TimeZone? {
    let isAssumed =
      switch source {
      case .received: !receivedNamesZone
      case .table, .moodle: times?.namesZones == false
      case .blackboard, .brightspace, .instructor: true
      case .unrecorded, .download, .file, .canvasLate, .canvasOnTime, .gradescope, .server: false
      }
    return isAssumed ? settings.timeZone : nil
  }

  func rules(of week: String) -> WeekRules { assignment?.rules ?? settings.rules(of: week) }

  /// Creates options that say nothing about times.
  public init(settings: CourseSettings = CourseSettings(), course: [Suite] = []) {
    self.settings = settings
    self.course = course
  }
}
