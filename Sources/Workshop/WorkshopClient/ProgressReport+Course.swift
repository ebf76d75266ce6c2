import CourseFolder
import Curriculum
import Foundation
import Languages
import ProgressDatabase
import Runner
import StudentCommands
import WorkshopAPI

extension ProgressReport {
  /// More runs than anybody spends on one problem.
  private static let maxRuns: Int = 500

  /// Reads a course folder's progress. Projects are left out.
  package init(of course: Course, suites: [Suite], now: Date = Date()) throws {
    let store = try ProgressStore(file: course.database)
    let settings = (try? StudentSettings(in: course, suites: suites)) ?? StudentSettings(defaultsFor: suites)
    let agenda = try Agenda(settings, suites: suites, in: course, now: now)
    let runs = try store.runFailures(in: suites.map(\.week), limit: Self.maxRuns)
    let currentWeek = runs.first?.week ?? agenda.currentWeek
    let next = agenda.place(in: currentWeek)?.stage
    var problem = Problem(latestOf: runs)
    var failing = suites.flatMap(\.stages).first { $0.scenarios.contains { $0.id == problem?.scenario } }
    // A run of a whole week also reaches stages whose turn has not come.
    let isAhead = problem?.outcome == Outcome.notImplemented.rawValue && failing?.id != next?.id
    let isUndone = failing.flatMap(agenda.status)?.passesNow == true
    if isAhead || isUndone { (problem, failing) = (nil, nil) }

    self.init(stage: (failing ?? next)?.id)
    self.problem = problem
    let position = stage.flatMap(agenda.entry)?.position
    step = position?.number
    stepCount = position?.count
    doneStages = agenda.doneStages
    idleSeconds = runs.first.map { Int(now.timeIntervalSince1970) - $0.startedMilliseconds / 1_000 }
    programmingLanguage = course.latestProgrammingLanguage(among: suites)?.id
    if let week = suites.first(where: { $0.stages.contains { $0.id == stage } }), let stage {
      hints = try store.hintsShown(week: week.week, stage: stage)
      if let position { hints += try store.hintsShown(week: week.week, stage: position.hintKey) }
      programmingLanguage = course.programmingLanguage(of: week)?.id ?? programmingLanguage
    }
  }
}

extension ProgressReport.Problem {
  /// The problem of the latest run, and for how long it has lasted; nil if that run passed.
  ///
  /// - Parameter runs: The newest first.
  package init?(latestOf runs: [RunFailure]) {
    guard let latest = runs.first, let outcome = latest.outcome else { return nil }
    self.init(outcome: outcome, scenario: latest.scenario, requirement: latest.requirementID)
    var start = latest.startedMilliseconds
    for run in runs.dropFirst() {
      // Which scenario finds a broken requirement first depends on the seeds.
      let isSame =
        run.week == latest.week && run.outcome == outcome && run.requirementID == requirement
        && (requirement != nil || run.scenario == scenario)
      // A typo between two attempts does not make it a new problem.
      if !isSame, run.outcome == Outcome.didNotBuild.rawValue { continue }
      guard isSame else { break }
      let gap = (start - run.startedMilliseconds) / 1_000
      self.runs += 1
      if gap < ProgressReport.breakSeconds { seconds += max(0, gap) }
      start = run.startedMilliseconds
    }
  }
}
