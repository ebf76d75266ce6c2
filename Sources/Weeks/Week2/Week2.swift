import Checkers
import Curriculum
import WeekSupport
import Workloads

extension Week {
  /// Week 2, for the registry.
  package static let week2 = Week(
    suite: Suites.week2, service: { StoreService() }, workload: { StoreWorkload(firstPort: $0, nodes: $1) })
}

extension Suites {
  /// The stages of week 2.
  public static let week2 = Suite(
    week: "week2", folder: "week2-store", title: "Key-value store", product: "week2-node",
    modules: ["Store"],
    stages: [.timeAndOrder, .placement, .replication, .versions, .healing, .growing, .tradeOffs],
    requirements: [
      Requirement.stage2A, Requirement.stage2B, Requirement.stage2C, Requirement.stage2D, Requirement.stage2E,
      Requirement.stage2F, Requirement.stage2G,
    ].flatMap(\.self),
    essays: ["api"], descriptions: StoreDescriptions())
}
