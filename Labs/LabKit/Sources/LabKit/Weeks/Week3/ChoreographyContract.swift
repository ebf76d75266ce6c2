/// The contract of stage 3G: an order that three services carry out together, wholly or not at all, with nobody to tell them what
/// to do (Richardson, "Microservices Patterns", 2018, 4.2.1).

/// What has become of a step of an order, for whoever wants to know: a record of the topic `step.topic`, with the order's id as
/// its key.
///
/// Those of `.order` come from users, who place orders and cancel them. Those of the payment, the inventory and the shipping
/// come from the services that look after them.
public enum StepEvent: Hashable, Codable, Sendable {
  /// The step is done.
  case done(SagaStep, order: String)
  /// The step is not done, and never will be, whatever was before.
  case cancelled(SagaStep, order: String)

  public var step: SagaStep {
    switch self {
    case .done(let step, _), .cancelled(let step, _): step
    }
  }

  /// The record's key.
  public var order: String {
    switch self {
    case .done(_, let order), .cancelled(_, let order): order
    }
  }

  /// The record's value.
  public var value: String {
    switch self {
    case .done(let step, let order): "\(step) of \(order) is done"
    case .cancelled(let step, let order): "\(step) of \(order) is cancelled"
    }
  }

  /// The event that a record tells of; nil if it is none of these.
  public init?(_ record: LogRecord) {
    let events = SagaStep.allCases.flatMap { step in
      [StepEvent.done(step, order: record.key), .cancelled(step, order: record.key)]
    }
    guard let event = events.first(where: { $0.value == record.value }) else { return nil }
    self = event
  }
}

extension SagaStep {
  /// Where its events are told, in stage 3G.
  public var topic: String { "\(self)" }
}

extension SagaAction {
  /// A step of an order that nobody conducts: the saga has the order's name, for no other is known to all.
  public init(_ step: SagaStep, of order: String) { self.init(saga: order, order: order, step: step) }
}

/// What a service claims about the step that it looks after. Nothing is judged by it: it is shown in pictures.
public struct StepStatus: NodeStatus {
  /// For how many orders the step is under way, forward or back; done; and cancelled.
  public var open: Int
  public var done: Int
  public var cancelled: Int

  public init(open: Int, done: Int = 0, cancelled: Int = 0) {
    self.open = open
    self.done = done
    self.cancelled = cancelled
  }

  public static var fieldNames: [String] { ["open", "done", "cancelled"] }
  public var fields: SIMD8<Int64> { [Int64(open), Int64(done), Int64(cancelled), 0, 0, 0, 0, 0] }
}

/// A service that looks after one step of every order. Three of them run: for the payment, the inventory and the shipping.
public protocol StepNode: Node
where
  Message == ServiceMessage, Request == NoOutput, Reply == NoOutput, Output == NoOutput,
  Status == StepStatus
{
  /// Makes the service as it is before its first start.
  init(step: SagaStep)
}

extension StepNode {
  /// The nodes of the course come first: n5 looks after the payment, n6 after the inventory, n7 after the shipping.
  public init(id: NodeID, members: [NodeID]) {
    self.init(step: SagaStep(rawValue: id.number - 4) ?? .shipping)
  }

  /// Nobody asks it anything: it lives on events.
  public mutating func handle(
    _ request: NoOutput, replyTo token: Token, _ context: inout Context<Self>
  ) {}
}

/// What the suite of stage 3G keeps to, and the handout prints.
public enum ChoreographyBounds {
  /// An order is waited for whose payment and inventory take no longer than this together.
  public static let patienceMilliseconds = 2_000
  /// No parcel leaves for an order that its user cancelled longer ago than this.
  public static let cancelMilliseconds = 1_000
  /// Where nothing fails, an order has ended within this time, even if a step never does.
  public static let decisionMilliseconds = 10_000
  /// So long after the last fault, every order has ended.
  public static let settleMilliseconds = 15_000
}
