import Foundation
import Platform
import Records
import Testing

@Suite("lab grade --on slurm")
struct SlurmTests {
  private let folder: URL
  private let grade = ["grade", "submissions", "--week", "week1", "--seeds", "1"]

  /// Twelve different submissions: the solution, a mutant, starters, and some that do not build.
  init() throws {
    folder = try InstalledLab.emptyFolder().appendingPathComponent("my class")
    for number in 0..<12 {
      let sources = folder.appendingPathComponent("submissions/s\(number)/Sources/Raft")
      let origin = "\(number < 2 ? "Solutions" : "Labs")/week1-raft/Sources/Raft"
      try FileManager.default.copySources(
        at: LabProcess.repository.appendingPathComponent(origin), to: sources)
      try Data("let number = \(number < 6 ? "" : "(")\(number)".utf8).write(
        to: sources.appendingPathComponent("Own.swift"))
    }
    let election = folder.appendingPathComponent("submissions/s1/Sources/Raft/Raft+Election.swift")
    try String(contentsOf: election, encoding: .utf8).replacing("isMajority(votes)", with: "!votes.isEmpty")
      .write(to: election, atomically: true, encoding: .utf8)
  }

  private func scores(in book: Gradebook) throws -> [String: [String]] {
    try Dictionary(
      uniqueKeysWithValues: book.submissions(week: "week1").map { submission in
        let attempts = try book.attempts(at: submission.digest, week: "week1")
        return (
          submission.student,
          attempts.flatMap {
            [$0.end.outcome] + $0.scores.map { "\($0.scenario) \($0.points) \($0.failingSeed ?? 0)" }.sorted()
          }
        )
      })
  }

  @Test(arguments: [
    (["--partition", "a"], "need --on slurm"),
    (["--on", "slurm", "--account", "a\n#SBATCH"], "is not a name"),
    (["--on", "slurm", "--time", "soon"], "is not a time limit"),
    (["--on", "slurm", "--throttle", "0"], "at least 1"),
  ])
  func `A bad option is refused before anything is recorded`(options: [String], reason: String) throws {
    let said = try LabProcess(grade + options, in: folder).wait()
    #expect(said.status == 64 && said.errors.contains(reason), "\(said.errors)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["submissions"])
  }

  @Test(.tags(.slow), .enabled(if: runsSlowTests && SandboxProbe.isThere && LoopbackSlurm.isAvailable))
  func `Twelve submissions get the scores of a local run, although a task is killed and Slurm restarts`()
    throws
  {
    let slurm = try LoopbackSlurm()
    func start(_ more: String...) throws -> LabProcess {
      try LabProcess(grade + ["--on", "slurm"] + more, in: folder, environment: slurm.environment)
    }
    func wait(for lab: LabProcess, until condition: () throws -> Bool) throws {
      let isMet = try LabProcess.waitUntil(seconds: 900, stepMicroseconds: 200_000) {
        try condition() || !lab.isRunning
      }
      try #require(isMet && lab.isRunning, "\(lab.errorsSoFar)")
    }
    let shared = folder.path + "/slurm-week1"

    let unknown = try start("--partition", "nowhere").wait()
    #expect(unknown.status == 64 && unknown.errors.contains("partition"), "\(unknown.errors)")
    try Data("export LAB_BUBBLEWRAP=/bin/false".utf8).write(to: URL(fileURLWithPath: shared + "/setup.sh"))
    let lacking = try start().wait()
    #expect(lacking.status == 64 && lacking.errors.contains("It has no sandbox"), "\(lacking.errors)")
    try FileManager.default.removeItem(atPath: shared + "/setup.sh")

    let cancelled = try start("--throttle", "1")
    try wait(for: cancelled) { try !slurm.runningTasks().isEmpty }
    let inputs = try FileManager.default.contentsOfDirectory(atPath: shared + "/inputs").map {
      "\(shared)/inputs/\($0)"
    }
    #expect(
      !inputs.isEmpty
        && (inputs + [shared]).allSatisfy { ((try? FileStatus(atPath: $0).mode) ?? 0) & 0o077 == 0 })
    #expect(try start("--cancel").wait().output.contains("tasks cancelled"))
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
    #expect(said.status == 0 && said.errors.contains(/job \d+: \d+ submission/), "\(said.errors)")

    let book = try Gradebook(file: folder.path + "/gradebook.sqlite")
    let local = try Gradebook(file: folder.path + "/local.sqlite")
    try local.adopt(book.seedKey(week: "week1"))
    #expect(try LabProcess(grade + ["--gradebook", "local.sqlite"], in: folder).wait().status == 0)
    #expect(try scores(in: book) == scores(in: local))
    #expect(try Set(scores(in: book).values.map(\.first)).count == 4)

    let again = try LabProcess.run("grade", "--merge", "slurm-week1/results", "--week", "week1", in: folder)
    #expect(again.output.contains("12 results in slurm-week1/results, 0 of them new"), "\(again.output)")
    #expect(try !start().wait().errors.contains("job"))
    #expect(try scores(in: book) == scores(in: local))
  }
}
