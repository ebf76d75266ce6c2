import LabKit

/// The cluster as one node sees it, and the sizes of its quorums.
struct Membership: Hashable, Sendable {
  let id: NodeID
  let members: [NodeID]

  var peers: [NodeID] { members.filter { $0 != id } }
  var maxFaulty: Int { (members.count - 1) / 3 }
  /// So many nodes include a correct one.
  var weakQuorum: Int { maxFaulty + 1 }
  /// So many nodes include a weak quorum of correct ones.
  var strongQuorum: Int { 2 * maxFaulty + 1 }
  /// Two sets of this size share a correct node, in a cluster of any size.
  var echoQuorum: Int { (members.count + maxFaulty) / 2 + 1 }

  func primary(of view: Int) -> NodeID { members[view % members.count] }
}
