import Foundation
import Platform
import TerminalOutput

/// The jobs of one shared folder: submits them, and finds out which inputs they will still grade.
struct SlurmQueue {
  let shared: SharedFolder
  let options: SlurmOptions
  let program: URL
  let progress: ProgressLine
  private var told: Set<String> = []
  /// How many tasks to try in the next job. The site's limits are not asked for, because they depend on the user's other jobs too.
  private var nextSize: Int = .max
  private var maxArraySize: Int = .max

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
      let held = Dictionary(grouping: tasks.filter(\.isHeld)) { "\($0.state), reason: \($0.reason)" }
      for (cause, tasks) in held.sorted(by: { $0.key < $1.key }) {
        noteOnce(
          "held by Slurm (\(cause)): \(tasks.map(\.id).abbreviated()). lab waits until they are released (scontrol release ID), "
            + "or submits their work again if you end them (scancel ID)")
      }
      return tasks
    } catch is Slurm.Unreachable {
      noteOnce("Slurm's controller does not answer. Waiting for it; results are still merged as they arrive.")
      return nil
    }
  }

  /// The inputs of some tasks.
  func inputs(of tasks: [Slurm.Task]) -> Set<String> {
    Set(tasks.flatMap { SlurmJob(of: $0, in: shared).shard($0.index ?? 0) })
  }

  /// Submits as many inputs as the site and the throttle allow now, and returns their shards.
  ///
  /// - Parameter queued: How many tasks are in the queue already.
  mutating func submit(_ inputs: [String], besides queued: Int) throws -> [[String]] {
    var rest = SlurmJob.shards(of: inputs)[...]
    var submitted: [[String]] = []
    while !rest.isEmpty, queued + submitted.count < options.throttle ?? .max {
      let shards = Array(rest.prefix(min(nextSize, maxArraySize)))
      let job = try SlurmJob(creating: "grade", in: shared)
      try job.writeGrading(
        shards, program: program, options, throttle: options.throttle.map { $0 - queued - submitted.count })
      do {
        note(
          "job \(try Slurm.submit(job.script)): \(shards.joined().count.counted("submission")) in \(shards.count.counted("task")); \(job.script.path.pathFromCurrentFolder)"
        )
        submitted += shards
        rest = rest.dropFirst(shards.count)
        if shards.count == nextSize { nextSize *= 2 }
      } catch is Slurm.Unreachable {
        break
      } catch let refusal as Slurm.Refusal {
        try? FileManager.default.removeItem(at: job.folder)
        nextSize = max(1, shards.count / 2)
        if refusal.isArrayTooLarge { maxArraySize = nextSize }
        guard shards.count == 1 else { continue }
        // A site can word its limit in any way. If it is about our own jobs, it ends when they do.
        try wait(after: refusal, canEnd: queued + submitted.count > 0)
        break
      }
    }
    return submitted
  }

  /// Says that `lab` waits for room in the queue. Throws if waiting cannot help.
  private mutating func wait(after refusal: Slurm.Refusal, canEnd: Bool = false) throws {
    guard refusal.isQueueFull || canEnd else { throw UsageError(Text(verbatim: refusal.message)) }
    noteOnce(
      "Slurm accepts no more jobs now, so lab submits the rest as jobs end. Keep it running, or run it again later. "
        + refusal.message.replacing("\n", with: " "))
  }

  private mutating func submitProbe(_ job: SlurmJob) throws {
    var schedule = PollingSchedule()
    while true {
      Thread.sleep(forTimeInterval: 0.1)
      guard schedule.isDue() else { continue }
      do { return note("job \(try Slurm.submit(job.script)): checking a compute node") } catch let refusal
        as Slurm.Refusal
      {
        try wait(after: refusal)
        _ = try tasks()
      }
    }
  }

  /// Runs a probe job, or waits for the one that is queued. Throws if a compute node lacks something.
  mutating func probe(isSandboxed: Bool, among tasks: [Slurm.Task]) throws {
    let queued = tasks.first(where: \.isProbe).map { SlurmJob(of: $0, in: shared) }
    let job = try queued ?? SlurmJob(creating: "probe", in: shared)
    if queued == nil {
      try job.writeProbe(program: program, options, isSandboxed: isSandboxed)
      try submitProbe(job)
    }
    progress.begin("waiting for the probe job")
    var (schedule, absences) = (PollingSchedule(), 0)
    while !FileManager.default.fileExists(atPath: job.findings.path) {
      Thread.sleep(forTimeInterval: 0.1)
      guard schedule.isDue(), let tasks = try self.tasks() else { continue }
      absences = tasks.contains(where: \.isProbe) ? 0 : absences + 1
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
    Screen.note(Text(verbatim: Screen.harmless(line)))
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
