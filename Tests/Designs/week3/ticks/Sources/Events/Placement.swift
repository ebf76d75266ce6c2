import LabKit

/// Spreads partitions over the brokers. All groups of a topic have one coordinator.
struct Placement: Hashable {
  let brokers: [NodeID]

  static func partition(of key: String, in topic: String) -> Partition {
    Partition(topic, Int(stableHash(key) % UInt64(LogBounds.partitions)))
  }

  func coordinator(of topic: String) -> NodeID { broker(stableHash("groups of " + topic)) }

  func owner(of request: LogRequest) -> NodeID {
    switch request {
    case .append(let topic, let key, _): owner(of: Self.partition(of: key, in: topic))
    case .poll(let partition, _, _), .retain(let partition, _): owner(of: partition)
    case .join(let group, _), .leave(let group, _), .commit(let group, _, _, _), .committed(let group):
      coordinator(of: group.topic)
    }
  }

  private func owner(of partition: Partition) -> NodeID {
    broker(stableHash(partition.topic) &+ UInt64(partition.number.magnitude))
  }

  private func broker(_ hash: UInt64) -> NodeID { brokers[Int(hash % UInt64(brokers.count))] }
}
