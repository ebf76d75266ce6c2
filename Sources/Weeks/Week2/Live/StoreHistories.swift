/// What clients of week 2's store did to its keys. Judging a key takes the square of its reads, so each is left after a
/// while, and a fresh one takes its place.
package struct StoreHistories: Sendable {
  package static let mostReads = 1_000

  private let prefix: String
  /// Every key so far.
  package private(set) var keys: [VersionHistory] = []
  /// The indices of those that clients use now.
  private var inUse: [Int] = []

  /// - Parameter width: how many keys are in use at a time.
  package init(prefix: String, width: Int) {
    self.prefix = prefix
    inUse = (0..<width).map { _ in addKey() }
  }

  /// The index of the key that is in use at this place, from 0 on.
  package mutating func key(at place: Int) -> Int {
    if keys[inUse[place]].reads.count >= Self.mostReads { inUse[place] = addKey() }
    return inUse[place]
  }

  /// Adds a read, and returns its index among those of its key.
  package mutating func append(_ read: VersionHistory.Read, to key: Int) -> Int {
    keys[key].reads.append(read)
    return keys[key].reads.count - 1
  }

  /// Adds a write, and returns its index among those of its key.
  package mutating func append(_ write: VersionHistory.Write, to key: Int) -> Int {
    keys[key].writes.append(write)
    return keys[key].writes.count - 1
  }

  /// Notes what a write was told: that it has happened, or that it never will.
  package mutating func settle(_ write: Int, of key: Int, _ change: (inout VersionHistory.Write) -> Void) {
    change(&keys[key].writes[write])
  }

  private mutating func addKey() -> Int {
    keys.append(VersionHistory(key: "\(prefix)\(keys.count)"))
    return keys.count - 1
  }
}
