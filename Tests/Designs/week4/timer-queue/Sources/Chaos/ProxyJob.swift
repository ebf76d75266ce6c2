import LabKit

/// A call that a proxy has received and not yet replied to.
struct ProxyJob: Hashable {
  enum Origin: Hashable {
    case client(Token)
    case proxy(NodeID, call: Int)
  }

  enum Phase: Hashable {
    /// New or in backoff: it holds neither a permit nor a queue slot.
    case idle
    case queued
    case inFlight(attempt: Int)
  }

  let call: ProxyCall
  let origin: Origin
  let target: NodeID
  let deadline: Duration
  var phase: Phase = .idle
  var retries: Int = 0

  func forwarded(at now: Duration) -> ProxyCall {
    let route = Array(call.route.dropFirst())
    return ProxyCall(
      question: call.question, route: route, timeLeft: deadline - now, repetition: call.repetition)
  }

  func respond(_ reply: ProxyReply, _ context: inout Context<Proxy>) {
    switch origin {
    case .client(let token): context.reply(reply, to: token)
    case .proxy(let node, let number):
      switch reply {
      case .answered(let text): context.send(.answer(text, call: number), to: node)
      case .refused: context.send(.refusal(call: number), to: node)
      case .overloaded: context.send(.busy(call: number), to: node)
      case .givenUp, .inUse: context.send(.givenUp(call: number), to: node)
      }
    }
  }
}
