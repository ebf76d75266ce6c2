import LabKit
import Localization

/// The step whose service must publish next for a choreographed saga to continue.
package struct StuckStep {
  package let step: SagaStep
  /// The event that is missing from the log.
  package let expected: Text

  /// Finds the step from the events in the log, for an order that has not ended.
  package init(of order: String, steps: [SagaStep], published: [StepEvent]) {
    if let index = steps.firstIndex(where: { published.contains(.cancelled($0, order: order)) }), index > 0 {
      step = steps[index - 1]
      expected =
        "the \(step) service cancels its step and publishes that, because \(steps[index]) is cancelled"
    } else {
      step = steps.first { !published.contains(.done($0, order: order)) } ?? .shipping
      expected = "the \(step) service publishes that its step is done or cancelled"
    }
  }
}
