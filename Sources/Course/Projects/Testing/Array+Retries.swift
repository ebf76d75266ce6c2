import Checkers

extension Requirement {
  package static let retriesGetTheSameResult = Requirement(
    "retries-get-the-same-result", stage: nil, title: "A retry gets the same result",
    sentence: "A write takes effect once, so all successful replies to its attempts report the same result.")
}

extension Array {
  /// Turns attempts, in the order of their calls, into operations that account for every successful reply.
  ///
  /// One client's equal writes are one operation, which lasts from the first attempt to the earliest success. Its equal reads
  /// belong together only until it sends another request, and each of their results must fit between the first attempt and
  /// its own reply. The operations of a client may overlap.
  ///
  /// - Throws: A `Violation` if a write has two results.
  package func mergingRetries<Input, Output>(
    by request: (Element) -> [UInt8], isRead: (Element) -> Bool, result: (Element) -> some Equatable
  ) throws(Violation) -> [Element] where Element == Operation<Input, Output> {
    // A refused attempt may not say what it was to write.
    let writes = Set(filter { !isRead($0) }.map(request))
    var operations: [Element] = []
    for attempts in groupedByOperation(request: request, writes: writes) {
      var successes: [Element] = []
      for reply in attempts.filter({ $0.output != nil }).sorted(by: { $0.return ?? .max < $1.return ?? .max })
      where !successes.contains(where: { result($0) == result(reply) }) {
        successes.append(reply)
      }
      if successes.count > 1, writes.contains(request(attempts[0])) {
        throw Violation(
          .retriesGetTheSameResult,
          seen: "Client \(attempts[0].client) repeated a write, and got two different results.",
          witnesses: successes.prefix(2).map(\.witness))
      }
      let undecided = attempts.last { if case .unknown = $0.outcome { true } else { false } }
      for var operation in successes.isEmpty ? [undecided ?? attempts[attempts.count - 1]] : successes {
        operation.call = attempts[0].call
        operations.append(operation)
      }
    }
    return operations
  }

  private func groupedByOperation<Input, Output>(request: (Element) -> [UInt8], writes: Set<[UInt8]>)
    -> [[Element]] where Element == Operation<Input, Output>
  {
    var groups: [[Element]] = []
    // Both are by client: the group of each of its requests, and its latest request.
    var indices: [Int: [[UInt8]: Int]] = [:]
    var latest: [Int: [UInt8]] = [:]
    for attempt in self {
      let body = request(attempt)
      let isConsecutive = latest.updateValue(body, forKey: attempt.client) == body
      if let index = indices[attempt.client]?[body], isConsecutive || writes.contains(body) {
        groups[index].append(attempt)
      } else {
        indices[attempt.client, default: [:]][body] = groups.count
        groups.append([attempt])
      }
    }
    return groups
  }
}
