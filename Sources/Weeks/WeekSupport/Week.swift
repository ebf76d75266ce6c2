import Cluster
import Curriculum

/// Everything that is specific to one week of the course.
///
/// The generic modules receive its parts as a `Suite`, as `TraceDescriptions` and as a `LiveWeek`, and name no week.
package struct Week: LiveWeek {
  /// The stages, the starter's folder, the requirements and the trace descriptions.
  package let suite: Suite
  private let service: @Sendable () -> (any LiveService)?
  private let workload: @Sendable (_ firstPort: Int, _ nodes: Int) -> (any ChaosWorkload)?

  /// Creates a week. Without `service` it has no live cluster, and without `workload` no `lab chaos`.
  package init(
    suite: Suite, service: @escaping @Sendable () -> (any LiveService)? = { nil },
    workload: @escaping @Sendable (_ firstPort: Int, _ nodes: Int) -> (any ChaosWorkload)? = { _, _ in nil }
  ) {
    self.suite = suite
    self.service = service
    self.workload = workload
  }

  package var name: String { suite.week }

  package func makeService() -> (any LiveService)? { service() }

  package func makeWorkload(firstPort: Int, nodes: Int) -> (any ChaosWorkload)? { workload(firstPort, nodes) }
}
