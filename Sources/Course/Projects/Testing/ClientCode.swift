@_spi(Checker) import LabKit
@_spi(Checker) import Runner

/// The code that chooses the clients' requests, and says what they did.
package protocol ClientCode: AnyObject {
  /// A request and its target; nil to send none.
  func request(in turn: ProjectTurn) throws -> (node: Int, body: [UInt8])?
  /// An entry per request that was sent.
  func history() throws -> [ProjectHistoryEntry?]
}

/// In a project, that code is part of the program.
extension Trial: ClientCode {
  package func request(in turn: ProjectTurn) throws -> (node: Int, body: [UInt8])? {
    try nextRequest(turn).map { ($0.node, $0.body.wireBytes) }
  }

  package func history() throws -> [ProjectHistoryEntry?] { try ask(.history) }

  /// The workload's turn with this number. `node` is the default target.
  package func turn(_ number: Int, in scenario: String, from client: Int, to node: Int, isFinal: Bool)
    -> ProjectTurn
  {
    let seed = Int(truncatingIfNeeded: Mixing.combine(seed, UInt64(number)))
    return ProjectTurn(
      scenario: scenario, client: client, number: number, node: node, seed: seed, isFinal: isFinal)
  }

  package func nextRequest(_ turn: ProjectTurn) throws -> ProjectCall? {
    let call: ProjectCall? = try ask(.nextRequest, turn)
    if let target = call?.node, !nodes.contains(target) {
      throw Undecided("The workload chose the node n\(target), but this run has only n1 to n\(nodeCount).")
    }
    return call
  }

  /// The nodes that are not provided.
  package var ownNodes: ClosedRange<Int> { nodeCount - firstMembers + 1...nodeCount }
}
