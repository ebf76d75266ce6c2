import Foundation
import Platform
import Reports

/// The jobs of one shared folder: submits them, and finds out which inputs they will still grade.
struct SlurmQueue {
  let shared: SharedFolder
  let options: SlurmOptions
  let program: URL
  let progress: ProgressLine
  private var told: Set<String> = []

  init(shared: SharedFolder, options: SlurmOptions, program: URL, progress: ProgressLine) {
    self.shared = shared
    self.options = options
    self.program = program
    self.progress = progress
  }

  /// The tasks that have not ended; nil while the controller does not answer.
  mutating func tasks() throws -> [Slurm.Task]? {
    if FileManager.default.fileExists(atPath: shared.cancellation.path) { throw SlurmGrader.Cancelled() }
    do {
      var tasks = try Slurm.tasks(named: shared.jobPrefix)
      for task in tasks where task.isStuck { try Slurm.cancel(task) }
      tasks.removeAll(where: \.isStuck)
      for reason in Set(tasks.compactMap(\.obstacle)) {
        noteOnce("Slurm holds tasks back, with the reason: \(reason)")
      }
      return tasks
    } catch is Slurm.Unreachable {
      noteOnce("Slurm's controller does not answer. Waiting for it; results are still merged as they arrive.")
      return nil
    }
  }

  /// The inputs of some tasks.
  func inputs(of tasks: [Slurm.Task]) -> Set<String> {
    Set(tasks.flatMap { task in task.index.map(SlurmJob(of: task, in: shared).shard) ?? [] })
  }

  /// Submits an array, and returns its shards. There are none if the controller did not answer.
  func submit(_ inputs: [String], besides running: Int) throws -> [[String]] {
    let job = try SlurmJob(creating: "grade", in: shared)
    let shards = try job.writeArray(
      inputs, program: program, options, throttle: options.throttle.map { $0 - running })
    do {
      note(
        "job \(try Slurm.submit(job.script)): \(inputs.count.counted("submission")) in \(shards.count.counted("task")); \(job.script.path.pathFromCurrentFolder)"
      )
      return shards
    } catch is Slurm.Unreachable { return [] }
  }

  /// Runs a probe job, or waits for the one that is queued. Throws if a compute node lacks something.
  mutating func probe(isSandboxed: Bool, among tasks: [Slurm.Task]) throws {
    let queued = tasks.first { $0.index == nil }.map { SlurmJob(of: $0, in: shared) }
    let job = try queued ?? SlurmJob(creating: "probe", in: shared)
    if queued == nil {
      try job.writeProbe(program: program, options, isSandboxed: isSandboxed)
      note("job \(try Slurm.submit(job.script)): checking a compute node")
    }
    progress.begin("waiting for the probe job")
    var (schedule, absences) = (PollingSchedule(), 0)
    while !FileManager.default.fileExists(atPath: job.findings.path) {
      Thread.sleep(forTimeInterval: 0.1)
      guard schedule.isDue(), let tasks = try self.tasks() else { continue }
      absences = tasks.contains { $0.index == nil } ? 0 : absences + 1
      // A network file system may show a new file only after a while.
      guard absences < 8 else {
        throw UsageError(
          "the probe job ended without a report. Compute nodes must be able to write in \(shared.url.path): name a shared "
            + "folder with --shared. If there is a log, it is in \(job.folder.path.pathFromCurrentFolder)")
      }
    }
    let findings = String(decoding: try Data(contentsOf: job.findings), as: UTF8.self)
    guard findings.isEmpty else {
      throw UsageError(
        "a compute node cannot grade, so nothing was submitted.\n\(Screen.harmless(findings))"
          + "Commands that prepare a node, such as module load, go into \(shared.url.path.pathFromCurrentFolder)/setup.sh"
      )
    }
  }

  func note(_ line: String) {
    progress.erase()
    Screen.note(Screen.harmless(line))
  }

  private mutating func noteOnce(_ line: String) { if told.insert(line).inserted { note(line) } }
}

/// When to ask the controller again: often at first, then every 30 s, because others share it.
struct PollingSchedule {
  private let start: SuspendingClock.Instant = .now
  private var next: SuspendingClock.Instant = .now

  mutating func isDue() -> Bool {
    guard .now >= next else { return false }
    next = .now + min(.seconds(30), .seconds(1) + start.duration(to: .now) / 30)
    return true
  }
}
