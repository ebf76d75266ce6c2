import LabKit

/// Orders the versions of a key. The node that assigned the counter breaks ties.
struct Timestamp: Hashable, Comparable, Codable, Sendable {
  let counter: Int
  let issuer: NodeID

  static func < (left: Timestamp, right: Timestamp) -> Bool {
    (left.counter, left.issuer) < (right.counter, right.issuer)
  }
}

/// What a replica stores for one key: in stage 2C only the newest version, and from 2D on all siblings.
///
/// The last writer wins, so one of two concurrent writes is lost. `2D.siblings` fails until you rewrite this type.
public struct Record: Hashable, Codable, Sendable {
  /// Both are nil until the first write.
  private var newest: StoreVersion?
  private var timestamp: Timestamp?

  /// Accepts a write, which replaces every version that `context` covers. `context` comes from the client's
  /// last read, or is `none`. `issuer` is the accepting node; in stages 2E and 2F a node id alone may not be
  /// enough to keep version numbers unique.
  mutating func add(_ version: StoreVersion, knowing context: CausalContext, issuer: NodeID) {
    // A client's retry must not get a second timestamp.
    guard version.write != newest?.write else { return }
    // The client may have read a version that has not reached this replica yet.
    let read = context.content(as: Timestamp.self)
    timestamp = Timestamp(counter: max(timestamp?.counter ?? 0, read?.counter ?? 0) + 1, issuer: issuer)
    newest = version
  }

  /// Merges another replica's record into this one. An older version must never replace a newer one.
  mutating func merge(_ other: Record) {
    guard let theirs = other.timestamp else { return }
    if let timestamp, timestamp >= theirs { return }
    self = other
  }

  /// The causal context that a read returns, and that the client passes to its next write.
  var context: CausalContext { timestamp.map { CausalContext($0) } ?? CausalContext.none }

  /// The versions that a read returns.
  var siblings: [StoreVersion] { newest.map { [$0] } ?? [] }
}
