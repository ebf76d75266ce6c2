import Platform

/// What a run may take of `lab` itself, whose memory holds all messages that are on their way, and all that was answered.
public final class RunBudget {
  private let deadline: SuspendingClock.Instant?
  private let residentBytes: Int
  /// How much has come since the memory was last looked at.
  private var unseenBytes = 0

  public init(deadline: SuspendingClock.Instant?, residentBytes: Int = 2 << 30) {
    self.deadline = deadline
    self.residentBytes = residentBytes
  }

  /// Counts an answer of a node's.
  ///
  /// - Throws: A `ProgramTrouble` if the run has taken too much.
  func spend(bytes: Int) throws {
    if let deadline, SuspendingClock.now > deadline {
      throw ProgramTrouble(outcome: .exhausted, message: "time: the submission has used up its time limit")
    }
    unseenBytes += bytes
    guard unseenBytes > 32 << 20 else { return }
    unseenBytes = 0
    let resident = ProcessTree.residentBytes(of: CurrentProcess.id)
    guard resident > residentBytes else { return }
    throw ProgramTrouble(
      outcome: .exhausted,
      message: "messages: \(resident >> 20) MiB are in flight or were replies")
  }
}
