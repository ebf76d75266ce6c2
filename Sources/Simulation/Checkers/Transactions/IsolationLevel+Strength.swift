extension IsolationLevel {
  /// Whether every history that satisfies this level also satisfies `other`. Not all levels are comparable.
  public func implies(_ other: IsolationLevel) -> Bool {
    self == other || nextWeaker.contains { $0.implies(other) }
  }

  private var nextWeaker: [IsolationLevel] {
    switch self {
    case .readUncommitted: []
    case .readCommitted, .strongSessionReadUncommitted: [.readUncommitted]
    case .readAtomic: [.readCommitted]
    case .snapshotIsolation: [.readAtomic]
    case .serializable: [.snapshotIsolation]
    case .strongSessionReadCommitted: [.readCommitted, .strongSessionReadUncommitted]
    case .causal: [.readAtomic, .strongSessionReadCommitted]
    case .strongSessionSnapshotIsolation: [.snapshotIsolation, .causal]
    case .strongSessionSerializable: [.serializable, .strongSessionSnapshotIsolation]
    case .strongReadUncommitted: [.strongSessionReadUncommitted]
    case .strongReadCommitted: [.strongSessionReadCommitted, .strongReadUncommitted]
    case .strongSnapshotIsolation: [.strongSessionSnapshotIsolation, .strongReadCommitted]
    case .strictSerializable: [.strongSessionSerializable, .strongSnapshotIsolation]
    }
  }
}
