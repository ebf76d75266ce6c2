import Curriculum
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Languages
import Platform
import Submissions
import TerminalOutput

/// Grades submissions on a Slurm cluster, through a shared folder.
///
/// Only a result file says that a submission is graded. The queue is asked only for what is no longer in it.
package struct SlurmGrader {
  /// `--cancel` has ended the jobs.
  package struct Cancelled: Error {}

  /// A submission that is done, with what went wrong if it has no result.
  package typealias Ending = (digest: String, trouble: String?)

  private static let maxTries: Int = 3

  private let shared: SharedFolder
  private let book: Gradebook
  private let terms: GradingTerms
  /// The submissions without a result, by the digest of their input.
  private var pending: [String: String] = [:]
  private var failures: [String: Int] = [:]
  /// The shards that this process has submitted and has not seen the end of.
  private var shards: [[String]] = []
  /// The inputs that were in no task when the queue was last asked.
  private var suspects: Set<String> = []
  private var endings: [Ending] = []

  /// Creates a grader, and its shared folder.
  package init(in shared: SharedFolder, book: Gradebook, terms: GradingTerms) throws {
    try Slurm.requireCommands()
    try shared.create()
    self.shared = shared
    self.book = book
    self.terms = terms
  }

  /// Ends a folder's jobs, and returns how many tasks they had. Results that are there stay.
  package static func cancel(in shared: SharedFolder) throws -> Int {
    try Slurm.requireCommands()
    // First, so that a lab that is attached does not resubmit them.
    try? Data().write(to: shared.cancellation)
    try? FileManager.default.removeItem(at: shared.inputs)
    return try reachingController {
      let tasks = try Slurm.tasks(named: shared.jobPrefix)
      try Slurm.cancel(tasks)
      return tasks.count
    }
  }

  private static func reachingController<Value>(_ body: () throws -> Value) throws -> Value {
    do { return try body() } catch is Slurm.Unreachable {
      throw LabError("Slurm's controller does not answer. Run the same command again later")
    }
  }

  /// Grades the submissions with these digests, or attaches to the jobs that do.
  ///
  /// - Parameter install: Writes a copy of this program into an empty folder.
  package mutating func run(
    _ digests: [String], privateScenarios: String, options: SlurmOptions, progress: ProgressLine,
    install: (InstallLayout) throws -> Void, ended: ([Ending]) throws -> Void
  ) throws {
    let lock = try? FileLock.acquire(shared.url.appendingPathComponent("lock").path) {
      Screen.note("another lab is attached to these jobs; waiting for it to end")
    }
    defer { lock?.close() }
    progress.begin("writing the inputs")
    var options = options
    for digest in digests {
      let input = try GradingInput(digest, terms: terms, privateScenarios: privateScenarios, from: book)
      if try input.isGraded(in: book) {
        endings.append((digest, nil))
      } else {
        pending[try shared.add(input)] = digest
        options.languages = ProgrammingLanguages.distinct(options.languages + [input.language])
      }
    }
    try collect(ended)
    guard !pending.isEmpty else { return }

    var queue = SlurmQueue(
      shared: shared, options: options, program: try program(install), progress: progress)
    if case let ignored = Slurm.ignoredVariables.filter({ $0.hasPrefix("SBATCH_") }), !ignored.isEmpty {
      queue.note(
        "ignored: \(ignored.joined(separator: ", ")). Use --partition, --account, --qos, --reservation, --constraint, --memory or --time"
      )
    }
    try Self.reachingController {
      let tasks = try Slurm.tasks(named: shared.jobPrefix)
      let queued = queue.inputs(of: tasks)
      if queued.isDisjoint(with: pending.keys) {
        try queue.probe(isSandboxed: terms.isSandboxed, among: tasks)
      } else {
        queue.note("attached to \(tasks.count.counted("task")) in the queue")
      }
      suspects = Set(pending.keys).subtracting(queued)
    }
    var schedule = PollingSchedule()
    var state = ""
    while !pending.isEmpty {
      if schedule.isDue(), let tasks = try queue.tasks()?.filter({ !$0.isProbe }) {
        // A task may have ended since the last look at the results.
        try collect(ended)
        try submitMissing(besides: tasks, to: &queue)
        let (running, held) = (tasks.count(where: \.isRunning), tasks.count(where: \.isHeld))
        state =
          "; tasks: \(running) running, \(tasks.count - running - held) waiting"
          + (held > 0 ? ", \(held) held" : "")
      }
      progress.begin("grading on Slurm  \(digests.count - pending.count)/\(digests.count)\(state)")
      Thread.sleep(forTimeInterval: 0.2 + Double(digests.count) / 1_000)
      try collect(ended)
    }
  }

  /// This program's copy in the shared folder. Each version has its own, because running jobs use theirs.
  private func program(_ install: (InstallLayout) throws -> Void) throws -> URL {
    let layout = InstallLayout(
      prefix: shared.url.appendingPathComponent(
        "lab-\(try terms.checksVersion().stored)"))
    guard !FileManager.default.fileExists(atPath: layout.program.path) else { return layout.program }
    let draft = shared.url.appendingPathComponent(".lab")
    try FileManager.default.makeEmptyFolder(at: draft)
    try install(InstallLayout(prefix: draft))
    try terms.suite.exercise?.copy(into: InstallLayout(prefix: draft).courseFiles, withPrivateChecks: true)
    try? FileManager.default.removeItem(at: layout.prefix)
    try FileSystem.rename(draft.path, to: layout.prefix.path)
    return layout.program
  }

  /// Merges the results that have arrived.
  private mutating func collect(_ ended: ([Ending]) throws -> Void) throws {
    for input in shared.finished(among: pending.keys) {
      var file = shared.result(of: input)
      file?.attempt.attempt.settings = terms.settings
      // The newest attempt counts, and a compute node's clock may be behind.
      file?.attempt.finishedMilliseconds = Date().milliseconds
      if let file, try book.merge(file), file.attempt.end.outcome != "labError" {
        end(input, trouble: nil)
      } else {
        try shared.removeResult(of: input)
        fail(input, "its result was damaged, or grading ended with an error")
      }
    }
    if !endings.isEmpty { try ended(endings) }
    endings = []
  }

  /// Submits the inputs that were in no task at two successive looks. A network file system may show a result late.
  private mutating func submitMissing(besides tasks: [Slurm.Task], to queue: inout SlurmQueue) throws {
    let missing = Set(pending.keys).subtracting(queue.inputs(of: tasks))
    let lost = missing.intersection(suspects)
    suspects = missing
    guard !lost.isEmpty, tasks.count < queue.options.throttle ?? .max else { return }
    let (ended, open) = (shards.filter { !lost.isDisjoint(with: $0) }, shards.filter(lost.isDisjoint))
    shards = open
    // A task grades in order, so only its first input without a result can be the cause.
    for shard in ended {
      if let input = shard.first(where: lost.contains) { fail(input, "its task ended without a result") }
    }
    let inputs = lost.filter { pending[$0] != nil }.sorted()
    guard !inputs.isEmpty else { return }
    let again = ended.joined().count(where: Set(inputs).contains)
    if again > 0 { queue.note("resubmitting \(again.counted("submission")) without a result") }
    let submitted = try queue.submit(inputs, besides: tasks.count)
    shards += submitted
    suspects.subtract(submitted.joined())
  }

  private mutating func fail(_ input: String, _ reason: String) {
    failures[input, default: 0] += 1
    shards.removeAll { $0 == [input] }
    guard failures[input] == Self.maxTries else { return }
    end(
      input,
      trouble:
        "\(reason), \(Self.maxTries) times. Check --time, and the logs in \(shared.jobs.path.pathFromCurrentFolder)"
    )
  }

  private mutating func end(_ input: String, trouble: String?) {
    if let digest = pending.removeValue(forKey: input) { endings.append((digest, trouble)) }
    shared.removeInput(input)
  }
}
