import Events
import LabKit
import Testing

/// Your three services, with the log and the participants.
typealias StepCluster = ServiceCluster<StepService>

extension StepCluster {
  convenience init() throws { try self.init(as: "choreography", count: 3) }

  /// The node responsible for a step.
  func node(of step: SagaStep) -> Int { step.rawValue + 4 }

  /// A user places an order.
  func place(_ order: String) throws { try tell(.done(.order, order: order)) }

  /// A user cancels an order.
  func cancel(_ order: String) throws { try tell(.cancelled(.order, order: order)) }

  /// Appends an event to the log on behalf of its usual producer.
  func tell(_ event: StepEvent) throws {
    let append = LogRequest.append(topic: event.step.topic, key: event.order, value: event.value)
    let _: LogReply = try #require(try ask(append, log))
  }

  /// Whether the log contains this event.
  func knows(_ event: StepEvent) throws -> Bool {
    try records(of: event.step.topic).joined().contains { StepEvent($0) == event }
  }
}
