import LabKit

/// Where one view places the keys.
struct Topology: Hashable {
  let view: MembershipView
  private let current: HashRing
  private let next: HashRing?

  init(_ view: MembershipView) {
    self.view = view
    current = HashRing(members: view.members)
    next = view.next.map(HashRing.init(members:))
  }

  var nodes: [NodeID] { Set(view.members + (view.next ?? [])).sorted() }

  func replicas(of key: String) -> [NodeID] { current.preferenceList(for: key, count: StoreBounds.replicas) }

  /// The replicas once the open change, if any, is closed.
  func finalReplicas(of key: String) -> [NodeID] {
    (next ?? current).preferenceList(for: key, count: StoreBounds.replicas)
  }

  func lists(of key: String) -> [[NodeID]] {
    next == nil ? [replicas(of: key)] : [replicas(of: key), finalReplicas(of: key)]
  }

  /// The nodes on any of the key's lists.
  func owners(of key: String) -> [NodeID] {
    next == nil ? replicas(of: key) : Set(lists(of: key).joined()).sorted()
  }
}
