/// Whether a store of registers looks to all clients as if their operations had been taken one at a time, each client's
/// in its own order (Lamport, "How to make a multiprocessor computer that correctly executes multiprocess programs",
/// 1979), where no value is written to a key twice.
///
/// This is strong session serializability of transactions that have one step each. To decide it is NP-complete even
/// so (Gibbons and Korach 1997).
public struct SequentialConsistency: Sendable {
  public init() {}

  private static let requirement: Requirement = Requirement(
    "sequential-consistency", stage: nil, title: "Sequential consistency", source: "Lamport 1979",
    sentence: "One order of all operations explains every read, and keeps each client's own order.")

  /// Decides within `budget` steps of the search for an order of the writes. The default grows with the history.
  public func check(_ history: TransactionHistory<RegisterStep>, budget: Int? = nil) -> Verdict {
    RegisterIsolation(.strongSessionSerializable).finding(in: history, budget: budget)
      .verdict { $0.violation(citing: Self.requirement) }
  }
}
