import Checkers
import LabKit

/// A partition with records that a consumer group has not committed.
package struct ConsumerLag {
  private let group: ConsumerGroup
  private let partition: Partition
  private let records: [LogRecord]
  private let committed: Int?
  private let lastOffset: Int

  /// Returns nil if the group has committed all of the partition's records.
  package init?(_ group: ConsumerGroup, partition: Int, records: [LogRecord], committed: Int?) {
    guard let last = records.last, committed ?? 0 <= last.offset else { return nil }
    self.group = group
    self.partition = Partition(group.topic, partition)
    self.records = records
    self.committed = committed
    lastOffset = last.offset
  }

  var subjects: [Subject] { [Subject(.partition, partition), Subject(.group, group)] }

  var expected: Text { "a commit of offset \(lastOffset + 1) for \(partition)" }

  var text: Text {
    "\(partition.topic)/\(partition.number) holds records up to offset \(lastOffset). "
      + (committed.map { "The committed offset of group \(group.name) is \($0)." }
        ?? "Group \(group.name) has committed none of them.")
  }

  /// The violation with this lag as its cause; nil unless an event of one of the orders is uncommitted and no duplicate.
  package func explaining(_ violation: Violation, orders: Set<String>) -> Violation? {
    let next = committed ?? 0
    let consumed = Set(records.filter { $0.offset < next }.map(\.value))
    guard let record = records.first(where: { orders.contains($0.key) && !consumed.contains($0.value) })
    else { return nil }
    var violation = violation
    violation.seen += """
       The consumer is stuck in \(partition): it has committed nothing from offset \(next) on, and an event \
      of \(record.key) is at offset \(record.offset).
      """
    violation.expected =
      "the consumer keeps polling \(partition), processes its records and commits offset \(lastOffset + 1)"
    violation.subjects = subjects + [Subject(.order, record.key)]
    return violation
  }
}
