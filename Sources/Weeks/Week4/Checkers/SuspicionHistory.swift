/// What a failure detector says of nodes, beside what has become of them (Chandra and Toueg, "Unreliable Failure Detectors for
/// Reliable Distributed Systems", 1996: it should be complete, and accurate).
///
/// It is told both in their order. Times are in microseconds.
public struct SuspicionHistory: Sendable {
  /// Since when nodes are down, and since when they are suspected.
  private var fallenAt: [Int: Int] = [:]
  private var suspectedAt: [Int: Int] = [:]
  /// The suspicions of nodes that lived.
  private var mistakes: [(node: Int, at: Int, until: Int?)] = []

  /// The nodes whose suspicion is from before the detector's restart, which it need not remember.
  private var inherited: Set<Int> = []

  public init() {}

  /// The detector restarts.
  package mutating func restarted(at time: Int) {
    inherited = Set(suspectedAt.keys)
    for node in inherited { endMistake(of: node, at: time) }
  }

  /// Since when the running detector has suspected a node; nil if it does not.
  package func suspectedSince(_ node: Int) -> Int? { inherited.contains(node) ? nil : suspectedAt[node] }

  public mutating func fell(_ node: Int, at time: Int) {
    fallenAt[node] = time
    endMistake(of: node, at: time)
  }

  public mutating func rose(_ node: Int, at time: Int) { fallenAt[node] = nil }

  public mutating func suspected(_ node: Int, at time: Int) {
    guard inherited.remove(node) != nil || suspectedAt[node] == nil else { return }
    suspectedAt[node] = time
    if fallenAt[node] == nil { mistakes.append((node, time, nil)) }
  }

  public mutating func trusted(_ node: Int, at time: Int) {
    suspectedAt[node] = nil
    inherited.remove(node)
    endMistake(of: node, at: time)
  }

  private mutating func endMistake(of node: Int, at time: Int) {
    guard let place = mistakes.lastIndex(where: { $0.node == node && $0.until == nil }) else { return }
    mistakes[place].until = time
  }

  public func isSuspected(_ node: Int) -> Bool { suspectedAt[node] != nil }

  /// The nodes that were suspected after this time, or still then, while they lived: one for each suspicion.
  public func falselySuspected(since time: Int) -> [Int] {
    mistakes.filter { ($0.until ?? .max) > time }.map(\.node)
  }

  /// How long it took until a node that is down was suspected; nil if it is not.
  public func detectionTime(of node: Int) -> Int? {
    guard let fallen = fallenAt[node], let suspected = suspectedAt[node] else { return nil }
    return max(0, suspected - fallen)
  }
}
