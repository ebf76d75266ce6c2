import Checkers
import Curriculum
import WeekSupport

extension Week {
  /// Week 3, for the registry.
  package static let week3 = Week(
    suite: Suites.week3, service: { OrderShop() },
    workload: { firstPort, _ in OrderWorkload(firstPort: firstPort) })
}

extension Suites {
  /// The stages of week 3.
  public static let week3 = Suite(
    week: "week3", folder: "week3-events", title: "Events", product: "week3-node", modules: ["Events"],
    stages: [.log, .outbox, .consumers, .saga, .accounts, .deadLetters, .choreography],
    requirements: [
      Requirement.logStage, Requirement.outboxStage, Requirement.consumerStage, Requirement.sagaStage,
      Requirement.accountStage, Requirement.dispatchStage, Requirement.choreographyStage,
    ].flatMap { $0 },
    essays: ["api", "week3-reference", "first-hour", "kafka"], descriptions: ServiceDescriptions())
}
