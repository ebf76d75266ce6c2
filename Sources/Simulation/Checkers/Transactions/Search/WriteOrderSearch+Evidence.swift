extension WriteOrderSearch {
  /// Explains a conflict that has no remedy, by the dependencies that exclude each remedy.
  func anomaly(_ conflict: OrderReplay.Conflict, describeRead: (Int32) -> Text) -> Anomaly {
    let steps: [Int32]
    var seen: Text
    switch conflict {
    case .overwritten(let read, let source, let overwrite):
      steps = [source, overwrite, read]
      seen = """
        \(name(read)) read \(describeRead(read)), which \(name(source)) wrote, but \(name(overwrite)) must \
        have overwritten it before that read.
        """
    case .concurrentWrites(let first, let second):
      steps = [first, second]
      seen = """
        \(name(first)) and \(name(second)) both wrote \(key(first)), but neither can have committed before \
        the other took its snapshot.
        """
    }
    let obstacles: [[Anomaly.Dependency]] = [true, false].compactMap {
      path(against: edge(for: Remedy(conflict: conflict, swapsWrites: $0)))
    }.map { dependencies(along: $0, describeRead: describeRead) }
    for obstacle in obstacles { seen += " " + evidence.words(for: obstacle) }
    if obstacles.count < 2 { seen += " A search of the remaining write orders found no valid one." }
    return Anomaly(
      kind: .cyclicVersions, level: level, transactions: steps.map { id(owner($0)) }, key: key(steps[0]),
      evidence: seen)
  }

  private func id(_ transaction: Int32) -> Int { history.transactions[Int(transaction)].id }
  private func name(_ step: Int32) -> String { history.name(Int(owner(step))) }
  private func key(_ step: Int32) -> String { history.keys[Int(history.stepKey[Int(step)])] }

  /// A short path without guesses from an edge's target to its source. Added edges are numbered after the graph's.
  private func path(against edge: TopologicalOrder.Edge) -> [Int]? {
    let known: Int = graph.from.count
    let sources: [Int32] = graph.from + order.added.map(\.edge.from)
    let certain: DirectedGraph = DirectedGraph(
      nodes: graph.nodes, from: sources, to: graph.to + order.added.map(\.edge.to)
    ) { $0 < known || order.added[$0 - known].guesses.isEmpty }
    var search: BreadthFirstSearch = BreadthFirstSearch(nodes: graph.nodes)
    return search.path(in: certain, from: edge.to, to: edge.from, limit: .max, sources: sources) {
      // A run of session edges is reported as one dependency.
      guard $0 < evidence.edges.count else { return $0 < known ? 0 : 1 }
      return [.link, .session].contains(evidence.edges.kind[$0]) ? 0 : 1
    }
  }

  private func dependencies(along path: [Int], describeRead: (Int32) -> Text) -> [Anomaly.Dependency] {
    var result: [Anomaly.Dependency] = []
    var run: [Int] = []
    for edge in path {
      if edge < evidence.edges.count {
        run.append(edge)
      } else if edge >= graph.from.count {
        result += evidence.dependencies(along: run, joiningSessions: true)
        result.append(dependency(remedies[edge - graph.from.count], describeRead: describeRead))
        run = []
      }
    }
    return result + evidence.dependencies(along: run, joiningSessions: true)
  }

  /// A remedy that was inferred because its alternative is impossible.
  private func dependency(_ remedy: Remedy, describeRead: (Int32) -> Text) -> Anomaly.Dependency {
    func make(_ kind: Anomaly.Dependency.Kind, _ from: Int32, _ to: Int32, _ reason: Text)
      -> Anomaly.Dependency
    {
      Anomaly.Dependency(from: id(owner(from)), to: id(owner(to)), kind: kind, key: key(to), reason: reason)
    }
    return switch (remedy.conflict, remedy.swapsWrites) {
    case (.overwritten(let read, let source, let overwrite), true):
      make(
        .writeWrite, overwrite, source,
        """
        \(name(read)) read \(describeRead(read)), which \(name(source)) wrote, and \(name(overwrite)) cannot \
        have written \(key(read)) after that read
        """)
    case (.overwritten(let read, let source, let overwrite), false):
      make(
        .readWrite, read, overwrite,
        """
        \(name(read)) read \(describeRead(read)), which \(name(source)) wrote, and \(name(overwrite)) cannot \
        have written \(key(read)) before that write
        """)
    case (.concurrentWrites(let earlier, let later), false),
      (.concurrentWrites(let later, let earlier), true):
      make(.writeWrite, earlier, later, "both wrote \(key(later)), and the opposite order is impossible")
    }
  }
}
