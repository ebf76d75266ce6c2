import LabKit

/// A consistent-hash ring with virtual nodes (Karger and others, 1997; DeCandia and others, 2007, 4.2).
public struct HashRing: Placement {
  let hash: PlacementHash

  public init(hash: PlacementHash) { self.hash = hash }

  /// Adds a node, or changes its weight if it is already present.
  public mutating func add(_ node: NodeID, weight: Int) {
    notImplemented()
  }

  /// Removes a node. Does nothing if it is not present.
  public mutating func remove(_ node: NodeID) {
    notImplemented()
  }

  /// The node that owns a key, or nil if the ring is empty.
  public func owner(of key: String) -> NodeID? {
    notImplemented()
  }

  /// The `count` distinct nodes that hold a key's replicas, the owner first; all nodes if there are fewer.
  public func preferenceList(for key: String, count: Int) -> [NodeID] {
    notImplemented()
  }
}
