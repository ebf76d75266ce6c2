import LabKit

/// Rendezvous hashing: the nodes with the highest scores for a key hold it. A node of weight w takes the best of w scores.
public struct HashRing: Placement {
  private let hash: PlacementHash
  private var seeds: [NodeID: [UInt64]] = [:]

  /// Creates a placement without nodes.
  public init(hash: PlacementHash) { self.hash = hash }

  init(members: [NodeID]) {
    self.init(hash: PlacementHash())
    for node in members { add(node, weight: 1) }
  }

  /// Adds a node, or changes its weight.
  public mutating func add(_ node: NodeID, weight: Int) {
    seeds[node] = (0..<weight).map { hash("\(node)/\($0)") }
  }

  /// Removes a node if it is present.
  public mutating func remove(_ node: NodeID) {
    seeds[node] = nil
  }

  /// The node with the highest score.
  public func owner(of key: String) -> NodeID? {
    preferenceList(for: key, count: 1).first
  }

  /// The nodes with the highest scores, best first.
  public func preferenceList(for key: String, count: Int) -> [NodeID] {
    let position = mix(hash(key))
    var scores: [(score: UInt64, node: NodeID)] = []
    for (node, nodeSeeds) in seeds {
      scores.append((nodeSeeds.reduce(0) { max($0, mix($1 ^ position)) }, node))
    }
    scores.sort { $0 > $1 }
    return scores.prefix(count).map { $0.node }
  }

  /// The finaliser of SplitMix64.
  private func mix(_ value: UInt64) -> UInt64 {
    var bits = (value ^ (value >> 30)) &* 0xbf58_476d_1ce4_e5b9
    bits = (bits ^ (bits >> 27)) &* 0x94d0_49bb_1331_11eb
    return bits ^ (bits >> 31)
  }
}
