/// Whether a database of registers keeps an isolation level, told from what its transactions wrote and read, where no
/// value is written to a key twice.
///
/// A read of a register does not show the order of the writes before it. The order is taken only where it is certain:
/// the initial value comes first, a transaction's write comes after the version that it read, and, if transactions are
/// seen whole, a write that a reader must have seen comes before the one that it did read (Kingsbury and Alvaro 2020,
/// section 5; Biswas and Enea 2019).
///
/// That decides the levels below snapshot isolation. From there on, `WriteOrderSearch` must also find an order of the
/// remaining writes, and the verdict is undecided if it runs out of budget. G0 is never told apart: interleaved writes
/// of registers show in reads alone, as a graver anomaly.
public struct RegisterIsolation: Sendable {
  /// The level that the database promises.
  public var level: IsolationLevel

  public init(_ level: IsolationLevel) { self.level = level }

  /// Whether the database kept its promise; if not, by the gravest anomaly found.
  ///
  /// - Parameter budget: The maximum number of steps of a search for the order of writes. The default grows with the
  ///   history.
  public func check(_ history: TransactionHistory<RegisterStep>, budget: Int? = nil) -> Verdict {
    finding(in: history, budget: budget).verdict { $0.violation(of: level) }
  }

  /// What the level proscribes and yet happened, the gravest first, each kind once: the first case found.
  ///
  /// Of the kinds that are cycles only the gravest is among them. The list is also empty if the verdict is undecided.
  public func anomalies(in history: TransactionHistory<RegisterStep>) -> [Anomaly] {
    finding(in: history, budget: nil).anomalies
  }

  func finding(in history: TransactionHistory<RegisterStep>, budget: Int?) -> IsolationFinding {
    IsolationFinding(at: level) { Self.examine(history, at: $0, budget: budget) }
  }

  private static func examine(
    _ history: TransactionHistory<RegisterStep>, at level: IsolationLevel, budget: Int?
  ) -> IsolationFinding {
    var versions = RegisterVersions(history)
    let edges = versions.dependencies(for: level)
    let evidence = IsolationEvidence(history: history, edges: edges) { versions.reason($0, $1, $2, $3) }
    var found = versions.anomalies.filter { level.proscribes($0.kind) }
    if let cycle = CycleSearch.gravest(in: edges, at: level) { found.append(evidence.anomaly(cycle)) }
    guard found.isEmpty else { return .violated(found.sorted { $0.rank < $1.rank }) }
    if level == .causal, history.isTooWideForClocks { return .undecided(reason: CausalPast.tooWide) }
    guard level.implies(.snapshotIsolation) else { return .holds }
    var search = WriteOrderSearch(
      evidence, at: level, reads: versions.reads, isInstalled: versions.isInstalled)
    return search.run(budget: budget, describeRead: versions.shown)
  }
}
