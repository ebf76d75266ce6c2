import LabKit

/// A vector clock (Fidge, 1988; Mattern, 1989): how many events of each process are known. The clock's value
/// is also the timestamp.
public struct VectorClock: VectorClocking {
  /// The number of known events per process. A missing process counts as 0.
  private(set) var counts: [ProcessID: Int] = [:]

  /// Creates a clock that has seen no events.
  public init() {}

  /// Counts a local or send event of `process`, the owner of this clock.
  public mutating func tick(at process: ProcessID) {
    counts[process, default: 0] += 1
  }

  /// Adds everything that `other` knows, without counting an event.
  public mutating func merge(_ other: VectorClock) {
    counts.merge(other.counts, uniquingKeysWith: max)
  }

  /// Counts the receipt of a message with the timestamp `other` by `process`, the owner of this clock.
  public mutating func receive(_ other: VectorClock, at process: ProcessID) {
    merge(other)
    tick(at: process)
  }

  /// Whether this timestamp is before, after, equal to or concurrent with `other`.
  public func compared(to other: VectorClock) -> CausalOrder {
    let processes = Set(counts.keys).union(other.counts.keys)
    let isBehind = processes.contains { counts[$0, default: 0] < other.counts[$0, default: 0] }
    let isAhead = processes.contains { counts[$0, default: 0] > other.counts[$0, default: 0] }
    if isBehind && isAhead { return .concurrent }
    if isBehind { return .before }
    return isAhead ? .after : .equal
  }
}
