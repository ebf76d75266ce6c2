/// What a system promises, with the names by which experiments speak of it. All builds of a system share one page.
public struct SystemPage: Hashable, Sendable {
  /// "queue"
  public let name: String
  /// The nodes that faults can hit.
  public let nodes: [String]
  public let metrics: [Metric]

  public init(_ name: String, nodes: [String], metrics: [Metric]) {
    self.name = name
    self.nodes = nodes
    self.metrics = metrics
  }

  /// On every page: how many requests have failed so far.
  public static let failed = Metric("requests failed", .soFar)

  func position(of metric: String) -> Int? { metrics.firstIndex { $0.name == metric } }
}

/// A quantity that is read once a second.
public struct Metric: Hashable, Sendable {
  public enum Reading: Hashable, Sendable {
    /// How many there were in the last second.
    case perSecond
    /// How many there have been since the beginning.
    case soFar
    /// How many there are at the end of the second.
    case now
  }

  /// What the system promises about a metric, as long as at most one of its nodes is in trouble.
  public struct Promise: Hashable, Sendable {
    public let bound: Condition.Bound
    /// Trouble of these nodes suspends the promise.
    public let unlessTroubled: [String]
    /// It is suspended until so many seconds after the trouble.
    public let recoverySeconds: Int
  }

  public let name: String
  public let reading: Reading
  public let promise: Promise?

  /// The name, and of what time it speaks: "jobs done, a second".
  public var title: String {
    switch reading {
    case .perSecond: "\(name), per second"
    case .soFar: "\(name), so far"
    case .now: name
    }
  }

  /// - Parameters:
  ///   - unlessTroubled: the nodes whose trouble suspends the promise, until `recoverySeconds` after it.
  public init(
    _ name: String, _ reading: Reading, promises bound: Condition.Bound? = nil, unlessTroubled: [String] = [],
    recoverySeconds: Int = 0
  ) {
    self.name = name
    self.reading = reading
    promise = bound.map {
      Promise(bound: $0, unlessTroubled: unlessTroubled, recoverySeconds: recoverySeconds)
    }
  }
}
