import Checkers
import LabKit
import Runner
import Workloads

/// Which requests must succeed, and which must not.
extension StoreChecker {
  /// The latest request must have succeeded in time, because so many nodes were reachable.
  func requireSuccess(
    _ answer: StoreAnswer, of request: @autoclosure () -> Text, afterMilliseconds elapsed: Int, nodes: Int
  ) throws {
    guard let outcome = answer.failure(afterMilliseconds: elapsed) else { return }
    throw violation(
      isLatestSloppy ? .sloppyQuorumAvailable : .quorumAvailable,
      """
      \(request()) must succeed within \(StoreBounds.successMilliseconds) ms when it can reach \
      \(inReach(nodes, isSloppy: isLatestSloppy)), but \(outcome).
      """, of: latest)
  }

  /// The latest request must not have succeeded, because only so many nodes were reachable.
  func requireFailure(_ answer: StoreAnswer, of request: @autoclosure () -> Text, nodes: Int) throws {
    switch answer {
    case .failed, .unknown, .none: return
    case .found, .stored:
      throw violation(
        isLatestSloppy ? .sloppyQuorumRequired : .quorumRequired,
        "\(request()) must not succeed when it can reach only \(inReach(nodes, isSloppy: isLatestSloppy)), but it did.",
        of: latest)
    }
  }

  /// Every request that has succeeded must have heard from its quorum since it arrived.
  ///
  /// - Parameter replicas: The replicas of each key, which must never have changed.
  func requireQuorums(replicas: [[Int]]) throws {
    for attempt in successes {
      let key = attempt.details.key
      guard let nodes = participants.nodes[attempt.request.number],
        let quorum = attempt.details.body.keyAndQuorum?.quorum
      else { continue }
      // A repeated write may be answered from what its first attempt has achieved.
      if case .write(let index) = attempt.details.kind, histories[key].writes[index].isRepeated { continue }
      let isSloppy = quorum == .sloppy(quorum.count)
      let count = isSloppy ? nodes.count : nodes.count(where: replicas[key].contains)
      guard count < quorum.count else { continue }
      let request =
        switch attempt.details.kind {
        case .read: reading(key, attempt.node, quorum.count, isSloppy: isSloppy)
        case .write: writing(key, attempt.node, quorum.count, isSloppy: isSloppy)
        }
      throw violation(
        isSloppy ? .sloppyQuorumRequired : .quorumRequired,
        "\(request) succeeded, although only \(inReach(count, isSloppy: isSloppy)) took part between the request and the reply.",
        about: attempt.details.body.subjects, in: attempt.request)
    }
  }

  /// One of several requests that were pending on a node together must have succeeded in time.
  func requireSuccess(_ answer: StoreAnswer, of operation: ClientOperation<StoreOperation>, oneOf count: Int)
    throws
  {
    guard let request = operation.attempts.last else { return }
    let elapsed = ((request.replyMicroseconds ?? trial.nowMicroseconds) - request.callMicroseconds) / 1_000
    guard let outcome = answer.failure(afterMilliseconds: elapsed) else { return }
    throw violation(
      .requestsSucceed,
      """
      \(count) requests for \(shown(operation.details.key)) reached n\(request.node) together, and a quorum was reachable. \
      The request \"\(StoreWords.words(operation.details.body))\" must succeed within \
      \(StoreBounds.successMilliseconds) ms, but \(outcome).
      """, of: operation)
  }

  /// The violation for a period without faults in which too few requests succeeded. It points at the oldest open one.
  func tooFewSuccesses(
    _ successes: Int, of count: Int, withinMilliseconds limit: Int, waiting: [ClientOperation<StoreOperation>]
  ) -> Violation {
    let oldest = waiting.min {
      ($0.attempts[0].callMicroseconds, $0.clientNumber) < ($1.attempts[0].callMicroseconds, $1.clientNumber)
    }
    return violation(
      .requestsSucceed,
      """
      \(count) requests must succeed within a fault-free period of \(limit / 1_000) s, but only \
      \(successes) did.
      """, of: oldest ?? latest)
  }

  func reading(_ key: Int, _ node: Int, _ quorum: Int, isSloppy: Bool) -> Text {
    isSloppy
      ? "A sloppy-quorum read of \(shown(key)) through n\(node) with R = \(quorum)"
      : "A strict-quorum read of \(shown(key)) through n\(node) with R = \(quorum)"
  }

  func writing(_ key: Int, _ node: Int, _ quorum: Int, isSloppy: Bool) -> Text {
    isSloppy
      ? "A sloppy-quorum write of \(shown(key)) through n\(node) with W = \(quorum)"
      : "A strict-quorum write of \(shown(key)) through n\(node) with W = \(quorum)"
  }

  func probing(_ key: Int, at node: Int) -> Text {
    "A read of \(shown(key)) with R = 1 through its replica n\(node)"
  }

  /// A probe of one replica is strict, even if the clients use sloppy quorums.
  private var isLatestSloppy: Bool {
    switch latest?.details.body {
    case .get(_, .sloppy), .put(_, _, _, .sloppy): true
    default: false
    }
  }

  private func inReach(_ nodes: Int, isSloppy: Bool) -> Text {
    isSloppy ? "\(nodes) of the cluster's nodes" : "\(nodes) of the key's replicas"
  }
}
