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

/// A partitioned log that Kafka clients can use. Each function returns nil while the log does not answer.
public protocol KafkaLog: Sendable {
  /// The names of all topics.
  var topics: [String] { get }
  /// The number of partitions in each topic.
  var partitionCount: Int { get }
  /// The names of the consumer groups to list.
  var groups: [String] { get }
  /// From a partition's first offset to the one that its next record will get.
  func offsets(of topic: String, partition: Int) async -> Range<Int>?
  /// Some of a partition's records, from an offset on.
  func records(of topic: String, partition: Int, from offset: Int) async -> [KafkaRecord]?
  /// Stores a record and returns where it is, which may be another partition than the client chose.
  func append(_ record: KafkaRecord, to topic: String, partition: Int) async -> (partition: Int, offset: Int)?
  /// A group's committed offsets, by partition.
  func committedOffsets(of group: String, in topic: String) async -> [Int: Int]?
}
