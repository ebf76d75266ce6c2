import LabKit
import Store
import Testing

/// The tests that `lab next` runs for the steps of 2B.
@Suite(.serialized) struct Steps2B {
  private func shown(_ node: NodeID?) -> String { node?.description ?? "nil" }

  @Test func keysMoveOnlyToANewNode() throws {
    var ring = HashRing(hash: PlacementHash())
    var owner = ring.owner(of: "user1")
    try #require(owner == nil, "an empty ring must have no owner, but returned \(shown(owner))")
    var owners: [String: NodeID] = [:]
    for node in (1...8).map({ NodeID($0) }) {
      ring.add(node, weight: 1)
      for key in (1...500).map({ "user\($0)" }) {
        let allowed = [owners[key], node].compactMap { $0 }
        owner = ring.owner(of: key)
        try #require(
          allowed.contains { $0 == owner },
          "after \(node) joined, the owner of \(key) must be one of \(allowed), but is \(shown(owner))")
        owners[key] = owner
      }
    }
    #expect(Set(owners.values).count > 1, "8 nodes must share the keys, but \(shown(owner)) owns them all")
  }
}
