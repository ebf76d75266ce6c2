import Checkers
import LabKit
import Runner
import Workloads

/// Checks the writes and reads of keys that have no history.
struct ManyKeysChecker: Checker {
  /// Every write must have been stored.
  func requireStored(
    _ writes: [(key: String, request: SentRequest)], quorum: Int, isSloppy: Bool, through nodes: [Int]
  ) throws {
    let failures = try writes.filter { try $0.request.reply() != StoreReply.stored }
    guard let failed = failures.first else { return }
    let stored = writes.count - failures.count
    if isSloppy {
      throw violation(
        .sloppyQuorumAvailable,
        "All \(writes.count) sloppy writes with W = \(quorum) must succeed, because enough nodes were reachable, but only \(stored) did.",
        about: [Subject(.key, failed.key)], at: nodes)
    }
    throw violation(
      .requestsSucceed,
      """
      Only \(stored) of \(writes.count) writes succeeded. They were sent at 5 per ms with W = \(quorum), \
      and enough replicas were reachable for all to succeed.
      """, about: [Subject(.key, failed.key)], at: [failed.request.node])
  }

  /// A read must return the latest write of its key, unchanged.
  func requireNewest(
    _ version: StoreVersion?, of key: String, in reply: StoreReply?, to request: SentRequest, quorum: Int,
    citing requirement: Requirement
  ) throws {
    let write = version?.write
    let node = request.node
    if case .found(let versions, _) = reply, let found = versions.first(where: { $0.write == write }) {
      guard found != version else { return }
      throw violation(
        .nothingInvented.headed("A read returns values unchanged"),
        "A read of \(StoreWords.key(key)) through n\(node) must return \(found.write) with the value that was written, but it returned a different value.",
        about: [Subject(.value, found.write), Subject(.key, key)], in: request)
    }
    let outcome: Text = reply.map(StoreWords.words) ?? "no answer"
    throw violation(
      requirement,
      """
      A read of \(StoreWords.key(key)) through n\(node) with R = \(quorum) must return the latest \
      acknowledged write, but its outcome was: \(outcome).
      """, expected: write.map { "a result that includes \($0)" },
      about: [write.map { Subject(.value, $0) }, Subject(.key, key)].compactMap(\.self), in: request)
  }
}
