import Foundation

/// The running programs of one worker, used again from seed to seed. Used by one thread.
public final class ProcessPool {
  /// The path of the program that it runs.
  public let program: String
  private let runtime: any ProgramRuntime
  private let usesRandomHashing: Bool
  private let tunables: String?
  /// Tells the workers that run at one time from each other.
  let worker: Int
  var isSandboxed = false
  /// Whether every boot of a node has a process of its own.
  var hasFreshBoots = false
  var scrutiny = HostedProcess.Scrutiny.none
  /// Whether the trace is to include the event in whose handler a program ends. It costs a frame per handler.
  var previewsTrace: Bool = false
  /// Nil to start every process from scratch.
  var zygotes: Zygotes?
  private var discardedSeconds = 0.0
  private var running: [HostedProcess] = []
  /// Those with random hashing, for scenarios that ask for it.
  private var scattered: [HostedProcess] = []

  /// With `usesRandomHashing`, sets and dictionaries have another order than in ordinary runs, as outside `lab`.
  /// `tunables` is what the C library is told in `GLIBC_TUNABLES`, instead of what `lab` was told itself.
  public init(
    program: String, runtime: any ProgramRuntime, usesRandomHashing: Bool = false, tunables: String? = nil,
    worker: Int = 0
  ) {
    self.program = program
    self.runtime = runtime
    self.worker = worker
    self.usesRandomHashing = usesRandomHashing
    self.tunables = tunables
  }

  func processes(_ count: Int, areScattered: Bool = false) throws -> [HostedProcess] {
    let list = areScattered ? \ProcessPool.scattered : \ProcessPool.running
    while self[keyPath: list].count < count {
      let zygoteNumber = areScattered ? scattered.count : 0
      self[keyPath: list].append(
        try HostedProcess(
          program: program, runtime: runtime, usesRandomHashing: usesRandomHashing || areScattered,
          tunables: tunables,
          isSandboxed: isSandboxed, hasFreshBoots: hasFreshBoots, scrutiny: scrutiny,
          previewsTrace: previewsTrace,
          zygotes: zygotes, zygoteNumber: zygoteNumber))
    }
    return self[keyPath: list]
  }

  /// What its processes have used, also those that were discarded.
  package var processorSeconds: Double {
    (running + scattered).reduce(discardedSeconds) { $0 + $1.processorSeconds }
  }

  /// Ends the processes: nothing of theirs is used again.
  func discard() {
    discardedSeconds = processorSeconds
    running = []
    scattered = []
  }
}

/// Programs that run on from one scenario to the next: to start one in a sandbox takes as long as a short run.
final class KeptPools: @unchecked Sendable {
  // Every access to the pools holds the lock; each pool itself is used by the one worker that it belongs to.
  private let lock = NSLock()
  /// By whether they use random hashing.
  private var pools: [Bool: ProcessPool] = [:]

  func pool(usesRandomHashing: Bool, _ make: () -> ProcessPool) -> ProcessPool {
    lock.withLock {
      let pool = pools[usesRandomHashing] ?? make()
      pools[usesRandomHashing] = pool
      return pool
    }
  }
}
