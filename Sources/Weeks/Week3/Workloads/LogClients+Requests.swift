import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// A script's requests, each of which must succeed in time.
extension LogClients {
  @discardableResult
  func append(_ topic: String, key: String, value: String? = nil, through node: Int) throws -> (
    partition: Partition, offset: Int
  ) {
    func request() -> LogRequest {
      let new = newRecord(in: topic, key: key)
      return value.map { .append(topic: topic, key: key, value: $0) } ?? new
    }
    let reply = try perform(request(), through: node, "append through n\(node)")
    guard case .appended(let partition, let offset) = reply else {
      throw LabError("unexpected reply: \(reply)")
    }
    return (partition, offset)
  }

  /// Appends a record for each key, several at a time, and returns their partitions.
  @discardableResult
  func append(_ topic: String, keys: [String]) throws -> [Partition] {
    let batchSize = 16
    return try stride(from: 0, to: keys.count, by: batchSize).flatMap { first in
      let start = trial.nowMilliseconds
      let operations = keys[first...].prefix(batchSize).map {
        send(newRecord(in: topic, key: $0), to: anyBroker)
      }
      return try operations.map { operation in
        let node = operation.attempts[0].node
        let reply = try checker.requireSuccess(
          awaitReply(to: operation), to: operation.details.request, at: node,
          afterMilliseconds: trial.nowMilliseconds - start, limit: LogBounds.successMilliseconds,
          "append through n\(node)")
        guard case .appended(let partition, _) = reply else { throw LabError("unexpected reply: \(reply)") }
        return partition
      }
    }
  }

  @discardableResult
  func poll(_ partition: Partition, from: Int, limit: Int = 1_000, through node: Int) throws -> (
    records: [LogRecord], next: Int
  ) {
    let reply = try perform(
      .poll(partition, from: from, limit: limit), through: node, "poll of \(partition) through n\(node)")
    guard case .records(let records, let next) = reply else { throw LabError("unexpected reply: \(reply)") }
    return (records, next)
  }

  @discardableResult
  func join(_ group: ConsumerGroup, _ member: String, through node: Int) throws -> GroupView.Assignment {
    let reply = try perform(.join(group, member: member), through: node, "join of \(member) through n\(node)")
    guard case .assigned(let generation, let partitions) = reply else {
      throw LabError("unexpected reply: \(reply)")
    }
    return GroupView.Assignment(generation: generation, partitions: partitions)
  }

  func leave(_ group: ConsumerGroup, _ member: String, through node: Int) throws {
    try perform(.leave(group, member: member), through: node, "leave of \(member) through n\(node)")
  }

  @discardableResult
  func commit(
    _ group: ConsumerGroup, _ member: String, generation: Int, _ offsets: [Int: Int], through node: Int
  ) throws -> LogReply {
    try perform(
      .commit(group, member: member, generation: generation, offsets: offsets), through: node,
      "commit of \(member) through n\(node)")
  }

  func fetchOffsets(of group: ConsumerGroup, through node: Int) throws {
    try perform(.committed(group), through: node, "offset fetch for \(group) through n\(node)")
  }

  /// Returns the first offset that remains.
  func retain(_ partition: Partition, last: Int, through node: Int) throws -> Int {
    let reply = try perform(
      .retain(partition, last: last), through: node, "retention of \(partition) through n\(node)")
    guard case .retained(let offset) = reply else { throw LabError("unexpected reply: \(reply)") }
    return offset
  }

  /// Appends a record, which must be answered at once.
  func place(_ key: String, through node: Int) throws {
    let request = send(newRecord(in: "orders", key: key), to: node).attempts[0]
    _ = try trial.advance(until: { request.isAnswered }, withinMilliseconds: LogBounds.placingMilliseconds)
    try handleEvents()
    try checker.requireOwnerFound(of: key, by: request)
  }

  /// Lets time pass, and handles what is answered meanwhile. No client gets a turn.
  func advance(milliseconds: Int) throws {
    try trial.advance(milliseconds: milliseconds)
    try handleEvents()
  }

  @discardableResult
  private func perform(
    _ request: @autoclosure () -> LogRequest, through node: Int, _ description: @autoclosure () -> Text
  ) throws -> LogReply {
    let start = trial.nowMilliseconds
    let limit = expectsDelays ? 15_000 : LogBounds.successMilliseconds
    var operation = send(request(), to: node)
    var reply = try awaitReply(to: operation)
    while expectsDelays, reply == .unknown, trial.nowMilliseconds - start < limit {
      try advance(milliseconds: 100)
      operation = send(request(), to: node)
      reply = try awaitReply(to: operation)
    }
    return try checker.requireSuccess(
      reply, to: operation.details.request, at: node, afterMilliseconds: trial.nowMilliseconds - start,
      limit: limit,
      description())
  }
}
