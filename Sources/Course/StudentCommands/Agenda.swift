import CourseFolder
import Curriculum
import Foundation
import Localization
import ProgressDatabase
import Settings
import SharedRecords
import TestReports

/// Decides what a student works on next, from the course's assignments and the test results.
///
/// Without `course.yaml`, each week is followed on its own.
package struct Agenda {
  /// A stage to work on.
  package struct Entry {
    /// Its week, in the student's programming language if it is started.
    package let suite: Suite
    /// The stage.
    package let stage: Stage
    /// Whether the course treats it as a bonus.
    package let isBonus: Bool
    /// Whether its week is started.
    package let isStarted: Bool
    /// Nil unless the student is following its steps.
    package fileprivate(set) var position: StepPosition?
    /// Whether earlier code has passed it.
    var hasEverPassed: Bool = false

    /// Whether `lab next` leads through it.
    package var hasSteps: Bool { (try? Handout(suite, .english).steps(stage).isEmpty) == false }

    /// The line that names the stage and its first commands.
    package var invitation: Text {
      let (id, title) = (stage.id, stage.title)
      if let position { return "Next: \(id) \(title), \(position.text). Type: lab next \(id)" }
      if hasEverPassed { return "Next: \(id) \(title), which passed on earlier code. Type: lab next \(id)" }
      let next: Text = isBonus ? "Next: \(id) \(title), a bonus." : "Next: \(id) \(title)."
      if isStarted, hasSteps { return next + " For its first step, type: lab next \(id)" }
      return isStarted
        ? next + " Read it with: lab read \(id)   Test it with: lab test \(id)"
        : next + " Start its topic with: lab start \(suite.week)   Read it with: lab read \(id)"
    }
  }

  private let settings: StudentSettings
  let suites: [Suite]
  private let course: Course
  private let now: Date
  /// The started weeks.
  let weeks: [StatusReport.Week]
  private let weekOfLatestRun: String?
  /// The scenario that failed first in the latest run with a failure.
  private let latestFailure: String?
  private let positions: [StepPosition]
  /// Where the student has worked, the latest first.
  private let places: [Place]

  /// Reads the student's results in those of the `suites` that are started.
  package init(_ settings: StudentSettings, suites: [Suite], in course: Course, now: Date = Date()) throws {
    (self.settings, self.suites, self.course, self.now) = (settings, suites, course, now)
    let started = course.started(among: suites)
    let store = try ProgressStore(file: course.database)
    latestFailure = try store.latestFailure()?.scenario
    positions = try store.stepPositions()
    places = try store.places().filter { place in started.contains { $0.week == place.week } }
    let report = try StatusReport(
      store, suites: started, present: { ResultKey(presentOf: $0, in: course) }, worth: settings.worth,
      provided: started.flatMap(course.providedStages)
    )
    (weeks, weekOfLatestRun) = (report.weeks, report.recent.first?.week)
  }

  /// Whether the course has settings, which then decide the order.
  package var followsSettings: Bool { settings.exists }

  /// Whether the settings name work that this `lab` does not have.
  package var lacksWork: Bool { !settings.settings.skippedNames.isEmpty }

  /// The same agenda with the results that were recorded since.
  package func updated() throws -> Agenda { try Agenda(settings, suites: suites, in: course) }

  /// The next stage for a student who is in a week; nil if nothing is left.
  package func next(from week: String?) -> Entry? { entries(from: week).first }

  /// The next stage of one week; nil if nothing is left there.
  package func next(in week: String) -> Entry? { entries(from: week).first { $0.suite.week == week } }

  /// The unfinished stage of a week that the student last worked on, or else whose steps they were following.
  package func inProgress(in week: String?) -> Entry? {
    (places.compactMap(\.stage) + positions.map(\.stage)).lazy.compactMap(entry).first {
      $0.suite.week == week && isOpen($0.stage)
    }
  }

  /// The stage that a student in a week continues with; nil if nothing is left.
  package func place(in week: String?) -> Entry? { inProgress(in: week) ?? next(from: week) }

  /// A stage of a started week, by its id.
  package func entry(for id: String) -> Entry? {
    weeks.lazy.compactMap { week in
      week.stages.first { $0.stage.id == id }.map {
        Entry(
          suite: week.suite, stage: $0.stage, isBonus: $0.worth.isBonus, isStarted: true,
          position: position(in: $0.stage), hasEverPassed: $0.hasEverPassed)
      }
    }.first
  }

  /// The stage that a student in a week wants a hint on: the one in progress, or the one that failed last if it
  /// still fails, or else the next.
  package func nextForHint(from week: String) -> Entry? {
    if let entry = inProgress(in: week) { return entry }
    let stages = weeks.first { $0.suite.week == week }?.suite.stages ?? []
    let failed = stages.first { $0.scenarios.contains { $0.id == latestFailure } }.flatMap {
      entry(for: $0.id)
    }
    return [failed, next(in: week)].compactMap(\.self).first { entry in
      status(of: entry.stage)?.latest.map { ![.passed, .notImplemented].contains($0) } == true
    } ?? next(from: week)
  }

  /// The started week that a command means outside the weeks' folders.
  package var currentWeek: String? {
    let started = weeks.map(\.suite.week)
    let latest = places.first?.week
    if let latest, inProgress(in: latest) != nil { return latest }
    guard followsSettings else { return latest ?? started.last }
    return entries(from: latest ?? weekOfLatestRun).first(where: \.isStarted)?.suite.week
      ?? (places.map(\.week) + started.reversed()).first { !isLeftOut($0) && !settings.isPractice($0) }
      ?? started.last
  }

  /// The ids of the stages in which no work is left.
  package var doneStages: [String] { weeks.flatMap(\.stages).filter(\.isDone).map(\.stage.id) }

  /// Whether the course has dropped every stage of a week.
  package func isLeftOut(_ week: String) -> Bool {
    weeks.first { $0.suite.week == week }?.stages.allSatisfy { $0.worth.points == 0 } ?? false
  }

  /// Says that a week is left out, and what is next instead.
  package func advice(onLeftOut week: String) -> Text {
    let first: Text = "Your course assigns no stage of \(week). To test it anyway, type: lab test \(week)"
    return first + "\n" + (next(from: week)?.invitation ?? conclusion(in: week))
  }

  /// The ids of the stages that `lab test` runs only if they are named.
  ///
  /// These are not assigned, or are a bonus only in this course and were never run, and no other stage needs them.
  /// They are never all of a week's stages.
  package func unassignedStages(of suite: Suite) -> [String] {
    let assigned = weeks.first { $0.suite.week == suite.week }?.stages.filter { $0.worth.points > 0 } ?? []
    let wanted = assigned.filter { !$0.worth.isBonus || $0.stage.isBonus || $0.attempts > 0 }
    let kept = (wanted.isEmpty ? assigned : wanted).flatMap { suite.withPrerequisites($0.stage) }.map(\.id)
    return kept.isEmpty ? [] : suite.stages.map(\.id).filter { !kept.contains($0) }
  }

  /// A stage's results; nil unless its week is started.
  package func status(of stage: Stage) -> StatusReport.StageStatus? {
    weeks.lazy.flatMap(\.stages).first { $0.stage.id == stage.id }
  }

  private func position(in stage: Stage) -> StepPosition? {
    // A failure in a stage that has passed does not send the student back to its steps.
    guard isOpen(stage), status(of: stage)?.hasEverPassed != true else { return nil }
    return positions.first { $0.stage == stage.id }
  }

  private func isOpen(_ stage: Stage) -> Bool { status(of: stage)?.isDone != true }

  /// The unfinished stages in order. An optional week that the student is in, such as the introduction, comes first.
  private func entries(from current: String?) -> [Entry] {
    let isAssigned = followsSettings && settings.schedule.course.contains { $0.week == current }
    let own = weeks.first { $0.suite.week == current && !isAssigned }.flatMap { week in
      week.next.map {
        Entry(
          suite: week.suite, stage: $0, isBonus: $0.isBonus, isStarted: true, position: position(in: $0),
          hasEverPassed: status(of: $0)?.hasEverPassed == true)
      }
    }
    return [own].compactMap(\.self) + (followsSettings ? assignedEntries(from: current) : [])
  }

  /// Work that still counts comes before work that is past its hard stop, and required work before a bonus.
  /// Then the due dates decide, then the order of the named assignments and of the topics, and then which week is nearest at hand.
  private func assignedEntries(from current: String?) -> [Entry] {
    let worth = settings.worth
    var ranked: [(rank: (Int, Date, Int, Int, Int), entries: [Entry])] = []
    for item in settings.schedule.assignmentsWithPoints {
      let due = item.rules.due ?? .distantFuture
      let isClosed = item.rules.hardStopSeconds.map { due + TimeInterval($0) < now } ?? false
      let position = settings.settings.assignments.firstIndex { $0.name == item.name } ?? .max
      for suite in suites {
        let started = weeks.first { $0.suite.week == suite.week }?.suite
        let distance = suite.week == current ? 0 : started == nil ? 2 : 1
        for stage in suite.stages where item.stages.contains(stage.id) && isOpen(stage) {
          let isBonus = worth[stage.id]?.isBonus ?? stage.isBonus
          if isBonus, !settings.settings.rules(of: suite.week).addsBonus { continue }
          let entries = suite.withPrerequisites(stage).filter(isOpen).map {
            Entry(
              suite: started ?? suite, stage: $0, isBonus: isBonus, isStarted: started != nil,
              position: self.position(in: $0), hasEverPassed: status(of: $0)?.hasEverPassed == true)
          }
          let topic = settings.settings.topics?.rank(of: stage.id, preferring: current) ?? 0
          ranked.append((((isClosed ? 2 : 0) + (isBonus ? 1 : 0), due, position, topic, distance), entries))
        }
      }
    }
    return ranked.sorted { $0.rank < $1.rank }.flatMap(\.entries)
  }
}
