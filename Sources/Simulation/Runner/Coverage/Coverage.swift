/// What runs have exercised: which operations met which faults, and how often rare situations arose.
public struct Coverage: Sendable, Equatable {
  /// A kind of fault, as the trace shows it.
  public enum Fault: String, CaseIterable, Sendable {
    case crash
    case crashInHandler = "crash-in-handler"
    case partition, loss, duplication, delay, clock
  }

  /// The faults that were injected.
  public internal(set) var faults: Set<Fault> = []
  /// The operations that clients issued, each with the faults that it met.
  public internal(set) var operations: [String: Set<Fault>] = [:]
  /// How often each situation arose.
  public internal(set) var situations: [String: Int] = [:]

  /// Creates the coverage of no runs.
  public init() {}

  /// Adds the coverage of other runs.
  public mutating func merge(_ other: Coverage) {
    faults.formUnion(other.faults)
    operations.merge(other.operations) { $0.union($1) }
    situations.merge(other.situations, uniquingKeysWith: +)
  }
}
