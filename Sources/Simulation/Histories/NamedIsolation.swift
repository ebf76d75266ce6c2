import Checkers

/// An isolation level by any name that Elle has for it.
///
/// A level without its own checker lies between two that have one, and a history that separates those two is undecided.
public struct NamedIsolation: Sendable {
  private static let aliases: [String: String] = [
    "strong-serializable": "strict-serializable", "conflict-serializable": "serializable",
    // These differ only in predicate reads, which the histories do not have.
    "repeatable-read": "serializable", "pl-2.99": "serializable",
    "pl-1": "read-uncommitted", "pl-2": "read-committed", "pl-3": "serializable",
    "pl-si": "snapshot-isolation",
    "pl-ss": "strict-serializable", "pl-2+": "consistent-view", "pl-cs": "cursor-stability",
    "pl-2l": "monotonic-view",
    "pl-fcv": "forward-consistent-view", "pl-msr": "monotonic-snapshot-read", "pl-3u": "update-serializable",
    "strong-pl-1": "strong-read-uncommitted", "strong-session-pl-1": "strong-session-read-uncommitted",
    "strong-pl-2": "strong-read-committed", "strong-session-pl-2": "strong-session-read-committed",
    "rola": "update-atomic",
  ]

  /// The anomalies that are cycles with one anti-dependency.
  private static let readSkew: Set<Anomaly.Kind> = [.lostUpdate, .singleAntiDependency, .fracturedRead]

  /// Every level, without aliases.
  public static let all: [NamedIsolation] =
    IsolationLevel.allCases.map { Self($0.name, $0, $0) } + [
      Self("monotonic-atomic-view", .readCommitted, .readAtomic),
      Self("monotonic-view", .readCommitted, .snapshotIsolation),
      Self("monotonic-snapshot-read", .readCommitted, .snapshotIsolation),
      Self("cursor-stability", .readCommitted, .snapshotIsolation, forbidding: [.lostUpdate]),
      Self("consistent-view", .readCommitted, .snapshotIsolation, forbidding: readSkew),
      Self("forward-consistent-view", .readCommitted, .snapshotIsolation, forbidding: readSkew),
      Self("update-serializable", .readCommitted, .serializable, forbidding: readSkew),
      Self("causal-cerone", .readAtomic, .snapshotIsolation),
      Self("prefix", .readAtomic, .snapshotIsolation),
      Self("update-atomic", .readAtomic, .snapshotIsolation, forbidding: [.lostUpdate]),
      Self("parallel-snapshot-isolation", .readAtomic, .snapshotIsolation, forbidding: readSkew),
    ]

  /// The name on the command line.
  public let name: String
  /// The strongest level with a checker that this one implies.
  public let weaker: IsolationLevel
  private let stronger: IsolationLevel
  /// Anomalies that it forbids beyond those of `weaker`.
  private let forbidden: Set<Anomaly.Kind>

  /// Finds a level by its name or an alias, with or without a keyword's colon.
  public init?(name: String) {
    let key = String(name.lowercased().trimmingPrefix(":"))
    guard let level = Self.all.first(where: { $0.name == Self.aliases[key] ?? key }) else { return nil }
    self = level
  }

  private init(
    _ name: String, _ weaker: IsolationLevel, _ stronger: IsolationLevel,
    forbidding forbidden: Set<Anomaly.Kind> = []
  ) {
    self.name = name
    self.weaker = weaker
    self.stronger = stronger
    self.forbidden = forbidden
  }

  /// Checks a history of transactions.
  public func check(_ history: RecordedHistory) -> Verdict {
    let verdict = history.check(isolation: weaker)
    guard verdict == .holds, weaker != stronger else { return verdict }
    let strongerVerdict: Verdict = history.check(isolation: stronger)
    guard case .violated = strongerVerdict else { return strongerVerdict }
    let anomalies: [Anomaly] =
      switch history {
      case .listAppend(let lists): ListAppendIsolation(stronger).anomalies(in: lists)
      case .readWriteRegister(let registers): RegisterIsolation(stronger).anomalies(in: registers)
      default: []
      }
    guard let anomaly = anomalies.first(where: { forbidden.contains($0.kind) }) else {
      return .undecided(
        reason:
          "It satisfies \(weaker.name) but not \(stronger.name). \(name) lies between them, and has no exact checker. Check one of those two levels instead."
      )
    }
    let violation = anomaly.violation(of: anomaly.level)
    return .violated(
      violation.citing(
        Requirement(
          name, stage: nil, title: Text(verbatim: name), source: violation.requirement.source,
          sentence: "The level forbids \(anomaly.kind.rawValue).")))
  }
}
