import Distribution
import Exports
import Foundation
import Grader
import Intake
import Platform
import Records
import Registrar
import Reports
import Runner

extension GradeCommand {
  /// Grades the submissions with these digests, here or on the cluster, and prints each as it ends.
  func grade(_ digests: [String], _ intake: IntakeReport, _ terms: GradingTerms, _ open: OpenGradebook) throws
  {
    let progress = ProgressLine()
    defer { progress.erase() }
    let submissions = Dictionary(grouping: intake.received, by: \.digest)
    let rejudging = try open.gradebook.openRejudgings().first { $0.id == terms.rejudging }
    var troubles = 0
    func report(_ endings: [SlurmGrader.Ending]) throws {
      progress.erase()
      let rows = json ? [] : try open.grades(of: open.week(terms.suite.week), assuming: rejudging).rows
      let grades = Dictionary(rows.map { ($0.student.id, $0.weeks[0]) }) { $1 }
      for (digest, trouble) in endings {
        let attempt = try terms.result(at: digest, in: open.gradebook)
        if let results, trouble == nil, let identity = attempt?.identity {
          try open.gradebook.attemptFile(identity)?.write(into: URL(fileURLWithPath: results))
        }
        if trouble != nil { troubles += 1 }
        for student in json ? [] : submissions[digest]?.map(\.student) ?? [] {
          Screen.say(GradedLine(student, attempt, trouble, grade: grades[student]).text)
        }
      }
    }

    switch cluster.place {
    case .local: try gradeHere(digests, terms, progress, ended: report)
    case .slurm: try gradeOnSlurm(digests, terms, open, progress, ended: report)
    }
    guard troubles == 0 else {
      progress.erase()
      Screen.complain(
        "\(troubles.counted("submission")) could not be graded because of errors in lab. Run the "
          + "same command again to retry")
      throw ExitCodes.errorInLab
    }
  }

  func cancelJobs(of suite: Suite) throws {
    let count = try SlurmGrader.cancel(in: cluster.folder(week: suite.week, gradebook: gradebook))
    Screen.say(
      "\(count.counted("task")) cancelled. Results that have arrived are merged when you grade with --on slurm again."
    )
  }

  private func gradeHere(
    _ digests: [String], _ terms: GradingTerms, _ progress: ProgressLine,
    ended: ([SlurmGrader.Ending]) throws -> Void
  ) throws {
    progress.begin("building the course's shared files (only once)")
    try GradingBench.shared(for: terms.suite, isSandboxed: !unsandboxed).prepare()
    let patience = Duration.seconds(SubmissionGrader.Limits(seeds: terms.seeds).graderSeconds)
    let grader = ClassGrader(jobs: workers(for: digests.count), patience: patience) { digest in
      [
        "grade-one", digest, "--gradebook", gradebook, "--week", terms.suite.week, "--seeds",
        "\(terms.seeds)",
      ]
        + (terms.searchesAllSeeds ? ["--search"] : [])
        + (unsandboxed ? ["--unsandboxed"] : []) + (terms.rejudging.map { ["--rejudging", $0] } ?? [])
    }
    onInterrupt(progress, say: "interrupted; run the same command again to continue")
    var count = 0
    progress.begin("grading", total: digests.count)
    try grader.run(digests) { digest, trouble in
      count += 1
      try ended([(digest, trouble)])
      if count < digests.count { progress.begin("grading", total: digests.count) }
      progress.advance(to: count)
    }
  }

  private func gradeOnSlurm(
    _ digests: [String], _ terms: GradingTerms, _ open: OpenGradebook, _ progress: ProgressLine,
    ended: ([SlurmGrader.Ending]) throws -> Void
  ) throws {
    let week = terms.suite.week
    var grader = try SlurmGrader(
      in: cluster.folder(week: week, gradebook: gradebook), book: open.gradebook, terms: terms)
    let folder = cluster.shared.map { " --shared \($0.asShellWord)" } ?? gradebookOption
    onInterrupt(
      progress,
      say: "The jobs keep running. Run the same command to attach again, or end them: "
        + "lab grade --on slurm --cancel --week \(week)\(folder)")
    do {
      try grader.run(
        digests, privateScenarios: open.privateScenarios().text, options: cluster.options(jobs: jobs),
        progress: progress,
        install: Lab.installTree.write, ended: ended)
    } catch is SlurmGrader.Cancelled {
      progress.erase()
      Screen.note("the jobs were cancelled; run the same command again to continue")
      throw ExitCodes.resumable
    }
  }

  /// From now on, Ctrl-C ends `lab` with the exit code for work that can be resumed.
  func onInterrupt(_ progress: ProgressLine, say line: String) {
    Interrupt.catchAll(leavingWith: ExitCodes.resumable.rawValue)
    Interrupt.beforeEnding {
      progress.erase()
      Screen.note("\n" + line)
    }
  }
}
