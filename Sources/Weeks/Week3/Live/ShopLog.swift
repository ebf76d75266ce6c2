import Cluster
import LabKit
import Synchronization

/// The live shop's log, as Kafka clients see it.
final class ShopLog: KafkaLog {
  /// Every record of the log has a key. Those that begin with this stand for none.
  private static let noKey: String = "\0"
  private static let pollLimit: Int = 200

  let topics: [String] = [OrderEvent.topic, OrderEvent.returnsTopic]
  let partitionCount: Int = LogBounds.partitions
  let groups: [String] = Set((ConsumerGroup.payments + ConsumerGroup.inventory).map(\.name)).sorted()

  private let cluster: LiveCluster
  /// The log has no request for the end of a partition, so it is found by reading on from the last known one.
  private let ends: Mutex<[Partition: Int]> = Mutex([:])

  init(_ cluster: LiveCluster) { self.cluster = cluster }

  func offsets(of topic: String, partition number: Int) async -> Range<Int>? {
    let partition = Partition(topic, number)
    guard case .records(_, let start)? = await ask(.poll(partition, from: 0, limit: 0)) else { return nil }
    var end = max(start, ends.withLock { $0[partition] } ?? 0)
    while case .records(let records, let next)? = await ask(
      .poll(partition, from: end, limit: Self.pollLimit))
    {
      end = next
      guard records.count < Self.pollLimit else { continue }
      ends.withLock { $0[partition] = next }
      return start..<end
    }
    return nil
  }

  func records(of topic: String, partition: Int, from offset: Int) async -> [KafkaRecord]? {
    guard
      case .records(let records, _)? = await ask(
        .poll(Partition(topic, partition), from: offset, limit: Self.pollLimit))
    else { return nil }
    return records.map {
      KafkaRecord(
        offset: $0.offset, key: $0.key.hasPrefix(Self.noKey) ? nil : $0.key,
        value: ShopEvent.json(of: $0) ?? $0.value)
    }
  }

  func append(_ record: KafkaRecord, to topic: String, partition: Int) async -> (partition: Int, offset: Int)?
  {
    let event = ShopEvent.event(in: record.value)
    let key = event?.key ?? record.key ?? key(for: partition)
    guard
      case .appended(let place, let offset)? = await ask(
        .append(topic: topic, key: key, value: event?.value ?? record.value))
    else { return nil }
    return (place.number, offset)
  }

  func committedOffsets(of group: String, in topic: String) async -> [Int: Int]? {
    guard case .offsets(let offsets)? = await ask(.committed(ConsumerGroup(group, of: topic))) else {
      return nil
    }
    return offsets
  }

  /// A key that stands for none, and that the log hashes to this partition.
  private func key(for partition: Int) -> String {
    (0..<100).lazy.map { Self.noKey + "\($0)" }.first {
      stableHash($0) % UInt64(self.partitionCount) == partition
    } ?? Self.noKey
  }

  private func ask(_ request: LogRequest) async -> LogReply? { await cluster.ask(OrderShop.log, request) }
}
