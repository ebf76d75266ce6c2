import ArgumentParser
import Decisions
import Distribution
import Foundation
import GradebookDatabase
import Grader
import Intake
import Platform
import Projects
import Runner
import TerminalOutput
import Verification
import WorkshopServer

struct GradeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grade",
    abstract: "Grade submissions: one folder, archive or git bundle per student.",
    discussion: """
      lab grade submissions/ --assignment hw1 --roster class.csv --dry-run
      lab grade submissions/ --assignment hw1 --roster class.csv
      lab grade submissions/ --week week1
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

  @Argument(
    help:
      "Submissions, or folders that contain them. Without any, what lab serve has received. Stored submissions with outdated results are graded too."
  )
  var paths: [String] = []
  @Option(help: "The week to grade. Its files count for all of its deadlines.") var week: String?
  @Option(
    help: ArgumentHelp(
      "The assignment to grade. Only its stages run. See: lab gradebook assignments", valueName: "name"))
  var assignment: String?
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
  @Flag(help: "Replace the assignment's teams with the roster's, also for files that were graded before.")
  var updateTeams: Bool = false
  @Flag(help: "Let --times or --received make code later that is recorded with an earlier time.")
  var correctTimes: Bool = false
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
      "After a deadline, let students see their own failing runs. Later submissions are graded "
        + "with new seeds."))
  var release = false
  @Option(
    help: ArgumentHelp(
      "With --release: release the runs before the deadline and log this reason.", valueName: "reason")
  )
  var early: String?
  @Flag(help: "Print all results as one JSON document.") var json = false
  @Flag(
    help: ArgumentHelp(
      "Run without a sandbox, and mark every result as unsandboxed. Use this only for code that "
        + "you trust."))
  var unsandboxed = false
  /// For Gradescope's autograder, whose gradebook is temporary.
  @Flag(help: .private) var partial: Bool = false
  @OptionGroup(title: "Grading on a cluster") var cluster: ClusterGradingOptions

  /// What other commands need to mean the same work in the same gradebook.
  private var selection: String {
    (assignment.map { "--assignment \($0)" } ?? "--week \(week ?? "")") + OpenGradebook.words(for: gradebook)
  }

  func validate() throws {
    if let jobs, jobs < 1 { throw ValidationError("--jobs must be at least 1, not \(jobs)") }
    if let seeds, seeds < 1 { throw ValidationError("--seeds must be at least 1, not \(seeds)") }
    if dryRun && (release || json || merge != nil || (cluster.cancel && paths.isEmpty)) {
      throw ValidationError(
        "--dry-run cannot be combined with --release, --merge, --cancel or --json")
    }
    if correctTimes && times == nil && received == nil && roster.isEmpty {
      throw ValidationError("--correct-times needs --times or --received")
    }
    if early != nil && !release { throw ValidationError("--early needs --release") }
    if release && !(paths.isEmpty && merge == nil && rejudge == nil) {
      throw ValidationError(
        "--release uses the results in the gradebook, so it takes no submissions, --merge or "
          + "--rejudge. Run: lab grade --release \(selection)")
    }
    if cluster.place == .slurm && release {
      throw ValidationError("--release runs on this machine only: leave out --on")
    }
  }

  /// Whether the command grades what `lab serve` has recorded.
  private var gradesSentWork: Bool { paths.isEmpty && merge == nil && !release && !cluster.cancel }

  func run() throws {
    // Not in validate(), which runs before the parser reports a misspelt option.
    guard (week == nil) != (assignment == nil) else {
      throw ValidationError("Name what to grade, with either --week or --assignment")
    }
    try refuseSubmittedExercises()
    Lab.useExercises(beside: gradebook)
    _ = try week.map(Lab.suite)
    for path in paths where !FileManager.default.fileExists(atPath: path) {
      throw UsageError(
        "there is no file or folder \"\(path)\". Name the submissions, or a folder that contains them"
      )
    }
    if gradesSentWork, !FileManager.default.fileExists(atPath: gradebook),
      !WorkshopFolder.exists(beside: gradebook)
    {
      throw UsageError("Name the submissions: lab grade submissions/ \(selection)")
    }
    do { try perform(options()) } catch let failure as GradingRun.Failure {
      switch failure {
      case .nothingToGrade: throw ExitCodes.nothingRun
      case .errorsInLab: throw ExitCodes.errorInLab
      case .cancelled: throw ExitCodes.resumable
      }
    }
  }

  /// An exercise's checks run outside the sandbox, so they must not come from a student.
  private func refuseSubmittedExercises() throws {
    let folder = gradebook.absolutePath.parentPath
    guard !ClassFolder(URL(fileURLWithPath: folder)).exercises.isEmpty,
      let path = paths.first(where: { (folder + "/").hasPrefix((FileSystem.realPath($0) ?? $0) + "/") })
    else { return }
    throw UsageError(
      "\"\(path)\" contains the gradebook's folder, so its exercises may be a student's. Keep the submissions in a folder of their own"
    )
  }

  private func perform(_ options: GradingOptions) throws {
    func run(in open: OpenGradebook) throws -> GradingRun {
      let item = try open.neededItem(week: week, assignment: assignment)
      var options = options
      let readsUploads =
        gradesSentWork || paths.contains { WorkshopFolder.contains($0, beside: open.gradebook) }
      if readsUploads, let folder = try WorkshopFolder.existing(beside: open.gradebook) {
        options.uploads = try Reconciliation(of: folder, with: open).uploadedFiles()
      }
      if !gradesSentWork { open.warnOfMissingUploads() }
      return try GradingRun(item, in: open, options: options, host: .lab)
    }
    if dryRun { return try run(in: OpenGradebook(Gradebook(copying: gradebook))).showIntake() }
    if cluster.cancel {
      return try run(in: OpenGradebook(Gradebook(copying: gradebook), warns: false)).cancelJobs()
    }
    if cluster.place == .local, release || !paths.isEmpty || gradesSentWork, !unsandboxed {
      try GradingRun.requireSandbox()
    }
    if release, !FileManager.default.fileExists(atPath: gradebook) {
      throw GradebookError.missing(file: gradebook)
    }
    let open = try OpenGradebook(Gradebook(file: gradebook))
    let grading = try run(in: open)
    if release { return try grading.release(early: early) }
    var next: String? = "lab gradebook" + open.option
    try open.reportingChanges(on: json ? .error : .output) {
      if let merge { try grading.merge(merge) }
      if !paths.isEmpty || gradesSentWork { next = try grading.grade() }
    }
    if let next { Screen.say(verbatim: "\nNext: " + next) }
  }

  private func options() throws -> GradingOptions {
    var options = GradingOptions()
    (options.paths, options.rosters, options.received, options.times) = (paths, roster, received, times)
    (options.trustsFileTimes, options.updatesTeams, options.correctsTimes) = (
      fileTimes, updateTeams, correctTimes
    )
    (options.jobs, options.seeds, options.rejudge, options.results) = (jobs, seeds, rejudge, results)
    if let shard { options.isInShard = shard.holds }
    (options.printsJSON, options.recordsPartialResults) = (json, partial)
    // A dry run builds nothing, so a machine without a sandbox can check its files too.
    options.isSandboxed = !unsandboxed && (!dryRun || (try? SandboxProbe.check()) != nil)
    options.slurm = cluster.place == .slurm ? try cluster.options(jobs: jobs) : nil
    options.sharedFolder = cluster.shared
    return options
  }
}

extension GradingHost {
  /// What this program provides to the grader.
  static let lab: GradingHost = GradingHost(
    currentSuites: Lab.currentSuites, exerciseProblems: { Lab.exerciseProblems.mapValues(\.english) },
    checkPrivateScenarios: { try PrivateScenarioCheck.run($0, from: PrivateScenarios.fileName) },
    install: { try InstallTree(listing: StudentListing.self).write(to: $0) },
    resumableExitCode: ExitCodes.resumable.rawValue)
}
