import LabKit

/// What runs on one node of a live cluster.
///
/// A program expects the provided nodes of its stage at fixed numbers. When several programs share a cluster, each keeps its
/// own numbering, and the cluster translates the senders and receivers of messages.
struct NodePlacement: Sendable {
  /// `ClusterPlan.member`, or the name of a provided node.
  let kind: String
  /// The service that the node is an instance of, if the cluster has several.
  let service: String?
  let configuration: WorldConfiguration
  /// The cluster's number for the program's n1, n2 and so on.
  let peers: [Int]

  /// The number by which this node's program knows a node of the cluster.
  func ownNumber(of node: Int) -> Int? { peers.firstIndex(of: node).map { $0 + 1 } }

  /// The node of the cluster that this node's program means by a number.
  func clusterNumber(of node: Int) -> Int? { peers.indices.contains(node - 1) ? peers[node - 1] : nil }

  /// The main program's provided nodes and members, and then each companion with the provided nodes that only it needs.
  static func all(for service: any LiveService, members: Int) -> [NodePlacement] {
    func given(beside program: String) -> [String] { GivenNodes.beside(program).map(\.name) }
    var nodes: [(kind: String, program: String)] = []
    var peers: [String: [Int]] = [:]
    for program in [service.program] + service.companions {
      let isMain = program == service.program
      for kind in given(beside: program) + Array(repeating: ClusterPlan.member, count: isMain ? members : 1) {
        let shared = isMain || kind == ClusterPlan.member ? nil : nodes.firstIndex { $0.kind == kind }
        if shared == nil { nodes.append((kind, program)) }
        peers[program, default: []].append(shared.map { $0 + 1 } ?? nodes.count)
      }
    }
    // The main program's provided nodes also serve the companions.
    peers[service.program] = Array(1...nodes.count)
    let seed = UInt64.random(in: .min ... .max)
    return nodes.map { kind, program in
      let peers = peers[program] ?? []
      return NodePlacement(
        kind: kind, service: kind != ClusterPlan.member ? kind : nodes.count > members ? program : nil,
        configuration: WorldConfiguration(
          seed: seed, nodes: peers.count, firstMembers: program == service.program ? members : 1,
          program: program),
        peers: peers)
    }
  }
}
