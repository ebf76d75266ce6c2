import LabKit

/// Calls services for its clients, each through a circuit breaker of its own. Stage 4A.
public struct Caller: CallerNode {
  struct Call: Hashable {
    let token: Token
    let service: NodeID
    let began: Duration
    var ticket: Int?
  }

  var settings = BreakerSettings()
  var breakers: [NodeID: CircuitBreaker] = [:]
  var calls: [Int: Call] = [:]
  var next = 0

  public init(id: NodeID, members: [NodeID]) {}

  public var status: CallerStatus {
    var status = CallerStatus(calls: calls.count)
    for breaker in breakers.values {
      if case .open = breaker.phase { status.open += 1 }
      if case .halfOpen = breaker.phase { status.halfOpen += 1 }
    }
    return status
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  public mutating func handle(_ request: CallerRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    switch request {
    case .use(let settings):
      self.settings = settings
      breakers = [:]
      for number in calls.keys { calls[number]?.ticket = nil }
      context.reply(.inUse, to: token)
    case .call(let service, let question):
      guard let ticket = breakers[service, default: CircuitBreaker(settings)].ticket(at: context.uptime)
      else {
        return context.reply(.rejected, to: token)
      }
      next = context.random(in: 1...1 << 60)
      calls[next] = Call(token: token, service: service, began: context.uptime, ticket: ticket)
      context.send(.ask(question: question, call: next), to: service)
      context.setTimer(TimerName("timeout \(next)"), after: .milliseconds(settings.timeoutMilliseconds))
    }
  }

  public mutating func receive(_ message: CallMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .answer(let answer, let call): end(call, .answered(answer), &context)
    case .refusal(let call): end(call, .refused, &context)
    case .failure(let call): end(call, .failed, &context)
    default: return
    }
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if let number = Int(timer.text.dropFirst("timeout ".count)) { end(number, .timedOut, &context) }
  }

  mutating func end(_ number: Int, _ reply: CallerReply, _ context: inout Context<Self>) {
    guard let call = calls.removeValue(forKey: number) else { return }
    context.cancelTimer(TimerName("timeout \(number)"))
    context.reply(reply, to: call.token)
    guard let ticket = call.ticket else { return }
    let slow = context.uptime - call.began > .milliseconds(settings.slowMilliseconds)
    breakers[call.service]?.record(
      failed: slow || reply == .failed || reply == .timedOut, ticket: ticket, at: context.uptime)
  }
}
