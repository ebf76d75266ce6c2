import Checkers
import Curriculum
import WeekSupport

extension Week {
  /// Week 1, for the registry.
  package static let week1 = Week(
    suite: Suites.week1, service: { KeyValueService() },
    workload: { KeyValueWorkload(firstPort: $0, nodes: $1) })
}

extension Suites {
  /// The stages of week 1.
  public static let week1 = Suite(
    week: "week1", folder: "week1-raft", title: "Raft", product: "week1-node", modules: ["Raft"],
    stages: [
      .leaderElection, .logReplication, .persistence, .logCompaction, .keyValueService,
      .administration,
    ],
    requirements: [
      Requirement.leaderElection, Requirement.logReplication, Requirement.persistence,
      Requirement.logCompaction, Requirement.keyValueService, Requirement.administration,
    ].flatMap(\.self), essays: ["api"], descriptions: RaftDescriptions())
}
