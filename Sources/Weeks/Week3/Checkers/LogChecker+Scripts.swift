import Checkers
import LabKit
import Runner
import Workloads

/// What stage 3A's scripts and goals require of single requests.
extension LogChecker {
  /// Returns the reply, if it is a success that came in time.
  func requireSuccess(
    _ reply: LogReply?, to request: LogRequest, at node: Int, afterMilliseconds elapsed: Int, limit: Int,
    _ description: @autoclosure () -> Text
  ) throws -> LogReply {
    let hasFailed = reply == nil || reply == .unknown
    if let reply, !hasFailed, elapsed <= limit { return reply }
    throw violation(
      .requestSucceedsInTime,
      "All nodes are reachable, so a request must succeed within \(limit) ms. "
        + (hasFailed
          ? "The request (\(description())) did not succeed."
          : "The request (\(description())) took \(elapsed) ms."),
      about: request.subjects, at: [node])
  }

  func requireAppends(_ count: Int, acknowledged: Int, withinMilliseconds limit: Int) throws {
    try require(
      acknowledged >= count, .appendsSucceed,
      "Only \(acknowledged) of \(count) appends succeeded in \(limit / 1_000) s without faults.",
      about: lastUnknown?.details.request.subjects ?? [], at: lastUnknown.map { [$0.node] })
  }

  /// Nodes that disagree on a key's owner forward its append forever.
  func requireOwnerFound(of key: String, by request: SentRequest) throws {
    try require(
      request.isAnswered, .allNodesAgreeOnThePartitionOwner,
      """
      n\(request.node) did not answer an append with key \(key) within \(LogBounds.placingMilliseconds) ms, \
      although no node is down. Check whether the nodes disagree on the owner and forward the request \
      in a loop.
      """, about: [Subject(.key, key)], at: [request.node])
  }

  /// Two requests with the same key and value are two records.
  func requireTwoRecords(of value: String, in partition: Partition, offsets: (first: Int, second: Int)) throws
  {
    try require(
      offsets.second > offsets.first,
      .offsetsIncrease.headed(
        "Each append gets a new, higher offset",
        rule: "Each append request adds a record, even if it has the same key and value as an earlier one."),
      "A client appended \(value) to \(partition) twice, and got the offsets \(offsets.first) and \(offsets.second).",
      about: [Subject(.value, value), Subject(.partition, partition)])
  }

  /// Requires the appends of many different keys to have used every partition.
  func requireAllPartitions(of topic: String, among used: [Partition]) throws {
    let partitions = (0..<LogBounds.partitions).map { Partition(topic, $0) }
    guard let unused = partitions.first(where: { !used.contains($0) }) else { return }
    throw violation(
      .keysAreSpreadAcrossPartitions,
      "Clients appended records with \(used.count) different keys to \(topic), but none of them went to \(unused).",
      about: [Subject(.partition, unused)])
  }

  /// Requires a poll at a record's offset to have returned it as it was appended.
  func requireUnchanged(_ record: LogRecord, of partition: Partition, in found: [LogRecord]) throws {
    let subjects = [Subject(.partition, partition)]
    guard let first = found.first, first.offset == record.offset else {
      throw violation(
        .acknowledgedRecordsAreDurable,
        "The log acknowledged \(record.text) at offset \(record.offset) of \(partition). After a restart, a poll did not return it.",
        about: subjects)
    }
    try require(
      first == record, .noRecordIsInvented,
      "The log acknowledged \(record.text) at offset \(record.offset) of \(partition). After a restart, a poll returned \(first.text).",
      about: subjects)
  }

  /// Requires that a node has served one of some polls while another node was down. `nodes` begins with the former.
  func requireAvailablePartition(_ isServed: Bool, amongPolls count: Int, nodes: [Int]) throws {
    try require(
      isServed, .partitionsAreSpreadAcrossNodes,
      "Only one node is down, but n\(nodes[0]) could not serve a poll of any of the \(count) partitions.",
      at: nodes)
  }

  /// Requires a retention to have kept the last records and the unconsumed ones, and no others.
  ///
  /// - Returns: Whether a group has kept records from deletion.
  func requireRetention(
    of partition: Partition, last: Int, from firstOffset: Int, before: [LogRecord], after: [LogRecord]
  ) throws -> Bool {
    let joined = groups.filter { $0.key.topic == partition.topic && !$0.value.joins.isEmpty }.values
    let unconsumedCounts = joined.map { group in
      let known = group.commits.filter { $0.end == .committed }.map(\.offsets) + group.fetches.map(\.offsets)
      let consumed = known.compactMap { $0[partition.number] }.max() ?? 0
      return before.count { $0.offset >= consumed }
    }
    let unconsumed = unconsumedCounts.max() ?? 0
    let kept = before.suffix(max(last, unconsumed))
    try require(
      after == Array(kept) && after.allSatisfy { $0.offset >= firstOffset },
      .retentionKeepsExactlyTheRequiredRecords,
      """
      Retention had to keep the last \(last) records of \(partition) and the \(unconsumed) that \
      a group has not consumed. It kept \(after.count) of \(before.count) records.
      """ + (after.first.map { " The first remaining offset is \($0.offset)." } ?? ""),
      expected: kept.first.map { "the records from offset \($0.offset) on remain, and no others" }
        ?? "no record remains",
      about: [Subject(.partition, partition)])
    return unconsumed > last
  }

  /// Requires a poll to have found a record that was appended after a group had joined.
  func requireUnconsumedRecord(
    at offset: Int, of partition: Partition, in found: [LogRecord], group: ConsumerGroup
  ) throws {
    try require(
      found.first?.offset == offset, .retentionKeepsUnconsumedRecords,
      """
      A record was appended at offset \(offset) of \(partition) after a group had joined. The group has \
      committed nothing, but the record is gone. A delayed retention request from before the join \
      deleted it.
      """, about: [Subject(.partition, partition), Subject(.group, group)])
  }
}

extension LogRecord {
  fileprivate var text: Text { "the key \(Self.quoted(key)) with the value \(Self.quoted(value))" }

  private static func quoted(_ text: String) -> Text {
    let start = String(text.prefix(24)).debugDescription
    return text.count > 24 ? "\(start)… (\(text.count) characters)" : Text(verbatim: start)
  }
}
