import Kafka
import LabKit
import Synchronization

/// The live shop's log, as Kafka clients see it.
package final class ShopLog: KafkaLog {
  /// Every record of the log has a key. Those that begin with this stand for none.
  private static let noKey: String = "\0"
  private static let pollLimit: Int = 200

  package let topics: [String] = [OrderEvent.topic, OrderEvent.returnsTopic]
  package let partitionCount: Int = LogBounds.partitions
  package let groups: [String] = Set((ConsumerGroup.payments + ConsumerGroup.inventory).map(\.name)).sorted()

  private let ask: @Sendable (LogRequest) async -> LogReply?
  /// The log has no request for the end of a partition, so it is found by reading on from the last known one.
  private let ends: Mutex<[Partition: Int]> = Mutex([:])

  /// `ask` sends a request to the log's node, and returns nil if that does not answer.
  package init(ask: @escaping @Sendable (LogRequest) async -> LogReply?) { self.ask = ask }

  package func offsets(of topic: String, partition number: Int) async -> Range<Int>? {
    let partition = Partition(topic, number)
    guard case .records(_, let start)? = await ask(.poll(partition, from: 0, limit: 0)) else { return nil }
    return await end(of: partition).map { start..<max(start, $0) }
  }

  private func end(of partition: Partition) async -> Int? {
    var end = ends.withLock { $0[partition] } ?? 0
    while case .records(let records, let next)? = await ask(
      .poll(partition, from: end, limit: Self.pollLimit))
    {
      end = next
      guard records.count < Self.pollLimit else { continue }
      ends.withLock { $0[partition] = next }
      return end
    }
    return nil
  }

  package func records(of topic: String, partition: Int, from offset: Int) async -> [KafkaRecord]? {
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

  package func append(_ record: KafkaRecord, to topic: String, partition: Int) async -> KafkaAppend {
    let event = ShopEvent.event(in: record.value)
    let key = event?.key ?? record.key ?? key(for: partition)
    let target = Partition(topic, self.partition(of: key))
    guard let end = await end(of: target) else { return .notStored }
    let value = event?.value ?? record.value
    guard case .appended(let place, let offset)? = await ask(.append(topic: topic, key: key, value: value))
    else {
      return .unknown { await self.find(key: key, value: value, in: target, from: end) }
    }
    return .stored(partition: place.number, offset: offset)
  }

  /// The outcome of an append that got no answer. The log's node handles requests in order and loses the waiting ones when
  /// it crashes, so a record that a later poll does not find will never be stored.
  private func find(key: String, value: String, in partition: Partition, from start: Int) async -> KafkaAppend
  {
    var offset = start
    while case .records(let records, let next)? = await ask(
      .poll(partition, from: offset, limit: Self.pollLimit))
    {
      if let found = records.first(where: { $0.key == key && $0.value == value }) {
        return .stored(partition: partition.number, offset: found.offset)
      }
      if records.isEmpty { return .notStored }
      offset = next
    }
    return .unknown { await self.find(key: key, value: value, in: partition, from: start) }
  }

  package func committedOffsets(of group: String, in topic: String) async -> [Int: Int]? {
    guard case .offsets(let offsets)? = await ask(.committed(ConsumerGroup(group, of: topic))) else {
      return nil
    }
    return offsets
  }

  /// A key that stands for none, and that the log hashes to this partition.
  private func key(for partition: Int) -> String {
    (0..<100).lazy.map { Self.noKey + "\($0)" }.first { self.partition(of: $0) == partition } ?? Self.noKey
  }

  private func partition(of key: String) -> Int { Int(stableHash(key) % UInt64(partitionCount)) }
}
