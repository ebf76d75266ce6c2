/// A topological order of an acyclic graph, which stays valid while edges are added and retracted.
///
/// Adding an edge rearranges only the nodes between its ends (Marchetti-Spaccamela, Nanni and Rohnert 1996).
struct TopologicalOrder {
  /// The requirement that one node comes before another.
  struct Edge {
    let from: Int32
    let to: Int32
  }

  /// The guesses that an edge depends on. A guess is named by the index of the edge that made it.
  typealias Guesses = Set<Int>

  /// The nodes in their current order.
  private(set) var nodes: [Int32] = []
  /// Every edge that was added, including the retracted ones.
  private(set) var added: [(edge: Edge, guesses: Guesses)] = []
  /// The number of nodes and edges visited so far.
  private(set) var work: Int = 0

  private let predecessors: DirectedGraph
  private var positions: [Int32]
  /// For each node, the indices of the added edges into it that are not retracted.
  private var addedInto: [[Int]]
  /// The indices of the edges that depend on a guess and are not retracted, ascending.
  private var retractable: [Int] = []
  /// For each node, the last traversal that reached it, and the last guessed edge on the way there.
  private var visits: [(traversal: Int32, trail: Int32)]
  private var traversal: Int32 = 0

  /// Follows `preferred` as far as possible: a node comes earlier only if an earlier node depends on it.
  init(_ graph: EventGraph, preferred: [Int32]) {
    predecessors = DirectedGraph(nodes: graph.nodes, from: graph.to, to: graph.from)
    positions = Array(repeating: -1, count: graph.nodes)
    addedInto = Array(repeating: [], count: graph.nodes)
    visits = Array(repeating: (0, -1), count: graph.nodes)
    var nextSlots: [Int32] = predecessors.rows
    var stack: [Int32] = (preferred + (0..<Int32(graph.nodes))).reversed()
    while let top = stack.last {
      let node: Int = Int(top)
      if nextSlots[node] < predecessors.rows[node + 1] {
        stack.append(predecessors.targets[Int(nextSlots[node])])
        nextSlots[node] += 1
      } else {
        stack.removeLast()
        guard positions[node] < 0 else { continue }
        positions[node] = Int32(nodes.count)
        nodes.append(top)
      }
    }
  }

  func position(of node: Int32) -> Int { Int(positions[Int(node)]) }

  /// The guesses on a cycle that the edge would close, or nil if it would close none.
  mutating func guesses(against edge: Edge) -> Guesses? {
    traversal += 1
    let start: Int = position(of: edge.to)
    // Edges that depend on guesses are followed last, so that the cycle has few of them.
    var deferred: [(index: Int, trail: Int32)] = []
    var nextDeferred: Int = 0
    var stack: [Int32] = []
    func visit(_ node: Int32, trail: Int32) {
      work += 1
      guard position(of: node) >= start, !wasVisited(node) else { return }
      visits[Int(node)] = (traversal, trail)
      stack.append(node)
    }

    visit(edge.from, trail: -1)
    while !wasVisited(edge.to) {
      if let node = stack.popLast().map(Int.init) {
        let trail: Int32 = visits[node].trail
        for slot in predecessors.rows[node]..<predecessors.rows[node + 1] {
          visit(predecessors.targets[Int(slot)], trail: trail)
        }
        for index in addedInto[node] {
          if added[index].guesses.isEmpty {
            visit(added[index].edge.from, trail: trail)
          } else {
            deferred.append((index, trail))
          }
        }
      } else if nextDeferred < deferred.count {
        visit(added[deferred[nextDeferred].index].edge.from, trail: Int32(nextDeferred))
        nextDeferred += 1
      } else {
        return nil
      }
    }
    var guesses: Guesses = []
    var trail: Int32 = visits[Int(edge.to)].trail
    while trail >= 0 {
      guesses.formUnion(added[deferred[Int(trail)].index].guesses)
      work += guesses.count
      trail = deferred[Int(trail)].trail
    }
    return guesses
  }

  /// Adds an edge that closes no cycle. Nodes before its target stay where they are.
  mutating func add(_ edge: Edge, dependingOn guesses: Guesses) {
    let (start, end): (Int, Int) = (position(of: edge.to), position(of: edge.from))
    if start < end {
      // The traversal marks the source's ancestors, which must move with it.
      _ = self.guesses(against: edge)
      let arranged: [Int32] =
        nodes[start...end].filter(wasVisited) + nodes[start...end].filter { !wasVisited($0) }
      for (position, node) in zip(start..., arranged) {
        nodes[position] = node
        positions[Int(node)] = Int32(position)
      }
      work += arranged.count
    }
    if !guesses.isEmpty { retractable.append(added.count) }
    addedInto[Int(edge.to)].append(added.count)
    added.append((edge, guesses))
  }

  /// Removes the edges that depend on a guess, or on any guess if it is nil. The order stays as it is.
  mutating func retract(_ guess: Int?) {
    let start: Int = retractable.partitioningIndex { $0 >= guess ?? 0 }
    let candidates: [Int] = Array(retractable[start...])
    retractable.removeLast(candidates.count)
    work += candidates.count
    for index in candidates {
      if guess.map(added[index].guesses.contains) ?? true {
        addedInto[Int(added[index].edge.to)].removeAll { $0 == index }
        // The edge still counts as uncertain, but no longer holds a large set.
        added[index].guesses = [index]
      } else {
        retractable.append(index)
      }
    }
  }

  private func wasVisited(_ node: Int32) -> Bool { visits[Int(node)].traversal == traversal }
}
