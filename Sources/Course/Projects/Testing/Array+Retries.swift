import Checkers

extension Array {
  /// One operation per distinct request: from its first attempt to the first that was `ok`.
  package func mergingRetries<Input, Output>(by request: (Element) -> [UInt8]) -> [Element]
  where Element == Operation<Input, Output> {
    var operations: [Element] = []
    var indices: [[UInt8]: Int] = [:]
    /// By client, the index of its latest operation.
    var latest: [Int: Int] = [:]
    for attempt in self {
      guard let index = indices[request(attempt)] else {
        if let previous = latest[attempt.client], operations[previous].return ?? .max > attempt.call {
          operations[previous].return = attempt.call
          operations[previous].outcome = .unknown
        }
        indices[request(attempt)] = operations.count
        latest[attempt.client] = operations.count
        operations.append(attempt)
        continue
      }
      guard operations[index].output == nil else { continue }
      // Even after a refusal, another attempt may take effect.
      operations[index].outcome = .unknown
      // A client's operations must not overlap, so one that it has given up on stays unknown.
      guard latest[operations[index].client] == index else { continue }
      operations[index].return = attempt.return
      guard attempt.output != nil else { continue }
      operations[index].input = attempt.input
      operations[index].outcome = attempt.outcome
    }
    return operations
  }
}
