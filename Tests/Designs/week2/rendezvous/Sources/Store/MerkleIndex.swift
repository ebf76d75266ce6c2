import LabKit

/// One Merkle tree per peer, over the keys shared with it. The root has index 0, and the levels follow in order.
struct MerkleIndex: Hashable {
  static let firstLeaf: Int = 1 + fanOut + fanOut * fanOut
  private static let fanOut: Int = 16
  private static let leafCount: UInt64 = UInt64(fanOut * fanOut * fanOut)

  private var trees: [NodeID: [Int: UInt64]] = [:]
  private var leafKeys: [Int: Set<String>] = [:]
  private var recordDigests: [String: UInt64] = [:]

  var peers: [NodeID] { trees.keys.sorted() }

  static func children(of index: Int) -> ClosedRange<Int> { (fanOut * index + 1)...(fanOut * index + fanOut) }

  func digest(at index: Int, for peer: NodeID) -> UInt64 { trees[peer]?[index] ?? 0 }

  func keys(in leaves: [Int]) -> [String] { leaves.flatMap { leafKeys[$0, default: []].sorted() } }

  mutating func update(_ entry: Entry, sharedWith peers: [NodeID]) {
    let digest = stableHash(of: entry)
    let change = digest ^ (recordDigests.updateValue(digest, forKey: entry.key) ?? 0)
    let leaf = Self.firstLeaf + Int(stableHash(entry.key) % Self.leafCount)
    leafKeys[leaf, default: []].insert(entry.key)
    for index in sequence(first: leaf, next: { $0 == 0 ? nil : ($0 - 1) / Self.fanOut }) {
      for peer in peers { trees[peer, default: [:]][index, default: 0] ^= change }
    }
  }
}
