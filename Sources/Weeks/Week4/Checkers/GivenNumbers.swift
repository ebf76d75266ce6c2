import Checkers
import LabKit

/// Numbers that clients were given, each of which only one may have.
public struct GivenNumbers: Sendable {
  private struct Holder: Sendable {
    let client: String
    let node: Int
    let epoch: Int
    let at: Int
  }

  private var holders: [Int: Holder] = [:]

  public init() {}

  /// Takes note of a number that a client got from a node, counted from 1, at a time in microseconds.
  ///
  /// - Parameter epoch: the epoch in which the node is the primary; 0 if it is unknown.
  /// - Throws: if somebody else has it.
  public mutating func give(_ number: Int, to client: String, by node: Int, epoch: Int = 0, at time: Int)
    throws(Violation)
  {
    if let other = holders[number] {
      let nodes = Set([other.node, node]).sorted().map { NodeID($0) }
      let sharesEpoch = other.node != node && epoch > 0 && other.epoch == epoch
      let givers: Text =
        other.node == node
        ? "n\(node) issued it twice"
        : "n\(other.node) and n\(node) each issued it, so both acted as the primary"
      throw Violation(
        .uniqueNumbers,
        expected: sharesEpoch ? "a different epoch for each primary, but both had epoch \(epoch)" : nil,
        seen:
          """
          \(other.client) got number \(number) at \(other.at / 1_000) ms, and \(client) got the same number \
          at \(time / 1_000) ms. \(givers).
          """,
        subjects: (sharesEpoch ? [Subject(.view, epoch)] : []) + nodes.map { Subject(.member, $0) },
        nodes: nodes,
        witnesses: [
          .event(node: NodeID(other.node), microseconds: other.at),
          .event(node: NodeID(node), microseconds: time),
        ])
    }
    holders[number] = Holder(client: client, node: node, epoch: epoch, at: time)
  }
}
