import Foundation
import GradebookDatabase
import Platform
import SharedRecords
import TestSupport
import Testing

@Suite("lab grade --on slurm")
struct SlurmTests {
  private let folder: URL
  private let grade = ["grade", "submissions", "--week", "week0", "--seeds", "1"]

  /// Twelve different submissions of week 0, which is quick to grade: the solution, a mutant, starters, and some that do not build.
  /// Only the first needs a compiler.
  init() throws {
    folder = try Scratch.folder().appendingPathComponent("my class")
    try CafeCode.write(CafeCode.solution(), to: folder.appendingPathComponent("submissions/s0"))
    for number in 1..<12 {
      let sources = folder.appendingPathComponent("submissions/s\(number)/src/cafe")
      let origin = number == 1 ? "Solutions/Python/week0-lost-reply" : "Labs/week0-lost-reply/Python"
      try FileManager.default.copySources(
        at: LabProcess.repository.appendingPathComponent(origin + "/src/cafe"), to: sources)
      try Data("NUMBER = \(number < 6 ? "" : "(")\(number)".utf8).write(
        to: sources.appendingPathComponent("own.py"))
    }
    let server = folder.appendingPathComponent("submissions/s1/src/cafe/server.py")
    try String(contentsOf: server, encoding: .utf8).replacing("request.text", with: "''")
      .write(to: server, atomically: true, encoding: .utf8)
    try Data("weeks:\n  week0:\n".utf8).write(to: folder.appendingPathComponent("course.yaml"))
  }

  private func scores(in book: Gradebook) throws -> [String: [String]] {
    try Dictionary(
      uniqueKeysWithValues: book.submissions(week: "week0").map { submission in
        let attempts = try book.attempts(at: submission.digest, week: "week0")
        return (
          submission.student,
          attempts.flatMap {
            [$0.end.outcome] + $0.scores.map { "\($0.scenario) \($0.points) \($0.failingSeed ?? 0)" }.sorted()
          }
        )
      })
  }

  @Test(
    .needsSandbox,
    .enabled(
      if: LoopbackSlurm.isAvailable,
      "needs Slurm, and a host name that resolves to loopback"))
  func `Twelve submissions get the scores of a local run, although a task is killed and Slurm restarts`()
    throws
  {
    try FixedSeeds.installKeys(in: folder)
    let slurm = try LoopbackSlurm()
    // The cluster allows arrays of four, and each of these would break a job or hide it.
    let variables = [
      "SBATCH_PARTITION", "SBATCH_JOB_NAME", "SBATCH_TIMELIMIT", "SBATCH_CLUSTERS", "SBATCH_ACCOUNT",
      "SQUEUE_NAMES", "SQUEUE_PARTITION",
      "SQUEUE_ACCOUNT", "SQUEUE_QOS", "SCANCEL_NAME",
    ]
    let environment = slurm.environment.merging(variables.map { ($0, "other") }) { $1 }
    func start(_ more: String...) throws -> LabProcess {
      try LabProcess(grade + ["--on", "slurm"] + more, in: folder, environment: environment)
    }
    func wait(for lab: LabProcess, until condition: () throws -> Bool) throws {
      let isMet = try LabProcess.waitUntil(seconds: 900, stepMicroseconds: 200_000) {
        try condition() || !lab.isRunning
      }
      try #require(isMet && lab.isRunning, "\(lab.errorsSoFar)")
    }
    let shared = folder.path + "/slurm-week0"

    let unknown = try start("--partition", "nowhere").wait()
    #expect(unknown.status == 64 && unknown.errors.contains("partition"), "\(unknown.errors)")
    try Data("export LAB_BUBBLEWRAP=/bin/false".utf8).write(to: URL(fileURLWithPath: shared + "/setup.sh"))
    let lacking = try start().wait()
    #expect(lacking.status == 64 && lacking.errors.contains("It has no sandbox"), "\(lacking.errors)")
    // Tasks must last long enough to be seen, cancelled and killed.
    try Data("sleep 3".utf8).write(to: URL(fileURLWithPath: shared + "/setup.sh"))

    let cancelled = try start("--throttle", "1")
    try wait(for: cancelled) { try !slurm.runningTasks().isEmpty }
    let inputs = try FileManager.default.contentsOfDirectory(atPath: shared + "/inputs").map {
      "\(shared)/inputs/\($0)"
    }
    #expect(
      !inputs.isEmpty
        && (inputs + [shared]).allSatisfy { ((try? FileStatus(atPath: $0).mode) ?? 0) & 0o077 == 0 })
    #expect(try start("--cancel").wait().output.contains(/[1-9] tasks? cancelled/))
    #expect(cancelled.wait().status == 75)
    #expect(
      try LabProcess.waitUntil(seconds: 120, stepMicroseconds: 200_000) {
        try slurm.run("squeue", "-h").isEmpty
      })

    let interrupted = try start("--partition", "lab", "--time", "1 h")
    try wait(for: interrupted) { try !slurm.runningTasks().isEmpty }
    interrupted.signal(SIGINT)
    #expect(interrupted.wait().status == 75)

    let attached = try start()
    try wait(for: attached) { attached.errorsSoFar.contains("attached to") }
    // The task that started last is far from its end.
    let earlier = try slurm.runningTasks()
    var victim: String?
    try wait(for: attached) {
      victim = try slurm.runningTasks().first { !earlier.contains($0) }
      return victim != nil
    }
    try slurm.run("scancel", "--full", "--signal=KILL", try #require(victim))
    try slurm.stopController()
    try wait(for: attached) { attached.errorsSoFar.contains("does not answer") }
    try slurm.startController()
    let said = attached.wait()
    #expect(
      said.status == 0 && said.errors.contains("ignored: SBATCH_ACCOUNT")
        && said.errors.contains(/job \d+: \d+ submission/), "\(said.errors)")

    let book = try Gradebook(file: folder.path + "/gradebook.sqlite")
    let local = try Gradebook(file: folder.path + "/local.sqlite")
    try local.adopt(book.seedKey(week: "week0"))
    #expect(try LabProcess(grade + ["--gradebook", "local.sqlite"], in: folder).wait().status == 0)
    #expect(try scores(in: book) == scores(in: local))
    #expect(try Set(scores(in: book).values.map(\.first)).count == 4)

    let again = try LabProcess.run("grade", "--merge", "slurm-week0/results", "--week", "week0", in: folder)
    #expect(again.output.contains("12 results in slurm-week0/results, 0 of them new"), "\(again.output)")
    #expect(try !start().wait().errors.contains("job"))
    #expect(try scores(in: book) == scores(in: local))
  }
}
