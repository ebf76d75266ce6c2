import LabKit

/// Delivers hints and transfers, in one batch per receiver.
extension StoreServer {
  /// An owner owes a record to the new owners, and any other holder owes it to all replicas.
  mutating func planPushes() {
    owed = [:]
    for key in records.keys {
      var targets = Set(topology.finalReplicas(of: key))
      if owns(key) { targets.subtract(topology.replicas(of: key) + [id]) }
      if !targets.isEmpty { owed[key] = targets }
    }
  }

  func push(_ context: inout Context<Self>) {
    var batches: [NodeID: [Entry]] = [:]
    for (key, nodes) in owed.sorted(by: { $0.key < $1.key }) {
      for node in nodes { batches[node, default: []].append(Entry(key: key, record: record(of: key))) }
    }
    for (node, entries) in batches.sorted(by: { $0.key < $1.key }) {
      send(.push(entries), to: node, &context)
    }
  }

  mutating func receivePush(_ entries: [Entry], from sender: NodeID, _ context: inout Context<Self>) {
    var digests: [String: UInt64] = [:]
    for entry in entries {
      save(entry.record, of: entry.key, &context)
      digests[entry.key] = stableHash(of: entry.record)
    }
    send(.pushed(digests), to: sender, &context)
  }

  mutating func receivePushed(
    _ digests: [String: UInt64], from sender: NodeID, _ context: inout Context<Self>
  ) {
    for key in digests.keys.sorted() {
      // A hint must be confirmed as it is now. An owner's later writes reach the new owners through the joint quorum.
      let isHint = !owns(key)
      if isHint, stableHash(of: record(of: key)) != digests[key] { continue }
      owed[key]?.remove(sender)
      guard owed[key]?.isEmpty == true else { continue }
      owed[key] = nil
      if isHint { drop(key, &context) }
    }
    replyIfSettled(&context)
  }
}
