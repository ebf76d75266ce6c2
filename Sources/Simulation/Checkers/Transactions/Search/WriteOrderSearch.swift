/// Decides snapshot isolation or serializability where the dependencies have no forbidden cycle, but leave the order of
/// some writes open.
///
/// The search replays the transactions in the order of their returns, as far as the dependencies allow. Each conflict
/// has two remedies. If one would close a cycle, the other is inferred: this is how session order and real time determine
/// the version order. If both are possible, the search guesses, and if neither is, it reverses the latest guess that is to
/// blame and keeps the unrelated ones (dynamic backtracking; Ginsberg 1993). The problem is NP-complete (Papadimitriou
/// 1979), so the search has a budget.
struct WriteOrderSearch<Step: TransactionStep> {
  /// One of the two ways to resolve a conflict.
  struct Remedy {
    let conflict: OrderReplay.Conflict
    /// Whether it reverses the current order of the conflict's two writes, instead of moving a snapshot.
    let swapsWrites: Bool

    var alternative: Remedy { Remedy(conflict: conflict, swapsWrites: !swapsWrites) }
  }

  let evidence: IsolationEvidence<Step>
  let level: IsolationLevel
  let graph: EventGraph
  private(set) var order: TopologicalOrder
  /// The reason for each edge that was added to `order`.
  private(set) var remedies: [Remedy] = []
  private var replay: OrderReplay
  private var replayedAgain: Int = 0
  private var schedule: RestartSchedule = RestartSchedule()

  var history: TransactionHistory<Step> { evidence.history }

  /// The dependencies in `evidence` must have no cycle that the level forbids. See `OrderReplay` for the other parameters.
  init(
    _ evidence: IsolationEvidence<Step>, at level: IsolationLevel, reads: [ExternalRead], isInstalled: [Bool]
  ) {
    self.evidence = evidence
    self.level = level
    graph = EventGraph(evidence.edges, separatesSnapshots: !level.implies(.serializable))
    let returns: [(time: Int, index: Int32)] = zip(evidence.history.transactions, 0...).map {
      ($0.deadline, $1)
    }
    order = TopologicalOrder(graph, preferred: returns.sorted { $0.time < $1.time }.map(\.index))
    replay = OrderReplay(evidence.history, graph: graph, reads: reads, isInstalled: isInstalled)
  }

  /// Searches for at most about `budget` steps. The default grows with the history.
  ///
  /// - Parameter describeRead: What a step read, such as `x = 1`.
  mutating func run(budget: Int?, describeRead: (Int32) -> Text) -> IsolationFinding {
    let budget: Int = budget ?? 50_000_000 + 200 * history.transactions.count
    while let conflict = replay.nextConflict(in: order) {
      guard order.work + replayedAgain < budget else {
        return .undecided(
          reason: """
            No anomaly was found, but one cannot be ruled out: the search for a valid order of the writes \
            reached its limit of \(budget) steps. Use fewer concurrent clients, or let each transaction read \
            a key before it writes that key.
            """)
      }
      if schedule.restarts(atProgress: replay.cursor) { order.retract(nil) }
      if let unresolvable = resolve(conflict) {
        return .violated([anomaly(unresolvable, describeRead: describeRead)])
      }
    }
    return .holds
  }

  func owner(_ step: Int32) -> Int32 { history.stepOwner[Int(step)] }

  func edge(for remedy: Remedy) -> TopologicalOrder.Edge {
    switch (remedy.conflict, remedy.swapsWrites) {
    case (.overwritten(let read, _, let overwrite), false):
      .init(from: graph.snapshot(of: owner(read)), to: owner(overwrite))
    case (.overwritten(_, let later, let earlier), true), (.concurrentWrites(let earlier, let later), false),
      (.concurrentWrites(let later, let earlier), true):
      .init(from: owner(earlier), to: graph.snapshot(of: owner(later)))
    }
  }

  /// Applies a remedy, or returns a conflict that has none whatever is guessed.
  private mutating func resolve(_ conflict: OrderReplay.Conflict) -> OrderReplay.Conflict? {
    var remedy: Remedy = Remedy(conflict: conflict, swapsWrites: prefersSwap(for: conflict))
    guard var blamed = order.guesses(against: edge(for: remedy.alternative)) else {
      if let guesses = order.guesses(against: edge(for: remedy)) {
        apply(remedy.alternative, dependingOn: guesses)
      } else {
        apply(remedy, dependingOn: [remedies.count])
      }
      return nil
    }
    // The guesses in `blamed` exclude the alternative to `remedy`.
    while let guesses = order.guesses(against: edge(for: remedy)) {
      blamed.formUnion(guesses)
      guard let latest = blamed.max() else { return remedy.conflict }
      blamed.remove(latest)
      order.retract(latest)
      schedule.countRetraction()
      remedy = remedies[latest].alternative
    }
    apply(remedy, dependingOn: blamed)
    return nil
  }

  private mutating func apply(_ remedy: Remedy, dependingOn guesses: TopologicalOrder.Guesses) {
    let edge: TopologicalOrder.Edge = edge(for: remedy)
    replayedAgain += replay.rewind(to: order.position(of: edge.to), in: order)
    order.add(edge, dependingOn: guesses)
    remedies.append(remedy)
  }

  /// Real time is the best guide even where the level does not promise it. Late reads are more common than late writes.
  private func prefersSwap(for conflict: OrderReplay.Conflict) -> Bool {
    /// How much time there was for one step to take effect before another.
    func slack(_ earlier: Int32, _ later: Int32) -> Int128 {
      Int128(history.transactions[Int(owner(later))].deadline)
        - Int128(history.transactions[Int(owner(earlier))].call)
    }
    return switch conflict {
    case .overwritten(let read, let source, let overwrite):
      slack(overwrite, source) > max(0, slack(read, overwrite))
    case .concurrentWrites(let first, let second): slack(second, first) > slack(first, second)
    }
  }
}

extension Transaction {
  /// The time by which it has certainly taken effect, or `Int.max` if it did not commit.
  fileprivate var deadline: Int { outcome == .committed ? self.return ?? .max : .max }
}
