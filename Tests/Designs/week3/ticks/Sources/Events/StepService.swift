import LabKit

/// 3G: a row per order, with no separate outbox: a row's latest outcome is appended until it is marked as published.
public struct StepService: StepNode {
  private enum Phase: Hashable, Codable { case performing, done, compensating, cancelled }

  private struct Row: Hashable, Codable {
    let phase: Phase
    var isPublished: Bool = false
  }

  private let step: SagaStep
  /// The step whose completion starts this one.
  private let upstream: SagaStep
  /// The step whose cancellation cancels this one.
  private let downstream: SagaStep
  private var consumer: EventConsumer<Self>
  private var rows: [String: Row] = [:]
  private var appendCalls: [String: Int] = [:]

  /// Creates the service for a step.
  public init(step: SagaStep) {
    self.step = step
    upstream = step.previous ?? .order
    downstream = step == .shipping ? .order : step.next ?? .order
    let topics = [upstream.topic, downstream.topic]
    consumer = EventConsumer(topics.map { ConsumerGroup("\(step)", of: $0) }, member: "\(step)")
  }

  /// The numbers that diagrams show.
  public var status: StepStatus { StepStatus(open: rows.values.count { !$0.isPublished }) }

  /// Restores and resumes the rows.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for order in disk.keys {
      rows[order] = disk.value(Row.self, under: order)
      begin(order, &context)
    }
    consumer.tick(&context)
  }

  /// Retries or times out a step, or drives the consumer.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let order = timer.subject
    switch timer.purpose {
    case "retry": send(order, &context)
    case "deadline": move(order, from: .performing, to: .compensating, &context)
    default: consumer.tick(&context)
    }
  }

  /// Handles a reply from the log or the participant.
  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .answer(.appended, let call):
      guard let order = appendCalls.first(where: { $0.value == call })?.key, let row = rows[order] else {
        return
      }
      save(Row(phase: row.phase, isPublished: true), of: order, &context)
    case .answer(let reply, let call):
      guard let batch = consumer.receive(reply, call: call, &context) else { return }
      for event in batch.records.compactMap(StepEvent.init) { apply(event, &context) }
      consumer.finish(batch, &context)
    case .performed(let action): move(action.order, from: .performing, to: .done, &context)
    case .failed(let action): move(action.order, from: .performing, to: .cancelled, &context)
    case .compensated(let action): move(action.order, from: .compensating, to: .cancelled, &context)
    default: return
    }
  }

  private mutating func apply(_ event: StepEvent, _ context: inout Context<Self>) {
    switch event {
    case .done(upstream, let order): move(order, from: nil, to: .performing, &context)
    case .cancelled(downstream, let order):
      move(order, from: nil, to: .cancelled, &context)
      guard step.isCompensable else { return }
      move(order, from: .performing, to: .compensating, &context)
      move(order, from: .done, to: .compensating, &context)
    default: return
    }
  }

  private mutating func move(_ order: String, from old: Phase?, to new: Phase, _ context: inout Context<Self>)
  {
    guard rows[order]?.phase == old else { return }
    save(Row(phase: new), of: order, &context)
    begin(order, &context)
  }

  private mutating func save(_ row: Row, of order: String, _ context: inout Context<Self>) {
    rows[order] = row
    appendCalls[order] = nil
    context.persist(row, under: order)
  }

  private mutating func begin(_ order: String, _ context: inout Context<Self>) {
    send(order, &context)
    guard rows[order]?.phase == .performing, step.isCompensable else { return }
    context.setTimer(TimerName("deadline", for: order), after: .milliseconds(2_200))
  }

  private mutating func send(_ order: String, _ context: inout Context<Self>) {
    guard let row = rows[order], !row.isPublished else { return }
    switch row.phase {
    case .performing: context.send(.perform(SagaAction(step, of: order)), to: step.participant)
    case .compensating: context.send(.compensate(SagaAction(step, of: order)), to: step.participant)
    case .done: publish(.done(step, order: order), &context)
    case .cancelled: publish(.cancelled(step, order: order), &context)
    }
    context.setTimer(TimerName("retry", for: order), after: .milliseconds(250))
  }

  private mutating func publish(_ event: StepEvent, _ context: inout Context<Self>) {
    let call = appendCalls[event.order] ?? context.newCallID()
    appendCalls[event.order] = call
    context.send(.ask(.append(topic: step.topic, key: event.order, value: event.value), call: call), to: .log)
  }
}
