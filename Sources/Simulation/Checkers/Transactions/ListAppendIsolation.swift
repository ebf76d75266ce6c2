/// Whether a database that holds lists keeps an isolation level, told from what its transactions appended and read.
///
/// The longest read of a key is the order of its versions; every other read must be a prefix of it. From the order
/// follow the dependencies between transactions, and from cycles among them the anomalies (Kingsbury and Alvaro,
/// "Elle: inferring isolation anomalies from experimental observations", VLDB 2020). Time and memory grow linearly.
///
/// That decides every level except snapshot isolation, where `WriteOrderSearch` must also find an order of the appends
/// that no transaction read. The verdict is undecided if it runs out of budget.
public struct ListAppendIsolation: Sendable {
  /// The level that the database promises.
  public var level: IsolationLevel

  public init(_ level: IsolationLevel) { self.level = level }

  /// Whether the database kept its promise; if not, by the gravest anomaly found.
  ///
  /// - Parameter budget: The maximum number of steps of a search for the order of writes. The default grows with the
  ///   history.
  public func check(_ history: TransactionHistory<ListStep>, budget: Int? = nil) -> Verdict {
    finding(in: history, budget: budget).verdict { $0.violation(of: level) }
  }

  /// What the level proscribes and yet happened, the gravest first, each kind once: the first case found.
  ///
  /// Of the kinds that are cycles only the gravest is among them. The list is also empty if the verdict is undecided.
  public func anomalies(in history: TransactionHistory<ListStep>) -> [Anomaly] {
    finding(in: history, budget: nil).anomalies
  }

  func finding(in history: TransactionHistory<ListStep>, budget: Int?) -> IsolationFinding {
    IsolationFinding(at: level) { Self.examine(history, at: $0, budget: budget) }
  }

  private static func examine(
    _ history: TransactionHistory<ListStep>, at level: IsolationLevel, budget: Int?
  ) -> IsolationFinding {
    var orders = ListOrders(history)
    let edges = orders.dependencies(for: level)
    let evidence = IsolationEvidence(history: history, edges: edges) { orders.reason($0, $1, $2, $3) }
    var found = orders.anomalies.filter { level.proscribes($0.kind) }
    if let cycle = CycleSearch.gravest(in: edges, at: level) { found.append(evidence.anomaly(cycle)) }
    guard found.isEmpty else { return .violated(found.sorted { $0.rank < $1.rank }) }
    if level == .causal, history.isTooWideForClocks { return .undecided(reason: CausalPast.tooWide) }
    // In a serial order, the unread appends of different transactions cannot overlap.
    guard level.implies(.snapshotIsolation), !level.implies(.serializable) else { return .holds }
    var search = WriteOrderSearch(evidence, at: level, reads: [], isInstalled: orders.isInstalled)
    return search.run(budget: budget, describeRead: orders.shown)
  }
}

extension Anomaly {
  /// Graver anomalies come first: those that weaker levels forbid.
  var rank: Int {
    let levels = IsolationLevel.allCases
    let kinds = Kind.allCases
    return (levels.firstIndex(of: level) ?? levels.count) * kinds.count
      + (kinds.firstIndex(of: kind) ?? kinds.count)
  }
}
