import Checkers

/// Numbers that clients were given, each of which only one may have.
public struct GivenNumbers: Sendable {
  private struct Holder: Sendable {
    let client: String
    let node: Int
    let at: Int
  }

  private var holders: [Int: Holder] = [:]

  public init() {}

  /// Takes note of a number that a client got from a node, counted from 1, at a time in microseconds.
  ///
  /// - Throws: if somebody else has it.
  public mutating func give(_ number: Int, to client: String, by node: Int, at time: Int) throws(Violation) {
    if let other = holders[number] {
      let givers =
        other.node == node
        ? "n\(node) issued it twice"
        : "n\(other.node) and n\(node) each issued it, so both acted as the primary"
      throw Violation(
        property: "No number is issued twice", section: "contract",
        evidence:
          "\(other.client) got number \(number) at \(other.at / 1_000) ms, and \(client) got the same "
          + "number at \(time / 1_000) ms. \(givers).",
        nodes: Set([other.node, node]).sorted().map { $0 - 1 })
    }
    holders[number] = Holder(client: client, node: node, at: time)
  }
}
