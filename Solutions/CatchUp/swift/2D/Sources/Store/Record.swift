import LabKit

/// Identifies a version by the node that accepted it, and by how many writes to the key that node had accepted.
struct Dot: Hashable, Comparable, Codable, Sendable {
  let counter: Int
  let issuer: NodeID

  static func < (left: Dot, right: Dot) -> Bool {
    (left.counter, left.issuer) < (right.counter, right.issuer)
  }
}

/// A set of dots: for each issuer, all dots up to a counter.
struct VersionVector: Hashable, Codable, Sendable {
  private var counters: [NodeID: Int] = [:]

  func covers(_ dot: Dot) -> Bool { dot.counter <= counters[dot.issuer, default: 0] }

  mutating func merge(_ other: VersionVector) { counters.merge(other.counters, uniquingKeysWith: max) }

  /// Adds the issuer's next dot, and returns it.
  mutating func issue(by issuer: NodeID) -> Dot {
    let dot = Dot(counter: counters[issuer, default: 0] + 1, issuer: issuer)
    counters[issuer] = dot.counter
    return dot
  }
}

/// What a replica stores for one key: a dotted version vector set (Almeida and others, 2014).
public struct Record: Hashable, Codable, Sendable {
  /// The current versions, including tombstones.
  private var versions: [Dot: StoreVersion] = [:]
  /// Covers the current versions and all that they have superseded.
  private var seen = VersionVector()

  /// Accepts a write, which replaces every version that `context` covers. `context` comes from the client's
  /// last read, or is `none`. `issuer` is the accepting node; in stages 2E and 2F a node id alone may not be
  /// enough to keep version numbers unique.
  mutating func add(_ version: StoreVersion, knowing context: CausalContext, issuer: NodeID) {
    // A client's retry must not get a second dot.
    guard !versions.values.contains(where: { $0.write == version.write }) else { return }
    let known = context.content(as: VersionVector.self) ?? VersionVector()
    versions = versions.filter { !known.covers($0.key) }
    // A version that the client has read may reach this replica later, and must then count as superseded.
    seen.merge(known)
    versions[seen.issue(by: issuer)] = version
  }

  /// Merges another replica's record into this one. An older version must never replace a newer one.
  mutating func merge(_ other: Record) {
    // A version that one record has seen but no longer holds has been superseded.
    let mine = versions.filter { other.versions[$0.key] != nil || !other.seen.covers($0.key) }
    let theirs = other.versions.filter { !seen.covers($0.key) }
    versions = mine.merging(theirs) { mine, _ in mine }
    seen.merge(other.seen)
  }

  /// The causal context that a read returns, and that the client passes to its next write.
  var context: CausalContext { CausalContext(seen) }

  /// The versions that a read returns.
  var siblings: [StoreVersion] {
    // A write that the client retried through another replica has two dots, but must appear once.
    var writes: Set<WriteID> = []
    return versions.sorted { $0.key < $1.key }.map(\.value).filter { writes.insert($0.write).inserted }
  }
}
