import LabKit

/// Calls services on behalf of clients, with one circuit breaker per service. Stage 4A.
///
/// The services are provided nodes.
public struct Caller: CallerNode {
  var settings = BreakerSettings()

  public init(id: NodeID, members: [NodeID]) {}

  /// Shown in diagrams; never checked.
  public var status: CallerStatus { CallerStatus() }

  /// Called on every start and restart. Breakers are kept in memory, so there is nothing to load.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  /// Handles a client's request.
  public mutating func handle(
    _ request: CallerRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    switch request {
    case .use(let settings): use(settings, replyTo: token, &context)
    case .call(let service, let question): call(service, question, replyTo: token, &context)
    }
  }

  public mutating func receive(
    _ message: CallMessage, from sender: NodeID, _ context: inout Context<Self>
  ) {
    switch message {
    case .answer(let answer, let call): end(call, .answered(answer), &context)
    case .refusal(let call): end(call, .refused, &context)
    case .failure(let call): end(call, .failed, &context)
    default: return
    }
  }

  /// Called when a timer fires. Setting a running timer again reschedules it.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Applies new settings and resets every breaker.
  mutating func use(_ settings: BreakerSettings, replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Calls a service for a client, or rejects the call.
  mutating func call(
    _ service: NodeID, _ question: String, replyTo token: Token, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  /// Ends a call. It may already have ended, because responses can be duplicated or arrive late.
  mutating func end(_ call: Int, _ reply: CallerReply, _ context: inout Context<Self>) {
    notImplemented()
  }
}
