import Synchronization

/// Remembers in which handler a run has hung. Runs are deterministic, so a repetition need not wait for the limit again.
final class KnownHangs: Sendable {
  /// An unaltered run with all nodes in one process.
  struct Run: Hashable {
    let scenario: String
    let seed: UInt64
  }

  private let hangs: Mutex<[Run: (program: String, call: Int)]> = Mutex([:])

  /// - Parameter call: The handler's number in the run.
  func add(_ run: Run, of program: String, call: Int) { hangs.withLock { $0[run] = (program, call) } }

  /// The number of the handler that hangs. What hangs in the optimised build hangs in the unoptimised one too.
  func call(in run: Run, of program: String, isUnoptimised: Bool) -> Int? {
    hangs.withLock { $0[run] }.flatMap { isUnoptimised || $0.program == program ? $0.call : nil }
  }
}
