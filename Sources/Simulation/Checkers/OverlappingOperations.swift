/// Makes a valid history of operations whose replies may have come after their clients had moved on.
///
/// A client has one operation at a time, so each such operation gets a client number of its own.
package struct OverlappingOperations<Input: Sendable, Output: Sendable> {
  /// The operations in their original order. No two of one client overlap.
  package private(set) var operations: [Operation<Input, Output>]
  /// By new number, the client that it stands for.
  private var realClients: [Int: Int] = [:]

  /// Separates operations, which may come in any order.
  package init(_ overlapping: [Operation<Input, Output>]) {
    operations = overlapping
    let firstNewClient = (overlapping.map(\.client).max() ?? 0) + 1
    let latestFirst = overlapping.indices.sorted { left, right in
      (overlapping[right].call, overlapping[left].return ?? .max)
        < (overlapping[left].call, overlapping[right].return ?? .max)
    }
    var nextCalls: [Int: Int] = [:]
    for index in latestFirst {
      let operation = overlapping[index]
      if let nextCall = nextCalls[operation.client], operation.return ?? .max > nextCall {
        guard operation.output == nil else {
          operations[index].client = firstNewClient + realClients.count
          realClients[operations[index].client] = operation.client
          continue
        }
        // Without a result, the return only frees the client.
        operations[index].return = nextCall
      }
      nextCalls[operation.client] = operation.call
    }
  }

  /// A checker's finding about `operations`, with witnesses that name the real clients.
  package func restoringClients(in finding: Violation) -> Violation {
    var violation = finding
    for (index, witness) in finding.witnesses.enumerated() {
      guard case .operation(let client, let call, let end) = witness, let real = realClients[client] else {
        continue
      }
      violation.witnesses[index] = .operation(client: real, callMicroseconds: call, returnMicroseconds: end)
      violation.seen =
        "\(violation.seen) Client \(client) stands for a late or repeated reply to client \(real)."
    }
    return violation
  }
}
