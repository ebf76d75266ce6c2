import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Languages
import Platform
import Runner
import Settings
import SharedRecords
import TerminalOutput

extension GradingRun {
  /// Grades the submissions with these digests, here or on the cluster, and prints each as it ends.
  func grade(_ digests: [String], _ intake: IntakeReport, _ terms: GradingTerms) throws {
    let progress = ProgressLine()
    defer { progress.erase() }
    let submissions = Dictionary(grouping: intake.received, by: \.digest)
    var running = options.printsJSON ? nil : try RunningGrades(of: item, under: terms, in: open)
    var troubles = 0
    let isExercise = terms.suite.exercise != nil
    func report(_ endings: [SlurmGrader.Ending]) throws {
      progress.erase()
      for (digest, trouble) in endings {
        let attempt = try terms.result(at: digest, in: open.gradebook)
        if let results = options.results, trouble == nil, let identity = attempt?.identity {
          try open.gradebook.attemptFile(identity)?.write(into: URL(fileURLWithPath: results))
        }
        if trouble != nil { troubles += 1 }
        let students = submissions[digest]?.map(\.student) ?? []
        guard let grades = try running?.grades(of: students) else { continue }
        for student in students {
          let line = GradedLine(student, attempt, trouble, grade: grades[student], isExercise: isExercise)
          Screen.say(verbatim: line.text)
        }
      }
    }

    if options.recordsPartialResults {
      for digest in digests { try PartialResult.record(at: digest, terms: terms, in: open.gradebook) }
      try report(digests.map { ($0, nil) })
    } else if let slurm = options.slurm {
      try gradeOnSlurm(digests, terms, slurm, progress, ended: report)
    } else {
      try gradeHere(digests, terms, progress, ended: report)
    }
    guard troubles == 0 else {
      progress.erase()
      let cause = isExercise ? "the errors above" : "errors in lab"
      Screen.complain(
        "\(troubles.counted("submission")) could not be graded because of \(cause). Run the "
          + "same command again to retry")
      throw Failure.errorsInLab
    }
  }

  /// Ends the Slurm jobs of the item's weeks.
  package func cancelJobs() throws {
    let count = try suites.reduce(0) { $0 + (try SlurmGrader.cancel(in: sharedFolder(of: $1.week))) }
    Screen.say(
      "\(count.counted("task")) cancelled. Results that have arrived are merged when you grade with --on slurm again."
    )
  }

  private func gradeHere(
    _ digests: [String], _ terms: GradingTerms, _ progress: ProgressLine,
    ended: ([SlurmGrader.Ending]) throws -> Void
  ) throws {
    let arguments = try workerOptions(for: terms)
    try runWorkers(
      digests.map { ($0, $0) }, of: terms.suite, title: "grading", progress,
      timeout: { GradingLimits(seeds: terms.seeds, language: $0).submissionWallTime },
      arguments: { ["grade-one", $0] + arguments }, ended: { try ended([($0, $1)]) })
  }

  /// What follows `grade-one DIGEST`.
  func workerOptions(for terms: GradingTerms) throws -> [String] {
    [
      "--gradebook", open.gradebook.file, "--terms", try terms.parameters.json(), "--checks",
      try terms.checksVersion().classPart,
    ]
  }

  private func gradeOnSlurm(
    _ digests: [String], _ terms: GradingTerms, _ slurm: SlurmOptions, _ progress: ProgressLine,
    ended: ([SlurmGrader.Ending]) throws -> Void
  ) throws {
    var grader = try SlurmGrader(
      in: sharedFolder(of: terms.suite.week), book: open.gradebook, terms: terms)
    let folder = (options.sharedFolder.map { " --shared \($0.asShellWord)" } ?? "") + open.option
    onInterrupt(
      progress,
      say: "The jobs keep running. Run the same command to attach again, or end them: "
        + "lab grade --on slurm --cancel \(item.scope.option)\(folder)")
    do {
      try grader.run(
        digests, privateScenarios: open.privateScenarios().text, options: slurm,
        progress: progress,
        install: host.install, ended: ended)
    } catch is SlurmGrader.Cancelled {
      progress.erase()
      Screen.note("the jobs were cancelled; run the same command again to continue")
      throw Failure.cancelled
    }
  }

  private func sharedFolder(of week: String) throws -> SharedFolder {
    let parent =
      options.sharedFolder.map { URL(fileURLWithPath: $0) }
      ?? URL(fileURLWithPath: open.gradebook.file).deletingLastPathComponent()
    let url = parent.standardizedFileURL.appendingPathComponent("slurm-\(week)")
    guard !url.path.contains(where: { "\"\\%".contains($0) || $0.isNewline }) else {
      throw UsageError(
        "Slurm cannot use a path with a quote, a backslash, % or a line break. Name another folder with --shared"
      )
    }
    return SharedFolder(url, week: week)
  }

  /// From now on, Ctrl-C ends `lab` with the exit code for work that can be resumed.
  func onInterrupt(_ progress: ProgressLine, say line: String) {
    Interrupt.catchAll(leavingWith: host.resumableExitCode)
    Interrupt.beforeEnding {
      progress.erase()
      Screen.note(Text(verbatim: "\n" + line))
    }
  }
}
