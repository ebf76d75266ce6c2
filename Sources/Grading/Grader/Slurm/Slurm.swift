import Foundation
import Platform

/// Slurm's commands. Jobs are found by name, because a job can be accepted although `sbatch` reports an error.
enum Slurm {
  /// A job, or a task of an array, that has not ended.
  struct Task {
    let jobName: String
    let jobID: String
    /// Nil for a job that is not an array.
    let index: Int?
    let state: String
    let reason: String

    /// What Slurm's commands call it.
    var id: String { jobID + (index.map { "_\($0)" } ?? "") }
    var isProbe: Bool { jobName.hasSuffix("-probe") }
    var isRunning: Bool {
      ["RUNNING", "COMPLETING", "CONFIGURING", "SIGNALING", "STAGE_OUT", "RESIZING"].contains(state)
    }
    /// Whether it waits for a person.
    var isHeld: Bool {
      ["REQUEUE_HOLD", "SPECIAL_EXIT", "RESV_DEL_HOLD", "STOPPED"].contains(state)
        || reason.hasPrefix("JobHeld") || reason.hasPrefix("JobHold")
    }
    /// Why it waits, if that is more than a busy cluster.
    var obstacle: String? {
      let usual = ["None", "Priority", "Resources", "JobArrayTaskLimit", "BeginTime"]
      return state != "PENDING" || isHeld || usual.contains(reason) ? nil : reason
    }
    /// Whether Slurm has put it on hold after a failed launch. It would wait forever.
    var isStuck: Bool { reason.contains("requeued held") }
  }

  /// `sbatch` did not accept a job.
  struct Refusal: Error {
    let message: String

    /// Whether the user or the cluster has too many jobs, which changes as jobs end.
    var isQueueFull: Bool { message.contains(/(?:Max|Grp)SubmitJob|Resource temporarily unavailable/) }
    /// Whether the array is larger than the site allows.
    var isArrayTooLarge: Bool { message.contains("Invalid job array specification") }
  }

  /// The controller did not answer. It may be restarting.
  struct Unreachable: Error {}

  private static let endedStates: Set<Substring> = [
    "BOOT_FAIL", "CANCELLED", "COMPLETED", "DEADLINE", "FAILED", "NODE_FAIL", "OUT_OF_MEMORY", "PREEMPTED",
    "REVOKED",
    "TIMEOUT",
  ]
  /// Slurm's own messages for a controller that cannot be reached. A site's plugin prints its refusal in the lines before.
  private static let connectionErrors: [String] = [
    "Unable to contact slurm controller", "Socket timed out on send/recv",
    "Zero Bytes were transmitted or received",
    "Slurm backup controller in standby mode", "Controller is in standby mode", "Unexpected message received",
    "Unexpected missing socket error", "Communication connection failure", "Message receive failure",
    "Message send failure",
    "Connection refused", "Connection reset by peer", "Connection timed out",
  ]

  /// The user's variables that would override a script's options, or hide jobs from `squeue` and `scancel`.
  static var ignoredVariables: [String] {
    ProcessInfo.processInfo.environment.keys.filter { $0.prefixMatch(of: /S(?:BATCH|QUEUE|CANCEL)_/) != nil }
      .sorted()
  }

  /// Throws unless this machine can submit jobs.
  static func requireCommands() throws {
    guard let missing = ["sbatch", "squeue", "scancel"].first(where: { Tool.find($0) == nil }) else { return }
    throw UsageError(
      "--on slurm: there is no \(missing) on the PATH. Run this command on the cluster's login node")
  }

  /// Submits a script that has all of its options, and returns the job's id.
  ///
  /// - Throws: `Refusal` or `Unreachable`.
  static func submit(_ script: URL) throws -> String {
    do {
      // A site's wrapper may print a banner first.
      let lines = try run(["sbatch", "--parsable", script.path]).split(separator: "\n")
      return String(lines.last?.prefix(while: \.isNumber) ?? "")
    } catch let error as UsageError { throw Refusal(message: error.description) }
  }

  /// This user's tasks whose job's name begins with `prefix`.
  static func tasks(named prefix: String) throws -> [Task] {
    let output = try run([
      "squeue", "--noheader", "--array", "--all", "--states=all", "--user=\(CurrentProcess.userID)",
      "--format=%j|%F|%K|%T|%r",
    ])
    return output.split(separator: "\n").compactMap { line in
      let fields = line.split(separator: "|", omittingEmptySubsequences: false)
      guard fields.count == 5, fields[0].hasPrefix(prefix), !endedStates.contains(fields[3]) else {
        return nil
      }
      return Task(
        jobName: String(fields[0]), jobID: String(fields[1]), index: Int(fields[2]),
        state: String(fields[3]), reason: String(fields[4]))
    }
  }

  /// Ends the jobs that these tasks belong to.
  static func cancel(_ tasks: [Task]) throws {
    if !tasks.isEmpty { _ = try run(["scancel"] + Set(tasks.map(\.jobID)).sorted()) }
  }

  /// Ends one task of an array.
  static func cancel(_ task: Task) throws {
    _ = try run(["scancel", task.id])
  }

  private static func run(_ words: [String]) throws -> String {
    do {
      return try Tool.output(of: ["env"] + ignoredVariables.flatMap { ["-u", $0] } + words, named: words[0])
    } catch let error as LabError {
      let last = error.description.split(separator: "\n").last ?? ""
      if connectionErrors.contains(where: { last.contains(": " + $0) }) { throw Unreachable() }
      throw UsageError(Text(verbatim: error.description))
    }
  }
}
