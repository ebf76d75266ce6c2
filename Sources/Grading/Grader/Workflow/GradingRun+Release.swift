import Curriculum
import Decisions
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Runner
import Settings
import SharedRecords
import TerminalOutput

extension GradingRun {
  /// What is to be released of one attempt.
  private struct Waiting {
    let digest: String
    var students: Set<String> = []
    var stages: Set<String> = []
    var hasFailures: Bool = false
  }

  /// Lets students see the failing runs of their own submissions, for the assignments that are over. What is handed in later is
  /// graded with other seeds.
  ///
  /// - Parameter early: The reason for releasing all assignments now.
  package func release(early: String?) throws {
    let grades = try open.grades(of: item)
    let all = grades.schedule.assignments(in: item)
    let ended = early == nil ? try endedAssignments(among: all, grades) : all
    let scenarios = try open.privateScenarios()
    for suite in suites.map(scenarios.added) {
      try open.requireUsedScenarios(
        in: suite.stages.filter { ended.flatMap(\.stages).contains($0.id) }, of: suite)
    }
    try requireCurrentResults(in: ended, grades)
    open.gradebook.finishWritesOnInterrupt()
    var count = 0
    for suite in suites.map(scenarios.added) {
      let stages = suite.stages.filter { stage in ended.contains { $0.stages.contains(stage.id) } }
      let waiting = try waiting(for: stages.map(\.id), of: suite.week, grades)
      // First of all: an interrupted release must not have shown anything of seeds that are still in use.
      if try open.gradebook.isUsed(open.gradebook.seedKey(week: suite.week)) {
        let names = ended.map(\.name).joined(separator: ", ")
        _ = try open.gradebook.renewSeedKey(
          week: suite.week, reason: early ?? "\(names) is over, and its failing runs are shown")
      }
      for (attempt, own) in waiting where !own.hasFailures {
        try open.gradebook.release([], of: attempt, stages: own.stages.sorted())
      }
      let failing = waiting.filter(\.value.hasFailures)
      if !failing.isEmpty { try make(failing, suite) }
      count += failing.count
    }
    let ungraded = grades.rows.filter { row in ended.contains { row.grade(in: $0).isPending } }.map(
      \.student.id)
    if !ungraded.isEmpty {
      Screen.warn(
        "These students have no grade yet, so repeat this command when they do: \(ungraded.abbreviated(to: 20))"
      )
    }
    let later = all.filter { !ended.contains($0) }.map(\.name)
    if !later.isEmpty { Screen.note("Not over yet, and not released: \(later.joined(separator: ", "))") }
    guard count > 0 else {
      return Screen.say(
        "There are no failing runs left to release in \(ended.map(\.name).joined(separator: ", ")).")
    }
    Screen.say(
      "\nWrite the feedback pages with: lab gradebook --feedback FOLDER \(item.scope.option)\(open.option)")
    Screen.say("Later submissions will be graded with new seeds.")
  }

  /// Students must not be shown a result that today's checks might not give.
  private func requireCurrentResults(in assignments: [GradeItem], _ grades: ClassGrades) throws {
    let released = try open.gradebook.releasedStages()
    let warnings = assignments.compactMap { item -> String? in
      let rows = grades.rows.map { row in
        (
          id: row.student.id,
          results: row.pieces(of: item).filter { !$0.isReleased(released) }.flatMap(\.outdated)
        )
      }.filter { !$0.results.isEmpty }
      return rows.isEmpty
        ? nil : open.warning(about: Set(rows.flatMap(\.results)), of: rows.map(\.id), in: item)
    }
    guard warnings.isEmpty else {
      throw UsageError("nothing was released.\n\(warnings.joined(separator: "\n"))")
    }
  }

  /// By the identity of the attempt that counts.
  private func waiting(for stages: [String], of week: String, _ grades: ClassGrades) throws -> [String:
    Waiting]
  {
    let (scores, released) = (
      try open.gradebook.countingScores(week: week), try open.gradebook.releasedStages()
    )
    var waiting: [String: Waiting] = [:]
    for row in grades.rows {
      for stage in row.cells[0].stages where stages.contains(stage.id) {
        guard let attempt = stage.attempt, let digest = stage.digest,
          released[attempt]?.contains(stage.id) != true
        else { continue }
        var own = waiting[attempt, default: Waiting(digest: digest)]
        own.students.insert(row.student.id)
        own.stages.insert(stage.id)
        if scores[digest]?.contains(where: { $0.stage == stage.id && FailingRuns.explain($0) }) == true {
          own.hasFailures = true
        }
        waiting[attempt] = own
      }
    }
    return waiting
  }

  /// The assignments that are over for every student. Throws if there is none.
  private func endedAssignments(among all: [GradeItem], _ grades: ClassGrades) throws -> [GradeItem] {
    let ends = all.compactMap { assignment in
      grades.rows.flatMap { $0.pieces(of: assignment) }.compactMap(\.grade.lastMoment).max().map {
        (assignment: assignment, date: $0)
      }
    }
    guard let first = ends.min(by: { $0.date < $1.date }) else {
      throw UsageError(
        """
        \(item.name) has no due date, so lab cannot tell whether it has ended. Set one in \(SettingsFile.name), \
        or give a reason to release the runs now: --early "…"
        """)
    }
    guard first.date < grades.now else {
      throw UsageError(
        """
        \(first.assignment.name) accepts submissions until \(TimeWords.text(first.date, in: grades.settings.timeZone)), \
        and failing runs reveal hidden scenarios. To release them now anyway, give a reason: --early "…"
        """)
    }
    return ends.filter { $0.date < grades.now }.map(\.assignment)
  }

  private func make(_ waiting: [String: Waiting], _ suite: Suite) throws {
    let progress = ProgressLine()
    let attempts = waiting.sorted { $0.value.students.min() ?? "" < $1.value.students.min() ?? "" }
    var troubles = 0
    try runWorkers(
      attempts.map { ($0.key, $0.value.digest) }, of: suite, title: "rerunning the failed scenarios", progress
    ) { language in
      // In Swift, a submission that fails in everything takes less than an hour.
      .seconds(10_800 * language.processorTimeFactor)
    } arguments: { attempt in
      let stages = waiting[attempt]?.stages.sorted() ?? []
      return ["release-one", attempt, "--gradebook", open.gradebook.file]
        + (options.isSandboxed ? [] : ["--unsandboxed"]) + stages.flatMap { ["--stage", $0] }
    } ended: { attempt, trouble in
      if trouble != nil { troubles += 1 }
      let count = try trouble == nil ? open.gradebook.releasedRuns(of: attempt)?.count : nil
      progress.erase()
      for student in waiting[attempt]?.students.sorted() ?? [] {
        let words: Text? = count.map { "\($0) failing \($0 == 1 ? "run" : "runs")" }
        let error: Text = "\(Screen.paint("error", .red)), \(trouble ?? "the runs were not generated")"
        Screen.say("\(Screen.pad(verbatim: student, 16)) \(words ?? error)")
      }
    }
    progress.erase()
    guard troubles == 0 else {
      Screen.complain(
        "the failing runs of \(troubles.counted("submission")) could not be generated because of "
          + "errors in lab. Run the same command again to retry")
      throw Failure.errorsInLab
    }
  }
}
