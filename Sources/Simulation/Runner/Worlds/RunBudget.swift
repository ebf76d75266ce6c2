import Platform

/// Stops a run of an untrusted program that uses too much processor time, or too much of `lab`'s own memory.
public final class RunBudget {
  /// What is left of a scenario's limits.
  struct Allowance {
    var processorSeconds: Double
    let deadline: SuspendingClock.Instant

    init(_ limits: GradingLimits) {
      processorSeconds = limits.scenarioProcessorTime / .seconds(1)
      deadline = .now + limits.scenarioWallTime
    }
  }

  /// `lab` holds all messages in flight, and all replies.
  private static let maxResidentBytes: Int = 2 << 30
  private static let interval: Duration = .milliseconds(100)

  private let allowance: Allowance
  private let limits: GradingLimits
  private let pool: ProcessPool
  private let startSeconds: Double
  private var nextCheck: SuspendingClock.Instant
  /// How much has arrived since the memory was last checked.
  private var unseenBytes: Int = 0

  init(_ allowance: Allowance, of limits: GradingLimits, for pool: ProcessPool) {
    self.allowance = allowance
    self.limits = limits
    self.pool = pool
    startSeconds = pool.processorSeconds
    nextCheck = min(allowance.deadline, .now + Self.interval)
  }

  /// Counts a frame from the program.
  ///
  /// - Throws: A `ProgramTrouble` if the run has used too much.
  func spend(bytes: Int) throws {
    if case let now = SuspendingClock.now, now > nextCheck {
      nextCheck = now + Self.interval
      try checkTime(at: now)
    }
    unseenBytes += bytes
    guard unseenBytes > 32 << 20 else { return }
    unseenBytes = 0
    let resident = ProcessTree.residentBytes(of: CurrentProcess.id)
    guard resident > Self.maxResidentBytes else { return }
    throw ProgramTrouble(
      outcome: .exhausted, message: "messages: \(resident >> 20) MiB are in flight or were replies")
  }

  private func checkTime(at now: SuspendingClock.Instant) throws {
    if pool.processorSeconds - startSeconds > allowance.processorSeconds {
      throw ProgramTrouble(
        outcome: .incomplete,
        message:
          "Your code used up the \(limits.scenarioProcessorTime.components.seconds) s of processor time that it may use per scenario."
      )
    }
    guard now > allowance.deadline else { return }
    throw ProgramTrouble(
      outcome: .labError,
      message:
        "not finished after \(limits.scenarioWallTime.components.seconds) s of wall-clock time: the machine is overloaded, or the code sleeps"
    )
  }
}
