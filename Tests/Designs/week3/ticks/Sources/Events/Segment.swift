import LabKit

/// The retained records of a partition.
struct Segment: Hashable, Codable {
  let partition: Partition
  /// The offset of the first retained record.
  var base: Int = 0
  var records: [LogRecord] = []

  var end: Int { base + records.count }

  mutating func append(key: String, value: String) -> LogReply {
    let offset = end
    records.append(LogRecord(offset: offset, key: key, value: value))
    return .appended(partition, offset: offset)
  }

  func poll(from offset: Int, limit: Int) -> LogReply {
    let found = Array(records.drop { $0.offset < offset }.prefix(limit))
    return .records(found, next: found.last.map { $0.offset + 1 } ?? offset)
  }

  mutating func drop(before offset: Int) {
    records.removeAll { $0.offset < offset }
    base = max(base, offset)
  }
}
