import ArgumentParser
import Runner

/// The options of `lab grade` that say whose the files are, and when they arrived.
struct GradeIntakeOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Students to add to the class: a CSV or xlsx table with ids and names. May be repeated.",
      valueName: "table"))
  var roster: [String] = []
  @Flag(help: "Show each file's student and time. Nothing is built or recorded.") var dryRun: Bool = false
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
  var fileTimes: Bool = false
  @Flag(help: "Let --times or --received make code later that is recorded with an earlier time.")
  var correctTimes: Bool = false
  @Flag(help: "Replace the assignment's teams with the roster's, also for files that were graded before.")
  var updateTeams: Bool = false
}

/// The options of `lab grade` that say how submissions run.
struct GradeRunningOptions: ParsableArguments {
  @Option(help: "The number of submissions to grade in parallel. By default, one per core.") var jobs: Int?
  @Option(help: "Run only this many seeds per scenario. By default, as many as lab test runs.")
  var seeds: Int?
  @Flag(
    help: ArgumentHelp(
      "Run without a sandbox, and mark every result as unsandboxed. Use this only for code that "
        + "you trust."))
  var unsandboxed: Bool = false
}

/// The options of `lab grade` for work that is graded already.
struct GradeFollowUpOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Regrade all submissions and log this reason. Points change only after `lab gradebook rejudging "
        + "--apply`.",
      valueName: "reason"))
  var rejudge: String?
  @Flag(
    help: ArgumentHelp(
      "After a deadline, let students see their own failing runs. Later submissions are graded "
        + "with new seeds."))
  var release: Bool = false
  @Option(
    help: ArgumentHelp(
      "With --release: release the runs before the deadline and log this reason.", valueName: "reason")
  )
  var early: String?
}

/// The options of `lab grade` that divide a class among machines.
struct GradeShardOptions: ParsableArguments {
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
}
