import LabKit

/// 3D. One row and two timers for each saga: "retry" and "deadline".
public struct SagaOrchestrator: OrchestratorNode {
  enum State: Hashable, Codable {
    case doing(SagaStep)
    case undoing(SagaStep)
    case completed, cancelled
  }
  var sagas: [String: State] = [:]

  public init(id: NodeID, members: [NodeID]) {}

  public var status: SagaStatus {
    var status = SagaStatus(forward: 0)
    for state in sagas.values {
      switch state {
      case .doing: status.forward += 1
      case .undoing: status.back += 1
      default: status.ended += 1
      }
    }
    return status
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for order in disk.keys {
      sagas[order] = disk.value(State.self, under: order)
      begin(order, &context)
    }
  }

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
      default: context.reply(.running, to: token)
      }
    }
  }

  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .performed(let a) where sagas[a.order] == .doing(a.step):
      move(a.order, to: a.step.next.map(State.doing) ?? .completed, &context)
    case .failed(let a) where sagas[a.order] == .doing(a.step),
      .compensated(let a) where sagas[a.order] == .undoing(a.step):
      move(a.order, to: a.step.previous.map(State.undoing) ?? .cancelled, &context)
    default: return
    }
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let words = timer.text.split(separator: " ", maxSplits: 1).map(String.init)
    if words[0] == "retry" { return ask(words[1], &context) }
    if case .doing(let step) = sagas[words[1]], step.isCompensable {
      move(words[1], to: .undoing(step), &context)
    }
  }

  mutating func move(_ order: String, to state: State, _ context: inout Context<Self>) {
    sagas[order] = state
    begin(order, &context)
    context.persist(state, under: order)
  }

  func begin(_ order: String, _ context: inout Context<Self>) {
    ask(order, &context)
    // 3D.md: "Give each step 1,000 ms."
    if case .doing = sagas[order] {
      context.setTimer(TimerName("deadline \(order)"), after: .milliseconds(1000))
    }
  }

  func ask(_ order: String, _ context: inout Context<Self>) {
    switch sagas[order] {
    case .doing(let step):
      context.send(.perform(SagaAction(saga: order, order: order, step: step)), to: step.participant)
    case .undoing(let step):
      context.send(.compensate(SagaAction(saga: order, order: order, step: step)), to: step.participant)
    default: return
    }
    context.setTimer(TimerName("retry \(order)"), after: .milliseconds(300))
  }
}
