import ArgumentParser
import Exports
import Foundation
import Intake
import Platform
import Records
import Registrar
import Reports
import Runner
import Verification

struct GradeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grade",
    abstract: "Grade submissions: one folder, archive or git bundle per student.",
    discussion: """
      lab grade submissions/ --week week1 --roster class.csv --dry-run
      lab grade submissions/ --week week1 --roster class.csv
      lab grade submissions/ --week week1 --rejudge "1C.votes was too strict"
      lab grade submissions/ --week week1 --shard 3/16 --results results/
      lab grade submissions/ --week week1 --on slurm --partition short
      lab grade --merge results/ --week week1
      lab grade --release --week week1

      Each submission is built and run in a sandbox, with secret seeds. Points are recorded in the \
      gradebook, and `lab gradebook` shows them. If grading is interrupted, run the same command again to \
      continue.

      A file whose owner, time or content is uncertain is held: it is listed with the command that \
      resolves it, and its student's grade stays empty. The exit code is 4 if there is nothing to grade.
      """)

  @Argument(help: "Submissions, or folders that contain them.") var paths: [String] = []
  @Option(help: "The week to grade.") var week: String
  @Option(
    help: ArgumentHelp(
      "Students to add to the class: a CSV or xlsx table with ids and names. May be repeated.",
      valueName: "table"))
  var roster: [String] = []
  @Option(help: ArgumentHelp("The gradebook file. It is created if it does not exist.", valueName: "file"))
  var gradebook = OpenGradebook.usualFile
  @Option(
    help: ArgumentHelp(
      "The submission time to use if the platform gives none, such as 2026-10-05 23:00.", valueName: "time"))
  var received: String?
  @Option(
    help: ArgumentHelp(
      "Each student's submission time: Moodle's grading worksheet, or a table with ids and times.",
      valueName: "table"))
  var times: String?
  @Flag(help: "Use file modification times as submission times, even if they look like download times.")
  var fileTimes = false
  @Flag(help: "Show each file's student and time. Nothing is built or recorded.") var dryRun = false
  @Option(help: "The number of submissions to grade in parallel. By default, one per core.") var jobs: Int?
  @Option(help: "Run only this many seeds per scenario. By default, as many as lab test runs.")
  var seeds: Int?
  @Option(
    help: ArgumentHelp(
      "Regrade all submissions and log this reason. Points change only after `lab gradebook rejudging "
        + "--apply`.",
      valueName: "reason"))
  var rejudge: String?
  @Option(
    help: ArgumentHelp("Grade one shard of the submissions: 3/16 is the third of sixteen.", valueName: "part")
  )
  var shard: Shard?
  @Option(help: ArgumentHelp("Also write each result into this folder, for --merge.", valueName: "folder"))
  var results: String?
  @Option(
    help: ArgumentHelp(
      "Import a folder from --results, or another copy of the gradebook with its adjustments and extensions.",
      valueName: "path"))
  var merge: String?
  @Flag(
    help: ArgumentHelp(
      "After the week ends, let students see their own failing runs. Later submissions are graded "
        + "with new seeds."))
  var release = false
  @Option(
    help: ArgumentHelp(
      "With --release: release the runs before the week ends and log this reason.", valueName: "reason")
  )
  var early: String?
  @Flag(help: "Print all results as one JSON document.") var json = false
  @Flag(
    help: ArgumentHelp(
      "Run without a sandbox, and mark every result as unsandboxed. Use this only for code that "
        + "you trust."))
  var unsandboxed = false
  @OptionGroup(title: "Grading on a cluster") var cluster: ClusterGradingOptions

  static let ordinarySeeds = 20

  func validate() throws {
    if let jobs, jobs < 1 { throw ValidationError("--jobs must be at least 1, not \(jobs)") }
    if let seeds, seeds < 1 { throw ValidationError("--seeds must be at least 1, not \(seeds)") }
    if dryRun && (release || json || merge != nil || paths.isEmpty) {
      throw ValidationError(
        "--dry-run needs submissions, and cannot be combined with --release, --merge or --json")
    }
    if early != nil && !release { throw ValidationError("--early needs --release") }
    if release && !(paths.isEmpty && merge == nil && rejudge == nil) {
      throw ValidationError(
        "--release uses the results in the gradebook, so it takes no submissions, --merge or "
          + "--rejudge. Run: lab grade --release --week \(week)\(gradebookOption)")
    }
    if cluster.place == .slurm && release {
      throw ValidationError("--release runs on this machine only: leave out --on")
    }
    if paths.isEmpty && merge == nil && !release && !cluster.cancel {
      throw ValidationError("Name the submissions: lab grade submissions/ --week \(week)\(gradebookOption)")
    }
  }

  func run() throws {
    let suite = try Lab.suite(week)
    for path in paths where !FileManager.default.fileExists(atPath: path) {
      throw UsageError(
        "there is no file or folder \"\(path)\". Name the submissions, or a folder that contains them"
      )
    }
    if dryRun { return try showIntake(of: suite) }
    if cluster.cancel { return try cancelJobs(of: suite) }
    if cluster.place == .slurm {
      _ = try cluster.options(jobs: jobs)
    } else if (release || !paths.isEmpty) && !unsandboxed {
      try checkSandbox()
    }
    if release { return try releaseRuns(of: suite) }
    let open = try OpenGradebook(Gradebook(file: gradebook))
    if let merge { try self.merge(merge, week: suite.week, into: open.gradebook) }
    guard !paths.isEmpty else { return sayNext() }

    if !open.weeks.contains(where: { $0.week == suite.week }) {
      Screen.warn(
        "\(suite.week) counts in no total, and is exported only with --week, until \(SettingsFile.name) lists it under \"weeks:\""
      )
    }
    var terms = try terms(for: suite, open)
    try PrivateScenarioCheck.run(terms.suite)
    let intake = try takeIn(terms, open)
    var seen: Set<String> = []
    let digests = intake.received.map(\.digest).filter {
      seen.insert($0).inserted && shard?.holds($0) ?? true
    }
    let rejudging = try rejudge.map { try open.gradebook.rejudge(week: suite.week, reason: $0) }
    terms.rejudging = rejudging?.id
    if digests.isEmpty && !intake.received.isEmpty { Screen.note("this shard has nothing to grade") }
    let grading = Result { if !digests.isEmpty { try grade(digests, intake, terms, open) } }
    // What could not be graded for an error in lab is in it, too.
    if json { try printDocument(of: intake, terms, open.gradebook) }
    try sayHeld(in: suite, open)
    try grading.get()
    try requireSubmissions(intake)
    if !json && !digests.isEmpty { sayNext(rejudging) }
  }

  private func printDocument(
    of intake: IntakeReport, _ terms: GradingTerms, _ gradebook: Gradebook
  ) throws {
    let week = terms.suite.week
    let graded = try intake.received.map { ($0, try terms.result(at: $0.digest, in: gradebook)) }
    // A refusal is the same under all terms.
    let refused = try intake.refused.map { ($0, try gradebook.attempts(at: $0.digest, week: week).last) }
    var document = GradingDocument(week: week)
    for (submission, attempt) in (graded + refused).sorted(by: { $0.0.student < $1.0.student })
    where shard?.holds(submission.digest) ?? true {
      document.add(student: submission.student, digest: submission.digest, attempt)
    }
    try Screen.write(document.json(), to: .output)
  }

  private func sayNext(_ rejudging: Rejudging? = nil) {
    let part = rejudging.map { " rejudging --week \($0.week)" } ?? ""
    Screen.say("\nNext: lab gradebook\(part)\(gradebookOption)")
  }

  /// What other commands need to find the same gradebook.
  var gradebookOption: String { OpenGradebook.words(for: gradebook) }

  func workers(for count: Int) -> Int {
    min(jobs ?? max(1, ProcessInfo.processInfo.activeProcessorCount), count)
  }

  private func checkSandbox() throws {
    do { _ = try SandboxProbe.check() } catch let error as SandboxError {
      throw UsageError(
        """
        \(error).
        Without a sandbox, students' code would run with all of your permissions on this machine.
        \(SandboxRemedy.advice(for: error))
        To grade anyway, use --unsandboxed. Every result is then marked as unsandboxed.
        """)
    }
  }
}
