import Curriculum
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Settings
import SharedRecords
import TerminalOutput

/// A gradebook with the settings that lie beside it.
package struct OpenGradebook: Sendable {
  package static let usualFile = "gradebook.sqlite"

  package let gradebook: Gradebook
  package let suites: [Suite]
  package let settings: SettingsFile
  package let schedule: Schedule
  /// Decides which results are outdated.
  package let checks: CurrentChecks
  /// The path of the `lab` that grades.
  package let program: String
  /// The exercises, stages and scenarios that were renamed or removed.
  package let renamings: [Renaming]

  /// Reads the settings. If `warns` is set, prints the warnings about them, and the grades that changed since the last command.
  ///
  /// - Parameters:
  ///   - brokenExercises: The names of those that cannot be loaded. The settings may name stages of them that are not known.
  ///   - allowsMissingNames: Whether it opens although records belong to an exercise or a stage that the course lacks.
  package init(
    _ gradebook: Gradebook, suites: [Suite], warns: Bool, brokenExercises: Set<String> = [],
    allowsMissingNames: Bool = false, program: String = CurrentProcess.programPath
  ) throws {
    let renamings = try gradebook.renamings()
    self.gradebook = gradebook
    self.renamings = renamings
    self.program = program
    self.suites = suites.map { $0.withFormerNames(in: renamings) }
    if !allowsMissingNames {
      try MissingNames(in: gradebook, suites: suites).requireNone(except: brokenExercises)
    }
    settings = try SettingsFile(
      beside: gradebook, weeks: suites.map(CourseWeek.init), skipsUnknownWork: !brokenExercises.isEmpty)
    schedule = Schedule(settings.settings, weeks: suites.map(CourseWeek.init))
    checks = try CurrentChecks(
      of: suites, adding: try? PrivateScenarios(beside: gradebook, course: suites), program: program)
    // Without all of the course's units, the bases would lack stages.
    if brokenExercises.isEmpty, !allowsMissingNames { try completeOlderDecisions(in: gradebook) }
    guard warns else { return }
    for warning in try settings.settings.warnings + warningsAboutRecords() {
      Screen.warn(Text(verbatim: warning))
    }
    try reportChanges(on: .error)
  }

  /// The private scenarios beside the gradebook; none if there is no such file.
  package func privateScenarios() throws -> PrivateScenarios {
    try PrivateScenarios(beside: gradebook, course: suites)
  }

  /// What another command needs to find the same gradebook.
  package var option: String { Self.words(for: gradebook.file) }

  /// What another command needs to find the same gradebook, after a space; nothing where the file has its usual name.
  package static func words(for file: String) -> String {
    file == usualFile ? "" : " --gradebook \(file.asShellWord)"
  }

  /// The suites of an item's weeks. Throws for work that a person marks.
  package func suites(of item: GradeItem) throws -> [Suite] {
    guard item.kind != .marked else {
      throw UsageError(
        "\(item.name) has no stages. Import its marks with: lab gradebook import FILE --assignment \(item.name)\(option)"
      )
    }
    return suites.filter { item.weeks.contains($0.week) }
  }

  /// The options for taking in the files of a week or an assignment.
  package func intakeOptions(for item: GradeItem) -> IntakeOptions {
    var options = IntakeOptions(settings: settings.settings, course: suites)
    options.assignment = item.kind == .week ? nil : item
    return options
  }

  /// The week or assignment that the commands in messages name as an example.
  package var example: Scope {
    let assignment = schedule.assignmentsWithPoints.first { schedule.isByAssignment && $0.kind != .marked }
    let week =
      schedule.course.first { !$0.isOptional && !$0.isMarked } ?? schedule.course.first { !$0.isMarked }
    return assignment?.scope ?? Scope(week: week?.week ?? "WEEK")
  }

  /// The class's records, with the outdated results marked.
  package func records(assuming rejudgings: [Rejudging] = []) throws -> ClassRecords {
    var records = try gradebook.classRecords(assuming: rejudgings)
    checks.mark(Array(records.results.keys), in: &records)
    return records
  }

  package func grades(assuming rejudgings: [Rejudging] = []) throws -> ClassGrades {
    ClassGrades(
      try records(assuming: rejudgings), settings: settings.settings, weeks: schedule.course)
  }

  /// The grades of one week or assignment alone, even if it is not part of the course.
  package func grades(of item: GradeItem, assuming rejudgings: [Rejudging] = []) throws -> ClassGrades {
    let schedule = schedule(with: item.scope.week)
    return ClassGrades(
      try records(assuming: rejudgings), settings: schedule.settings, weeks: schedule.course
    )
    .only(item)
  }

  /// Records overrides with what they are about, all or none.
  func record(_ overrides: [Override]) throws {
    let now = Date()
    let scopes = Set(overrides.map(\.scope))
    let bases = Dictionary(
      uniqueKeysWithValues: scopes.map { ($0, schedule(with: $0.week).basis(of: $0, at: now)) })
    try gradebook.record(
      overrides.map { override in
        var described = override
        described.basis = bases[override.scope]
        return described
      })
  }

  /// How the scenarios of an item's weeks ended, by the digest of the submission.
  package func scores(of item: GradeItem) throws -> [String: [ScenarioRecord]] {
    try item.weeks.reduce(into: [:]) { $0.merge(try gradebook.countingScores(week: $1), uniquingKeysWith: +) }
  }

  /// A student's submissions for an item, in the order in which they were received.
  package func submissions(of student: Student, for item: GradeItem) throws -> [Submission] {
    try item.weeks.flatMap { try gradebook.submissions(week: $0, student: student.id) }
      .filter { item.overlaps($0.scope) }.sorted {
        ($0.receivedMilliseconds, $0.id) < ($1.receivedMilliseconds, $1.id)
      }.inOrderOfArrival
  }

  /// The course's schedule; for a week that is not part of the course, one with that week alone.
  package func schedule(with week: String) -> Schedule {
    guard !schedule.course.contains(where: { $0.week == week }) else { return schedule }
    return Schedule(settings.settings, unlisted: week, among: suites.map(CourseWeek.init))
  }
}
