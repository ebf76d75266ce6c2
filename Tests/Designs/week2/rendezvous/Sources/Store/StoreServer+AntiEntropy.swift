import LabKit

/// Compares Merkle trees level by level, and exchanges the records of the leaves that differ.
extension StoreServer {
  mutating func resetIndex() {
    index = MerkleIndex()
    dirtyKeys = Set(records.keys)
  }

  private mutating func refreshIndex() {
    for key in dirtyKeys {
      let owners = topology.owners(of: key)
      guard owners.contains(id) else { continue }
      index.update(Entry(key: key, record: record(of: key)), sharedWith: owners.filter { $0 != id })
    }
    dirtyKeys = []
  }

  mutating func sendRootDigests(_ context: inout Context<Self>) {
    refreshIndex()
    for peer in index.peers { send(.compare([0: index.digest(at: 0, for: peer)]), to: peer, &context) }
  }

  mutating func receiveCompare(_ digests: [Int: UInt64], from peer: NodeID, _ context: inout Context<Self>) {
    refreshIndex()
    let different = digests.keys.sorted().filter { digests[$0] != index.digest(at: $0, for: peer) }
    guard let first = different.first else { return }
    if first >= MerkleIndex.firstLeaf {
      return send(.leaves(different, entries(in: different, sharedWith: peer)), to: peer, &context)
    }
    let children = different.flatMap(MerkleIndex.children).map { ($0, index.digest(at: $0, for: peer)) }
    send(.compare(Dictionary(uniqueKeysWithValues: children)), to: peer, &context)
  }

  mutating func receiveLeaves(
    _ leaves: [Int], _ received: [Entry], from peer: NodeID, _ context: inout Context<Self>
  ) {
    for entry in received { save(entry.record, of: entry.key, &context) }
    let known = Set(received)
    let newer = entries(in: leaves, sharedWith: peer).filter { !known.contains($0) }
    if !newer.isEmpty { send(.repair(newer), to: peer, &context) }
  }

  private func entries(in leaves: [Int], sharedWith peer: NodeID) -> [Entry] {
    index.keys(in: leaves).filter { topology.owners(of: $0).contains(peer) }.map {
      Entry(key: $0, record: record(of: $0))
    }
  }
}
