import LabKit

/// 3D: each saga has a row, a retry timer and a deadline timer.
public struct SagaOrchestrator: OrchestratorNode {
  private enum State: Hashable, Codable {
    case doing(SagaStep)
    case undoing(SagaStep)
    case completed, cancelled
  }

  private var sagas: [String: State] = [:]

  /// Creates the node with empty state.
  public init(id: NodeID, members: [NodeID]) {}

  /// The numbers that diagrams show.
  public var status: SagaStatus {
    sagas.values.reduce(into: SagaStatus(forward: 0)) { status, state in
      switch state {
      case .doing: status.forward += 1
      case .undoing: status.back += 1
      case .completed, .cancelled: status.ended += 1
      }
    }
  }

  /// Restores and resumes the sagas.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for order in disk.keys {
      sagas[order] = disk.value(State.self, under: order)
      begin(order, &context)
    }
  }

  /// Starts a saga or reports its outcome.
  public mutating func handle(_ request: SagaRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .start(let order):
      if sagas[order] == nil { move(order, to: .doing(.order), &context) }
      context.reply(.started, to: token)
    case .outcome(let order):
      switch sagas[order] {
      case nil: context.reply(.noSuchOrder, to: token)
      case .completed: context.reply(.completed, to: token)
      case .cancelled: context.reply(.cancelled, to: token)
      case .doing, .undoing: context.reply(.running, to: token)
      }
    }
  }

  /// Advances a saga if the reply is for its current step.
  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .performed(let action) where sagas[action.order] == .doing(action.step):
      move(action.order, to: action.step.next.map(State.doing) ?? .completed, &context)
    case .failed(let action) where sagas[action.order] == .doing(action.step),
      .compensated(let action) where sagas[action.order] == .undoing(action.step):
      move(action.order, to: action.step.previous.map(State.undoing) ?? .cancelled, &context)
    default: return
    }
  }

  /// Retries a step, or compensates it after its deadline.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let order = timer.subject
    if timer.purpose == "retry" { return ask(order, &context) }
    guard case .doing(let step) = sagas[order], step.isCompensable else { return }
    move(order, to: .undoing(step), &context)
  }

  private mutating func move(_ order: String, to state: State, _ context: inout Context<Self>) {
    sagas[order] = state
    context.persist(state, under: order)
    begin(order, &context)
  }

  private func begin(_ order: String, _ context: inout Context<Self>) {
    ask(order, &context)
    guard case .doing = sagas[order] else { return }
    context.setTimer(TimerName("deadline", for: order), after: .milliseconds(1_100))
  }

  private func ask(_ order: String, _ context: inout Context<Self>) {
    func action(_ step: SagaStep) -> SagaAction { SagaAction(step, of: order) }
    switch sagas[order] {
    case .doing(let step): context.send(.perform(action(step)), to: step.participant)
    case .undoing(let step): context.send(.compensate(action(step)), to: step.participant)
    default: return
    }
    context.setTimer(TimerName("retry", for: order), after: .milliseconds(300))
  }
}
