/// Puts what was found in a history into words.
struct IsolationEvidence<Step: TransactionStep> {
  var history: TransactionHistory<Step>
  var edges: DependencyEdges
  /// Why an edge of data leads from one transaction to another, in words, given its kind and step.
  var reason: (_ kind: EdgeKind, _ from: Int, _ to: Int, _ step: Int) -> Text

  /// The anomaly that a cycle is.
  func anomaly(_ found: CycleSearch.Cycle) -> Anomaly {
    let cycle = dependencies(found.edges)
    var level = found.kind.level
    if level != .causal {
      if cycle.contains(where: { $0.kind == .session }) { level = .strongSessionSerializable }
      if cycle.contains(where: { $0.kind == .realTime }) { level = .strictSerializable }
    }
    return Anomaly(
      kind: found.kind, level: level, transactions: cycle.map(\.from), cycle: cycle,
      evidence: words(for: cycle))
  }

  /// A chain of dependencies as one sentence.
  func words(for chain: [Anomaly.Dependency]) -> Text {
    let reasons = chain.map { dependency -> Text in
      let (earlier, later) = ("T\(dependency.from)", "T\(dependency.to)")
      let kind: Text = dependency.kind == .realTime ? "real time" : Text(verbatim: dependency.kind.rawValue)
      return "\(earlier) comes before \(later) (\(kind)): \(dependency.reason)"
    }
    return reasons.joined(by: "; ") + "."
  }

  /// The cycle from transaction to transaction, beginning with the one that was called first.
  private func dependencies(_ cycle: [Int]) -> [Anomaly.Dependency] {
    let starts = cycle.indices.filter { Int(edges.from[cycle[$0]]) < edges.transactions }
    guard let first = starts.min(by: { edges.from[cycle[$0]] < edges.from[cycle[$1]] }) else { return [] }
    return dependencies(along: Array(cycle[first...] + cycle[..<first]), joiningSessions: false)
  }

  /// A path from one transaction to another. With `joiningSessions`, consecutive session edges become one dependency.
  func dependencies(along path: [Int], joiningSessions: Bool) -> [Anomaly.Dependency] {
    var result: [Anomaly.Dependency] = []
    var leading: Int?
    for (index, edge) in path.enumerated() {
      let start = leading ?? edge
      let continuesSession: Bool =
        joiningSessions && index + 1 < path.count && edges.kind[edge] == .session
        && edges.kind[path[index + 1]] == .session
      guard Int(edges.to[edge]) < edges.transactions, !continuesSession else {
        leading = start
        continue
      }
      leading = nil
      result.append(dependency(start, to: Int(edges.to[edge])))
    }
    return result
  }

  private func dependency(_ edge: Int, to: Int) -> Anomaly.Dependency {
    let (from, kind, step) = (Int(edges.from[edge]), edges.kind[edge], Int(edges.step[edge]))
    let (first, second) = (history.transactions[from], history.transactions[to])
    let (earlier, later) = (history.name(from), history.name(to))
    let key = step < 0 ? nil : history.keys[Int(history.stepKey[step])]
    let (shown, words): (Anomaly.Dependency.Kind, Text) =
      switch kind {
      case .session, .link: (.session, "client \(first.client) called \(later) after \(earlier)")
      case .realTime:
        (
          .realTime,
          """
          \(earlier) had returned at \(milliseconds(first.return ?? 0)) when \(later) was called at \
          \(milliseconds(second.call))
          """
        )
      case .writeWrite, .inferred, .causal: (.writeWrite, reason(kind, from, to, step))
      case .writeRead: (.writeRead, reason(kind, from, to, step))
      case .readWrite: (.readWrite, reason(kind, from, to, step))
      }
    return Anomaly.Dependency(from: first.id, to: second.id, kind: shown, key: key, reason: words)
  }
}
