import LabKit

/// One call of a handler, with all that the contract makes visible of it.
public struct HandlerStep: Sendable {
  /// What the handler was called for.
  public enum Input: Sendable, Hashable {
    case start, timer
    /// A message, by the step that sent it and its position among that step's effects.
    case message(step: Int, effect: Int)
    /// A client's request, by its number.
    case request(Int)
  }

  /// An effect that took place.
  public enum Effect: Sendable, Equatable {
    /// The body is known only where the course defines the messages.
    case send(to: Int, body: ArraySlice<UInt8>?)
    case reply(request: Int, body: [UInt8])
    case persist, timer, output
  }

  /// Its position among the run's steps.
  public let index: Int
  /// Its position among the run's events, which include faults and lost messages.
  public let event: Int
  /// The node, counted from 1.
  public let node: Int
  /// What the handler was called for.
  public let input: Input
  /// The node's status before the handler; for a restart, before the crash.
  public let statusBefore: SIMD8<Int64>
  /// The node's status afterwards.
  public package(set) var status: SIMD8<Int64>
  /// If the log changed: it keeps its entries below `first`, and then holds these.
  public package(set) var logEdit: (first: Int, marks: [EntryMark])?
  /// In order.
  public package(set) var effects: [Effect] = []
  /// Whether any timer of the node is running afterwards.
  public package(set) var hasTimer: Bool
  /// False if a crash, a pause or the end of the trace may have kept some effects from taking place.
  public package(set) var isComplete: Bool = true

  /// When it ran.
  public package(set) var milliseconds: Int = 0
  /// False if the node was paused, or its clock was slow, at some time since its previous step.
  public package(set) var isOnTime: Bool = true

  /// Creates a step whose handler has not done anything yet.
  package init(index: Int, event: Int, node: Int, input: Input, status: SIMD8<Int64>, hasTimer: Bool) {
    self.index = index
    self.event = event
    self.node = node
    self.input = input
    statusBefore = status
    self.status = status
    self.hasTimer = hasTimer
  }

  /// The nodes that it sent a message to.
  public var receivers: [Int] { effects.compactMap { if case .send(let node, _) = $0 { node } else { nil } } }

  /// The step that sent the message which this one handles.
  public var sender: Int? {
    if case .message(let step, _) = input { step } else { nil }
  }
}
