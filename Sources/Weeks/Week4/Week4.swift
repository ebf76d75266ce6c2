import Checkers
import Curriculum
import WeekSupport
import Workloads

extension Week {
  /// Week 4, for the registry.
  package static let week4 = Week(
    suite: Suites.week4, service: { GatewayService() },
    workload: { GatewayWorkload(firstPort: $0, nodes: $1) })
}

extension Suites {
  /// The stages of week 4.
  public static let week4 = Suite(
    week: "week4", folder: "week4-chaos", title: "Chaos", product: "week4-node", modules: ["Chaos"],
    stages: [.breaker, .proxy, .gateway, .bank, .experiment, .selfHealing],
    requirements: [
      Requirement.ofBreaker, Requirement.ofProxy, Requirement.ofGateway, Requirement.ofBank,
      Requirement.ofExperiment, Requirement.ofSupervisor,
    ].flatMap { $0 },
    essays: ["api", "cap", "maturity"], descriptions: CallDescriptions())
}
