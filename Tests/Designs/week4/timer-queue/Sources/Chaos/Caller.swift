import LabKit

/// Calls services for its clients, with one circuit breaker per service. Stage 4A.
public struct Caller: CallerNode {
  private struct Call: Hashable {
    let token: Token
    let service: NodeID
    let began: Duration
    /// Nil once the breaker that issued it has been replaced.
    var ticket: Int?
  }

  private var settings: BreakerSettings = BreakerSettings()
  private var breakers: [NodeID: CircuitBreaker] = [:]
  private var calls: [Int: Call] = [:]
  private var timeouts: TimerQueue<Int> = TimerQueue()
  private var lastNumber: Int = 0

  /// Creates a caller whose breakers are closed.
  public init(id: NodeID, members: [NodeID]) {}

  /// What diagrams show.
  public var status: CallerStatus {
    var status = CallerStatus(calls: calls.count)
    for breaker in breakers.values {
      if case .open = breaker.phase { status.open += 1 }
      if case .halfOpen = breaker.phase { status.halfOpen += 1 }
    }
    return status
  }

  /// Starts the call numbers at random, so that responses from before a restart match no call.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    lastNumber = context.random(in: 1...1 << 60)
  }

  /// Applies settings, or admits or rejects a call.
  public mutating func handle(_ request: CallerRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    switch request {
    case .use(let settings):
      self.settings = settings
      breakers = [:]
      for number in calls.keys { calls[number]?.ticket = nil }
      context.reply(.inUse, to: token)
    case .call(let service, let question):
      let now = context.uptime
      guard let ticket = breakers[service, default: CircuitBreaker(settings)].ticket(at: now) else {
        return context.reply(.rejected, to: token)
      }
      lastNumber += 1
      calls[lastNumber] = Call(token: token, service: service, began: now, ticket: ticket)
      context.send(.ask(question: question, call: lastNumber), to: service)
      timeouts.schedule(lastNumber, after: .milliseconds(settings.timeoutMilliseconds), &context)
    }
  }

  /// Passes a service's response on.
  public mutating func receive(_ message: CallMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .answer(let answer, let call): end(call, .answered(answer), &context)
    case .refusal(let call): end(call, .refused, &context)
    case .failure(let call): end(call, .failed, &context)
    case .ask, .pass, .busy, .givenUp: break
    }
  }

  /// Ends the calls that have timed out.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    while let number = timeouts.popDue(&context) { end(number, .timedOut, &context) }
  }

  private mutating func end(_ number: Int, _ reply: CallerReply, _ context: inout Context<Self>) {
    guard let call = calls.removeValue(forKey: number) else { return }
    context.reply(reply, to: call.token)
    guard let ticket = call.ticket else { return }
    let isSlow = context.uptime - call.began > .milliseconds(settings.slowMilliseconds)
    let failed = isSlow || reply == .failed || reply == .timedOut
    breakers[call.service]?.record(failed: failed, ticket: ticket, at: context.uptime)
  }
}
