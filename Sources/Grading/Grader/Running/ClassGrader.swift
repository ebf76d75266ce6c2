import Foundation
import Platform

/// Works on many submissions at once, each in a process of its own: one that brings its grader down costs itself alone.
public struct ClassGrader {
  /// A process that works on one submission.
  private struct Worker {
    let name: String
    /// Different from those of the others at work.
    let number: Int
    let process: Subprocess
    /// When it is taken for hung. The time that a machine sleeps does not count.
    let end: SuspendingClock.Instant
  }

  /// How many are worked on at once.
  public let jobs: Int
  /// How long one may take. The others' grades would wait for ever for one that hangs.
  public let patience: (_ name: String) -> Duration
  /// The words that make this program work on the submission of a name, such as its digest.
  public let arguments: (_ name: String) -> [String]
  /// What works on a submission: this program.
  package var program = CurrentProcess.executable
  /// The processor of the first worker, where other graders share the machine.
  package var firstProcessor = 0
  /// The descriptor that the workers print to.
  package var output: Int32 = 1
  /// Whether the workers run with a lower scheduling priority than this process.
  package var hasLowPriority: Bool = false

  public init(
    jobs: Int, patience: @escaping (_ name: String) -> Duration,
    arguments: @escaping (_ name: String) -> [String]
  ) {
    self.jobs = jobs
    self.patience = patience
    self.arguments = arguments
  }

  /// Works on submissions in their order, and tells of each when it has ended.
  ///
  /// - Parameter ended: is given the name, and what went wrong with its process, in words; nil if nothing did.
  public func run(_ names: [String], ended: (_ name: String, _ trouble: String?) throws -> Void) throws {
    var waiting = names[...]
    var workers: [Worker] = []
    defer { for worker in workers { Signal.kill.send(to: worker.process.id) } }
    while !waiting.isEmpty || !workers.isEmpty {
      while workers.count < jobs, let name = waiting.popFirst() {
        let number = (0...).first { number in !workers.contains { $0.number == number } } ?? 0
        let process = try Subprocess(
          (hasLowPriority ? ["/usr/bin/env", "nice"] : []) + [program.path] + arguments(name),
          adding: [OneProcessor.numberVariable: "\(firstProcessor + number)"], output: output)
        let end = SuspendingClock.now + patience(name)
        workers.append(Worker(name: name, number: number, process: process, end: end))
      }
      for worker in workers where worker.end < .now { Signal.kill.send(to: worker.process.id) }
      guard let position = workers.firstIndex(where: { $0.process.ending != nil }) else {
        Thread.sleep(forTimeInterval: 0.02)
        continue
      }
      let worker = workers.remove(at: position)
      try ended(worker.name, trouble(with: worker))
    }
  }

  private func trouble(with worker: Worker) -> String? {
    switch worker.process.wait() {
    case .exited(let code): code == 0 ? nil : "its grader exited with status \(code)"
    case .signaled(let signal):
      worker.end < .now
        ? "its grader did not finish within \(patience(worker.name).components.seconds / 60) minutes, and was "
          + "stopped"
        : "its grader was killed by signal \(signal)"
    }
  }
}
