/// The dependencies between transactions, as constraints on the order of their snapshots and commits.
///
/// A transaction reads at its snapshot and writes at its commit. Under snapshot isolation these are two nodes, and under
/// serializability they are one. Commits and auxiliary nodes keep their numbers from the dependency graph.
struct EventGraph {
  let nodes: Int
  /// The dependencies under their own indices, and then an edge from each separate snapshot to its commit.
  private(set) var from: [Int32]
  private(set) var to: [Int32]
  private let transactions: Int32
  private let snapshotOffset: Int32

  init(_ edges: DependencyEdges, separatesSnapshots: Bool) {
    transactions = Int32(edges.transactions)
    snapshotOffset = separatesSnapshots ? Int32(edges.nodes) : 0
    nodes = edges.nodes + (separatesSnapshots ? edges.transactions : 0)
    (from, to) = (edges.from, edges.to)
    guard separatesSnapshots else { return }

    // The links out of an auxiliary node continue the edges that lead into it.
    var continuesAntiDependency: [Bool] = Array(repeating: false, count: edges.nodes)
    for edge in from.indices where edges.kind[edge] == .readWrite && to[edge] >= transactions {
      continuesAntiDependency[Int(to[edge])] = true
    }
    for edge in from.indices {
      if edges.kind[edge] == .readWrite {
        from[edge] = snapshot(of: from[edge])
      } else if to[edge] < transactions, !continuesAntiDependency[Int(from[edge])] {
        to[edge] = snapshot(of: to[edge])
      }
    }
    from += (0..<transactions).map(snapshot)
    to += 0..<transactions
  }

  func snapshot(of transaction: Int32) -> Int32 { snapshotOffset + transaction }

  /// The transaction whose snapshot a node is, if any.
  func transaction(readingAt node: Int32) -> Int32? {
    node >= snapshotOffset && node - snapshotOffset < transactions ? node - snapshotOffset : nil
  }

  /// The transaction whose commit a node is, if any.
  func transaction(committingAt node: Int32) -> Int32? { node < transactions ? node : nil }
}
