/// A record as Kafka clients see it.
public struct KafkaRecord: Sendable, Equatable {
  /// Its position in the partition. It has no meaning in a record that a client produces.
  public var offset: Int
  /// Nil if the record has no key.
  public var key: String?
  /// The payload.
  public var value: String

  /// Creates a record.
  public init(offset: Int = 0, key: String?, value: String) {
    self.offset = offset
    self.key = key
    self.value = value
  }
}

/// The outcome of appending one record.
public enum KafkaAppend: Sendable {
  /// The record is in the log, possibly in another partition than the client chose.
  case stored(partition: Int, offset: Int)
  /// The record is not in the log, and this attempt will never put it there.
  case notStored
  /// The log did not answer. `check` tries to find out what happened, and must be called before the next append.
  case unknown(check: @Sendable () async -> KafkaAppend)
}

/// A partitioned log that Kafka clients can use. An optional result is nil while the log does not answer.
public protocol KafkaLog: Sendable {
  /// The names of all topics.
  var topics: [String] { get }
  /// The number of partitions in each topic.
  var partitionCount: Int { get }
  /// The log's own consumer groups. Kafka clients can read their offsets, but cannot join or change them.
  var groups: [String] { get }
  /// From a partition's first offset to the one that its next record will get.
  func offsets(of topic: String, partition: Int) async -> Range<Int>?
  /// Some of a partition's records, from an offset on.
  func records(of topic: String, partition: Int, from offset: Int) async -> [KafkaRecord]?
  /// Stores a record.
  func append(_ record: KafkaRecord, to topic: String, partition: Int) async -> KafkaAppend
  /// The committed offsets of one of `groups`, by partition.
  func committedOffsets(of group: String, in topic: String) async -> [Int: Int]?
}
