import Checkers
import Curriculum
import WeekSupport

extension Week {
  /// The elective on Byzantine faults, for the registry.
  package static let byzantine: Week = Week(
    suite: Suite(
      week: "byzantine", folder: "byzantine-faults", title: "Byzantine faults", product: "byzantine-node",
      modules: ["Agreement"], stages: [.oneLiar, .reliableBroadcast, .normalCase, .viewChange],
      requirements: Requirement.broadcast + Requirement.pbft, essays: ["api"],
      descriptions: ByzantineDescriptions(), kind: .elective)
  )
}
