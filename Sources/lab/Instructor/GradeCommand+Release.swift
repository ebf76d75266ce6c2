import Foundation
import Grader
import Grades
import Intake
import Platform
import Records
import Registrar
import Reports
import Runner

extension GradeCommand {
  /// Lets students see the failing runs of their own submissions once the week is over. What is handed in later is graded with
  /// other seeds.
  func releaseRuns(of suite: Suite) throws {
    guard FileManager.default.fileExists(atPath: gradebook) else {
      throw GradebookError.missing(file: gradebook)
    }
    let open = try OpenGradebook(Gradebook(file: gradebook))
    let grades = try open.grades(of: open.week(suite.week)).rows.map { ($0.student.id, $0.weeks[0]) }
    if early == nil { try requireEnd(of: suite.week, grades.map(\.1), open) }
    let scores = try open.gradebook.countingScores(week: suite.week)
    /// Those who wait for their runs, by the attempt that counts.
    var students: [String: [String]] = [:]
    for (student, grade) in grades {
      guard let result = grade.result, let digest = grade.submission?.digest,
        scores[digest]?.contains(where: FailingRuns.explain) == true,
        try open.gradebook.releasedRuns(of: result.identity) == nil
      else { continue }
      students[result.identity, default: []].append(student)
    }
    // First of all: whoever stops this halfway has shown nothing of seeds that are still in use.
    if try open.gradebook.isUsed(open.gradebook.seedKey(week: suite.week)) {
      _ = try open.gradebook.renewSeedKey(
        week: suite.week, reason: early ?? "\(suite.week) is over, and its failing runs are shown")
    }
    guard !students.isEmpty else {
      return Screen.say("There are no failing runs left to release in \(suite.week).")
    }
    try make(students, suite, open)
    Screen.say(
      "\nWrite the feedback pages with: lab gradebook --feedback FOLDER --week "
        + "\(suite.week)\(gradebookOption)")
    Screen.say("Later submissions will be graded with new seeds.")
  }

  private func requireEnd(of week: String, _ grades: [WeekGrade], _ open: OpenGradebook) throws {
    guard let last = grades.compactMap(\.lastMoment).max() else {
      throw UsageError(
        """
        \(week) has no due date, so lab cannot tell whether it has ended. Set one in \(SettingsFile.name), \
        or give a reason to release the runs now: --early "…"
        """)
    }
    guard last < Date() else {
      throw UsageError(
        """
        \(week) accepts submissions until \(TimeWords.text(last, in: open.settings.settings.timeZone)), \
        and failing runs reveal hidden scenarios. To release them now anyway, give a reason: --early "…"
        """)
    }
  }

  private func make(_ students: [String: [String]], _ suite: Suite, _ open: OpenGradebook) throws {
    let progress = ProgressLine()
    progress.begin("building the course's shared files (only once)")
    try GradingBench.shared(for: suite, isSandboxed: !unsandboxed).prepare()
    onInterrupt(progress, say: "interrupted; run the same command again to continue")
    let attempts = students.sorted { $0.value[0] < $1.value[0] }.map(\.key)
    // A submission that fails in everything takes less than an hour.
    let makers = ClassGrader(jobs: workers(for: attempts.count), patience: .seconds(10_800)) { attempt in
      ["release-one", attempt, "--gradebook", gradebook] + (unsandboxed ? ["--unsandboxed"] : [])
    }
    var ended = 0
    var troubles = 0
    progress.begin("rerunning the failed scenarios", total: attempts.count)
    try makers.run(attempts) { attempt, trouble in
      ended += 1
      if trouble != nil { troubles += 1 }
      let count = try open.gradebook.releasedRuns(of: attempt)?.count
      progress.erase()
      for student in students[attempt] ?? [] {
        let words = count.map { "\($0) failing \($0 == 1 ? "run" : "runs")" }
        let error = "\(Screen.paint("error in lab", .red)), \(trouble ?? "the runs were not generated")"
        Screen.say("\(Screen.pad(student, 16)) \(words ?? error)")
      }
      if ended < attempts.count { progress.begin("rerunning the failed scenarios", total: attempts.count) }
      progress.advance(to: ended)
    }
    progress.erase()
    guard troubles == 0 else {
      Screen.complain(
        "the failing runs of \(troubles.counted("submission")) could not be generated because of "
          + "errors in lab. Run the same command again to retry")
      throw ExitCodes.errorInLab
    }
  }
}
