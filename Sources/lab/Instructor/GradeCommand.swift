import ArgumentParser
import Decisions
import Distribution
import Exercises
import Foundation
import GradebookDatabase
import Grader
import Intake
import Platform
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
      resolves it, and exports leave out its student's grade. The exit code is 4 if there is nothing to grade.
      """)

  @Argument(
    help:
      "Submissions, or folders that contain them. Without any, what lab serve has received. Stored submissions with outdated results are graded too."
  )
  var paths: [String] = []
  @Option(help: "The topic to grade. Its files count for all of its deadlines.") var week: String?
  @Option(
    help: ArgumentHelp(
      "The assignment to grade. Only its stages run. See: lab gradebook assignments", valueName: "name"))
  var assignment: String?
  @Option(help: ArgumentHelp("The gradebook file. It is created if it does not exist.", valueName: "file"))
  var gradebook = OpenGradebook.usualFile
  @Flag(help: "Print all results as one JSON document.") var json = false
  @Flag(help: "Run the checks of the exercises beside the gradebook, with your permissions, from now on.")
  var trust: Bool = false
  /// For Gradescope's autograder, whose gradebook is temporary.
  @Flag(help: .private) var partial: Bool = false
  @OptionGroup(title: "Students and times") var intake: GradeIntakeOptions
  @OptionGroup(title: "Running") var running: GradeRunningOptions
  @OptionGroup(title: "After grading") var afterwards: GradeFollowUpOptions
  @OptionGroup(title: "Grading on several machines") var sharing: GradeShardOptions
  @OptionGroup(title: "Grading on a cluster") var cluster: ClusterGradingOptions

  /// What other commands need to mean the same work in the same gradebook.
  private var selection: String {
    (assignment.map { "--assignment \($0)" } ?? "--week \(week ?? "")") + OpenGradebook.words(for: gradebook)
  }

  func validate() throws {
    if let jobs = running.jobs, jobs < 1 { throw ValidationError("--jobs must be at least 1, not \(jobs)") }
    if let seeds = running.seeds, seeds < 1 {
      throw ValidationError("--seeds must be at least 1, not \(seeds)")
    }
    if intake.dryRun
      && (afterwards.release || json || sharing.merge != nil || (cluster.cancel && paths.isEmpty))
    {
      throw ValidationError(
        "--dry-run cannot be combined with --release, --merge, --cancel or --json")
    }
    if intake.correctTimes && intake.times == nil && intake.received == nil && intake.roster.isEmpty {
      throw ValidationError("--correct-times needs --times or --received")
    }
    if afterwards.early != nil && !afterwards.release { throw ValidationError("--early needs --release") }
    if afterwards.release && !(paths.isEmpty && sharing.merge == nil && afterwards.rejudge == nil) {
      throw ValidationError(
        "--release uses the results in the gradebook, so it takes no submissions, --merge or "
          + "--rejudge. Run: lab grade --release \(selection)")
    }
    if cluster.place == .slurm && afterwards.release {
      throw ValidationError("--release runs on this machine only: leave out --on")
    }
  }

  /// Whether the command grades what `lab serve` has recorded.
  private var gradesSentWork: Bool {
    paths.isEmpty && sharing.merge == nil && !afterwards.release && !cluster.cancel
  }

  func run() throws {
    // Not in validate(), which runs before the parser reports a misspelt option.
    guard (week == nil) != (assignment == nil) else {
      throw ValidationError("Name what to grade, with either --week or --assignment")
    }
    Lab.topics.useExercises(beside: gradebook)
    if trust { try Lab.topics.trustExercises { try $0.trustAllExercises() } }
    _ = try week.map(Lab.topics.suite)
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
    if intake.dryRun { return try run(in: OpenGradebook(Gradebook(copying: gradebook))).showIntake() }
    if cluster.cancel {
      return try run(in: OpenGradebook(Gradebook(copying: gradebook), warns: false)).cancelJobs()
    }
    if afterwards.release, !FileManager.default.fileExists(atPath: gradebook) {
      throw GradebookError.missing(file: gradebook)
    }
    let needsSandbox = cluster.place == .local && !running.unsandboxed
    if needsSandbox, !afterwards.release, !paths.isEmpty || gradesSentWork { try GradingRun.requireSandbox() }
    let open = try OpenGradebook(Gradebook(file: gradebook))
    if afterwards.release {
      let item = try open.neededItem(week: week, assignment: assignment)
      guard item.kind != .marked else { return Screen.say(verbatim: try open.releaseMarks(of: item)) }
      if needsSandbox { try GradingRun.requireSandbox() }
    }
    let grading = try run(in: open)
    if afterwards.release { return try grading.release(early: afterwards.early) }
    var next: String? = "lab gradebook" + open.option
    try open.reportingChanges(on: json ? .error : .output) {
      if let merge = sharing.merge { try grading.merge(merge) }
      if !paths.isEmpty || gradesSentWork { next = try grading.grade() }
    }
    if let next { Screen.say(verbatim: "\nNext: " + next) }
  }

  private func options() throws -> GradingOptions {
    var options = GradingOptions()
    (options.paths, options.rosters, options.received, options.times) = (
      paths, intake.roster, intake.received, intake.times
    )
    (options.trustsFileTimes, options.updatesTeams, options.correctsTimes) = (
      intake.fileTimes, intake.updateTeams, intake.correctTimes
    )
    (options.jobs, options.seeds, options.rejudge, options.results) = (
      running.jobs, running.seeds, afterwards.rejudge, sharing.results
    )
    if let shard = sharing.shard { options.isInShard = shard.holds }
    (options.printsJSON, options.recordsPartialResults) = (json, partial)
    // A dry run builds nothing, so a machine without a sandbox can check its files too.
    options.isSandboxed = !running.unsandboxed && (!intake.dryRun || (try? SandboxProbe.check()) != nil)
    options.slurm = cluster.place == .slurm ? try cluster.options(jobs: running.jobs) : nil
    options.sharedFolder = cluster.shared
    return options
  }
}

extension GradingHost {
  /// What this program provides to the grader.
  static let lab: GradingHost = GradingHost(
    currentSuites: Lab.topics.currentSuites,
    exerciseProblems: { Lab.topics.exerciseProblems.mapValues(\.english) },
    checkPrivateScenarios: { try PrivateScenarioCheck.run($0, from: PrivateScenarios.fileName) },
    install: { try InstallTree(listing: StudentListing.self).write(to: $0) },
    resumableExitCode: ExitCodes.resumable.rawValue)
}
