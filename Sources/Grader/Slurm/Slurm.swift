import Foundation
import Platform
import Reports

/// Slurm's commands. Jobs are found by name, because a job can be accepted although `sbatch` reports an error.
enum Slurm {
  /// A job, or a task of an array, that has not ended.
  struct Task {
    let jobName: String
    let jobID: String
    /// Nil for a job that is not an array.
    let index: Int?
    let isRunning: Bool
    /// Why it waits, if that is more than a busy cluster.
    let obstacle: String?

    /// Whether Slurm has put it on hold after a failed launch. It would wait forever.
    var isStuck: Bool { obstacle?.contains("requeued held") == true }
  }

  /// The controller did not answer. It may be restarting.
  struct Unreachable: Error {}

  private static let endedStates: Set<Substring> = [
    "BOOT_FAIL", "CANCELLED", "COMPLETED", "DEADLINE", "FAILED", "NODE_FAIL", "OUT_OF_MEMORY", "PREEMPTED",
    "REVOKED",
    "TIMEOUT",
  ]
  private static let usualReasons: Set<Substring> = [
    "None", "Priority", "Resources", "JobArrayTaskLimit", "BeginTime",
  ]

  /// Throws unless this machine can submit jobs.
  static func requireCommands() throws {
    guard let missing = ["sbatch", "squeue", "scancel"].first(where: { Tool.find($0) == nil }) else { return }
    throw UsageError(
      "--on slurm: there is no \(missing) on the PATH. Run this command on the cluster's login node")
  }

  /// Submits a script that has all of its options, and returns the job's id.
  static func submit(_ script: URL) throws -> String {
    String(try run(["sbatch", "--parsable", script.path]).prefix(while: \.isNumber))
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
        isRunning: fields[3] != "PENDING",
        obstacle: fields[3] == "PENDING" && !usualReasons.contains(fields[4]) ? String(fields[4]) : nil)
    }
  }

  /// Ends the jobs that these tasks belong to.
  static func cancel(_ tasks: [Task]) throws {
    if !tasks.isEmpty { _ = try run(["scancel"] + Set(tasks.map(\.jobID)).sorted()) }
  }

  /// Ends one task of an array.
  static func cancel(_ task: Task) throws {
    _ = try run(["scancel", task.jobID + (task.index.map { "_\($0)" } ?? "")])
  }

  private static func run(_ words: [String]) throws -> String {
    do { return try Tool.output(of: words) } catch let error as LabError {
      let passing =
        /unable to contact|timed out|connection|zero bytes|temporarily|standby|try again|unexpected message/
      if error.description.lowercased().contains(passing) { throw Unreachable() }
      throw UsageError(error.description)
    }
  }
}
