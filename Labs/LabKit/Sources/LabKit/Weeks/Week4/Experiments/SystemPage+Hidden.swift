extension SystemPage {
  /// The pages of the systems of stage 4E whose code nobody shows you.
  public static let hidden = [queue, store, shop, lock]

  /// Customers submit jobs to a broker, two workers do them, and customers are charged once for each.
  public static let queue = SystemPage(
    "queue", nodes: ["broker", "worker 1", "worker 2"],
    metrics: [
      Metric(
        "jobs done", .perSecond, promises: .atLeast(2), unlessTroubled: ["broker"], recoverySeconds: 4),
      Metric("jobs lost", .now, promises: .atMost(0), unlessTroubled: ["broker"], recoverySeconds: 4),
      Metric("jobs charged twice", .soFar, promises: .atMost(0)),
      failed,
    ])

  /// Three replicas of a key-value store. Clients ask any of them, and another one if it does not answer.
  public static let store = SystemPage(
    "store", nodes: ["a", "b", "c"],
    metrics: [
      Metric("answers", .perSecond, promises: .atLeast(5)),
      Metric("stale reads", .soFar, promises: .atMost(0)),
      failed,
    ])

  /// A web server shows pages with prices, which it asks of another service and keeps for a while.
  public static let shop = SystemPage(
    "shop", nodes: ["web", "prices"],
    metrics: [
      Metric("pages", .perSecond, promises: .atLeast(3), unlessTroubled: ["web"], recoverySeconds: 2),
      Metric(
        "old prices", .perSecond, promises: .atMost(0), unlessTroubled: ["web", "prices"], recoverySeconds: 4),
      Metric("wrong prices", .soFar, promises: .atMost(0)),
      Metric("questions to prices", .perSecond, promises: .atMost(20)),
      failed,
    ])

  /// Two writers take turns at one file. Whose turn it is a lock service says.
  public static let lock = SystemPage(
    "lock", nodes: ["locks", "writer 1", "writer 2"],
    metrics: [
      Metric(
        "seconds without a write", .now, promises: .atMost(2), unlessTroubled: ["locks"], recoverySeconds: 4),
      Metric("writes out of turn", .soFar, promises: .atMost(0)),
      failed,
    ])
}
