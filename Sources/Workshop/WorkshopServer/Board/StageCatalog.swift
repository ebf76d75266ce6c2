import Checkers
import Curriculum
import Runner

/// Finds the course's stages, scenarios and requirements by the ids in a report.
package struct StageCatalog: Sendable {
  /// In the order of the weeks.
  let order: [String]
  let stages: [String: Stage]
  let scenarios: Set<String>
  private let suites: [Suite]

  /// Creates the catalog of some weeks.
  package init(_ suites: [Suite]) {
    let all = suites.flatMap(\.stages)
    self.suites = suites
    order = all.map(\.id)
    stages = Dictionary(all.map { ($0.id, $0) }) { first, _ in first }
    scenarios = Set(all.flatMap(\.scenarios).map(\.id))
  }

  /// Weeks may word a shared requirement differently, so it is looked up in the stage's week.
  func requirement(_ id: String, inStage stage: String?) -> Requirement? {
    suites.first { $0.stages.contains { $0.id == stage } }?.requirements.first { $0.id == id }
  }
}
