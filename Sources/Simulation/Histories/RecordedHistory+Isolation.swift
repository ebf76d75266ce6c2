import Checkers

extension TransactionHistory: Equatable {
  /// Whether two histories have the same transactions.
  public static func == (left: Self, right: Self) -> Bool { left.transactions == right.transactions }
}

extension IsolationLevel {
  /// The level's name on the command line.
  public var name: String {
    switch self {
    case .causal: "causal"
    case .serializable: "serializable"
    case .strongSessionSerializable: "strong-session-serializable"
    case .strictSerializable: "strict-serializable"
    default: rawValue.replacing(" ", with: "-")
    }
  }
}

extension Consistency {
  /// The same guarantee for transactions, if there is one.
  public var isolationLevel: IsolationLevel? {
    switch self {
    case .linearizable: .strictSerializable
    case .sequential: .strongSessionSerializable
    case .convergent, .causal: .causal
    case .readYourWrites, .monotonicReads: nil
    }
  }
}

extension RecordedHistory {
  /// Checks a history of transactions. Any other history is undecided.
  public func check(isolation level: IsolationLevel) -> Verdict {
    switch self {
    case .listAppend(let history): ListAppendIsolation(level).check(history)
    case .readWriteRegister(let history): RegisterIsolation(level).check(history)
    default: .undecided(reason: "Isolation levels apply to transactions only.")
    }
  }

  /// The weaker levels that hold where one is violated, the strongest first.
  public func levels(below violated: IsolationLevel) -> [IsolationLevel] {
    let weaker =
      IsolationLevel.allCases.prefix { $0 != violated.base ?? violated } + [violated.base].compactMap { $0 }
    return weaker.reversed().filter { violated.implies($0) && check(isolation: $0) == .holds }
  }
}
