/// What a consumer says about itself when it joins a group.
package struct GroupApplicant: Sendable {
  /// An assignment strategy that the consumer supports, with its subscription. Only the group's leader reads the latter.
  package typealias Strategy = (name: String, metadata: [UInt8])

  /// The limit on a member's names and subscriptions together, and on its assignment.
  static let maxBytes: Int = 8 << 10
  private static let maxStrategies: Int = 16
  private static let sessionTimeouts: ClosedRange<Duration> = .seconds(1) ... .seconds(30 * 60)

  let client: String
  let sessionTimeout: Duration
  let rebalanceTimeout: Duration
  let protocolType: String
  /// In order of preference.
  let strategies: [Strategy]

  /// Fails if a limit is exceeded, except that the rebalance timeout is clamped.
  package init(
    client: String, sessionTimeout: Duration, rebalanceTimeout: Duration, protocolType: String,
    strategies: [Strategy]
  ) throws(KafkaError) {
    guard Self.sessionTimeouts.contains(sessionTimeout) else { throw .invalidSessionTimeout }
    let size = strategies.reduce(client.utf8.count + protocolType.utf8.count) {
      $0 + $1.name.utf8.count + $1.metadata.count
    }
    guard size <= Self.maxBytes, strategies.count <= Self.maxStrategies else { throw .invalidRequest }
    self.client = client
    self.sessionTimeout = sessionTimeout
    self.rebalanceTimeout = min(
      max(rebalanceTimeout, Self.sessionTimeouts.lowerBound), Self.sessionTimeouts.upperBound)
    self.protocolType = protocolType
    self.strategies = strategies
  }

  /// Nil if the consumer does not support the strategy.
  func metadata(for strategy: String) -> [UInt8]? { strategies.first { $0.name == strategy }?.metadata }

  /// Its favourite among the strategies that all the others support too.
  func preferredStrategy(sharedWith others: [GroupApplicant]) -> String? {
    strategies.map(\.name).first { name in
      others.allSatisfy { $0.protocolType == protocolType && $0.metadata(for: name) != nil }
    }
  }
}
