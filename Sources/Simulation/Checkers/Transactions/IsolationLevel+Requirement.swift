extension IsolationLevel {
  /// The requirement to keep this level. A week cites its own requirement instead.
  public var requirement: Requirement { requirement(source: "contract") }

  /// The level's name within a sentence.
  public var text: Text {
    switch self {
    case .readUncommitted: "read uncommitted"
    case .readCommitted: "read committed"
    case .readAtomic: "read atomic"
    case .causal: "causal consistency"
    case .snapshotIsolation: "snapshot isolation"
    case .serializable: "serializability"
    case .strongSessionSerializable: "strong session serializability"
    case .strictSerializable: "strict serializability"
    default: Text(verbatim: rawValue)
    }
  }

  /// The requirement, with the source that defines the anomaly that was found.
  package func requirement(source: Text) -> Requirement {
    Requirement(
      rawValue.replacing(" ", with: "-"), stage: nil, title: title, source: source, sentence: sentence)
  }

  private var title: Text {
    switch self {
    case .readUncommitted: "Read uncommitted"
    case .readCommitted: "Read committed"
    case .readAtomic: "Read atomic"
    case .causal: "Causal consistency"
    case .snapshotIsolation: "Snapshot isolation"
    case .serializable: "Serializability"
    case .strongSessionSerializable: "Strong session serializability"
    case .strictSerializable: "Strict serializability"
    default: Text(verbatim: rawValue.prefix(1).uppercased() + rawValue.dropFirst())
    }
  }

  private var sentence: Text {
    switch self {
    case .readUncommitted:
      "The writes of different transactions are not interleaved, and a read returns only what was written."
    case .readCommitted: "A transaction reads only the final writes of committed transactions."
    case .readAtomic: "A transaction sees either all writes of another transaction or none."
    case .causal: "A client that sees a write also sees every write that causally precedes it."
    case .snapshotIsolation:
      "Each transaction reads from one snapshot, and no two concurrent transactions both commit a write to one key."
    case .serializable: "The committed transactions appear to run one at a time."
    case .strongSessionSerializable:
      "The committed transactions appear to run one at a time, in each client's own order."
    case .strictSerializable:
      "The committed transactions appear to run one at a time, each between its call and its return."
    case .strongSessionReadUncommitted, .strongSessionReadCommitted, .strongSessionSnapshotIsolation:
      "\(base?.sentence ?? "") Transactions take effect in each client's own order."
    case .strongReadUncommitted, .strongReadCommitted, .strongSnapshotIsolation:
      "\(base?.sentence ?? "") Transactions take effect in real-time order."
    }
  }
}
