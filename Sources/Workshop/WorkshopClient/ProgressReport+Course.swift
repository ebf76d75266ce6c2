import CourseFolder
import Curriculum
import Foundation
import Languages
import ProgressDatabase
import Runner
import StudentCommands
import TestReports
import WorkshopAPI

extension ProgressReport {
  /// More runs than anybody spends on one problem.
  private static let maxRuns: Int = 500

  /// Reads a course folder's progress. Projects are left out.
  package init(of course: Course, suites: [Suite], now: Date = Date()) throws {
    let store = try ProgressStore(file: course.database)
    let started = suites.filter { course.programmingLanguage(of: $0) != nil }.map(course.asStarted)
    let settings = (try? StudentSettings(in: course, suites: suites)) ?? StudentSettings(defaultsFor: suites)
    let status = try StatusReport(
      store, suites: started, worth: settings.worth, provided: started.flatMap(course.providedStages))
    let runs = try store.runFailures(in: suites.map(\.week), limit: Self.maxRuns)
    let week = status.weeks.first { $0.suite.week == runs.first?.week } ?? status.weeks.first
    let problem = Problem(latestOf: runs)
    let failing = suites.flatMap(\.stages).first { $0.scenarios.contains { $0.id == problem?.scenario } }

    self.init(stage: (failing ?? week?.next)?.id)
    self.problem = problem
    doneStages = status.weeks.flatMap(\.stages).filter { $0.points == $0.stage.maxPoints || $0.isProvided }
      .map(\.stage.id)
    idleSeconds = runs.first.map { Int(now.timeIntervalSince1970) - $0.startedMilliseconds / 1_000 }
    programmingLanguage = week?.suite.language.id
    if let stage, let week { hints = try store.hintsShown(week: week.suite.week, stage: stage) }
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
