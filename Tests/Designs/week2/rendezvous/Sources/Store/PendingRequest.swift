import LabKit

/// A client's request at its coordinator.
struct PendingRequest: Hashable {
  let key: String
  let quorum: Quorum
  let token: Token
  let started: Duration
  /// What the client writes; nil for a get.
  var version: StoreVersion?
  /// What this round stores; nil while it reads.
  var write: Record?
  var answers: [NodeID: Record] = [:]
  /// Set once a get only waits for more answers to repair.
  var repliedAt: Duration?

  var merged: Record { answers.values.reduce(into: Record()) { $0.merge($1) } }
  var timeoutReply: StoreReply { version == nil || write == nil ? .failed : .unknown }
}
