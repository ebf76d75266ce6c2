import Events
import LabKit
import Testing

/// Your orchestrator with the provided participants.
typealias SagaCluster = ServiceCluster<SagaOrchestrator>

extension SagaCluster {
  convenience init() throws { try self.init(as: "saga") }

  func start(_ order: String) throws { #expect(try ask(.start(order: order)) == .started) }

  func outcome(of order: String) throws -> SagaReply? { try ask(.outcome(order: order)) }
}

/// Helpers for the participants of stages 3D and 3G.
extension ServiceCluster {
  /// Configures the step's participant to refuse the step, be slow, or reply `.notNow`.
  func arrange(_ step: SagaStep, of order: String, _ manner: Arrangement.Manner) throws {
    let _: Arranged? = try ask(Arrangement(order: order, step: step, manner), step.participant.number)
  }

  /// What the participants have done, in order.
  var effects: [SagaEffect] { announcements.compactMap { try? SagaEffect(wireBytes: $0) } }

  /// The steps that had this kind of effect, in order.
  func steps(_ kind: SagaEffect.Kind) -> [SagaStep] {
    effects.filter { $0.kind == kind }.map(\.action.step)
  }

  /// Advances time until the step has begun.
  func advance(untilBegun step: SagaStep) throws {
    for _ in 0..<500 where !steps(.begun).contains(step) { try advance(milliseconds: 10) }
  }

  /// The steps that are done and have not been undone.
  var standing: Set<SagaStep> { Set(steps(.done)).subtracting(steps(.undone)) }
}
