import Checkers
import LabKit
import Runner

/// Works out which call each message of one proxy belongs to, and passes the proxy's events to its model.
///
/// A trace has only the kind of each message. An attempt is identified when it reaches a service, so events are checked after
/// a short delay. The other proxy must have no limits and no budget, so that it forwards each message in the handler that
/// receives it. If a message cannot be identified, the model stops.
final class ProxyTrace {
  private final class Message {
    let kind: String
    /// The message that its sender was handling, or that a service is responding to.
    let cause: Message?
    var call: ProxyRules.Call?
    /// For an attempt, how many of its call reached the service before it.
    var index: Int?
    /// Whether its handler sent other messages of which any could be the result of the cause.
    var isAmbiguous: Bool = false

    init(kind: String, cause: Message?) { (self.kind, self.cause) = (kind, cause) }

    /// The attempt that it responds to, as the service received it.
    var attempt: Message? { kind == "pass" ? self : cause?.attempt }
  }

  private enum Step {
    case known(ProxyModel.Event)
    case sent(Message)
    case received(Message)
  }

  /// An attempt passes at most two links before a service reports it.
  private static let delayMicroseconds: Int = 2 * ProxyClients.delayMicroseconds + 2_000

  /// The proxy that the model is for.
  let proxy: Int
  /// Nil while links are unreliable.
  var model: ProxyModel? { didSet { steps = [] } }
  private var steps: [(step: Step, at: Int)] = []
  private var messages: [LinkMessage: Message] = [:]
  private var attemptCounts: [String: Int] = [:]
  /// The attempts that the services are working on, by service and timer.
  private var work: [Int: [String: Message]] = [:]
  /// The current handler: its node, what it handles, and what it has sent.
  private var node: Int = 0
  private var handled: Message?
  private var requested: ProxyRules.Call?
  private var sent: [Message] = []

  init(proxy: Int, _ settings: ProxySettings) {
    self.proxy = proxy
    model = ProxyModel(proxy: proxy, settings)
  }

  /// The index of the attempt that a service is handling.
  var attemptIndex: Int? { handled?.index }

  func see(_ event: TraceEvent) throws {
    node = event.node
    if event.endsHandler {
      (handled, requested, sent) = (nil, nil, [])
      try check(before: event.microseconds)
    }
    switch event.kind {
    case .timerFired(let timer): handled = work[node]?.removeValue(forKey: timer)
    case .timerSet(let timer) where ProxyClients.services.contains(node):
      work[node, default: [:]][timer] = handled
    case .received(let message):
      handled = messages[message.id]
      if node == proxy, let handled { add(.received(handled), at: event.microseconds) }
    case .sent(let message, _): send(message, at: event.microseconds)
    default: return
    }
  }

  /// The current handler is a client's call.
  func asked(_ call: ProxyRules.Call) {
    requested = call
    if node == proxy { add(.known(arrival(of: call, at: call.askedAt)), at: call.askedAt) }
  }

  /// The current handler is a service that receives an attempt.
  func arrived(_ call: ProxyRules.Call) {
    let index = attemptCounts[call.name, default: 0]
    attemptCounts[call.name] = index + 1
    handled?.call = call
    handled?.index = index
    guard proxy == ProxyClients.front, call.proxies.count > 1 else { return }
    // If the other proxy retries, its attempts are no longer those of this one.
    if handled?.cause?.kind == "pass" { handled?.cause?.call = call } else { model = nil }
  }

  /// The current handler replies to a client.
  func told(_ ending: ProxyRules.Ending, of call: ProxyRules.Call, at time: Int) {
    let isEarly = time < call.askedAt + call.limit - ProxyCallState.tick
    if isEarly, handled?.call == nil { handled?.call = call }
    if node == proxy {
      let ending: ProxyModel.Ending = ending == .overloaded ? .shed : ending == .givenUp ? .givenUp : .result
      add(.known(.ended(ending, call: call.name)), at: time)
    } else if isEarly, handled == nil {
      model = nil
    }
  }

  /// Checks the events whose messages are identified by then.
  func check(before time: Int) throws {
    while let (step, at) = steps.first, at < time - Self.delayMicroseconds {
      steps.removeFirst()
      if let event = event(for: step, at: at) { try model?.see(event, at: at) }
    }
  }

  private func add(_ step: Step, at time: Int) { if model != nil { steps.append((step, time)) } }

  private func send(_ traced: TraceMessage, at time: Int) {
    let kind = traced.kind
    let message = Message(kind: kind, cause: handled)
    messages[traced.id] = message
    sent.append(message)
    if node == proxy {
      if kind == "busy" { message.call = handled?.call }
      add(.sent(message), at: time)
    } else {
      message.call = requested
      if sent.count > 1 { for message in sent { message.isAmbiguous = true } }
    }
  }

  private func arrival(of call: ProxyRules.Call, at time: Int) -> ProxyModel.Event {
    let service = ProxyClients.services[ProxyClients.names.firstIndex(of: call.service) ?? 0]
    return .arrived(
      ProxyModel.Call(
        name: call.name, arrivedAt: time, timeLeft: call.limit,
        next: call.proxies.last == proxy ? service : ProxyClients.back,
        isRepeatable: call.repetition != .never))
  }

  private func event(for step: Step, at time: Int) -> ProxyModel.Event? {
    switch step {
    case .known(let event): return event
    case .sent(let message):
      // Only a response that arrives after the front proxy's deadline may stay unidentified.
      guard let name = message.call?.name else {
        return ["pass", "busy"].contains(message.kind) ? stop() : nil
      }
      if message.kind == "pass" { return .sent(call: name) }
      return .ended(
        message.kind == "busy" ? .shed : message.kind == "givenUp" ? .givenUp : .result, call: name)
    case .received(let message):
      guard !message.isAmbiguous else { return stop() }
      if message.kind == "pass" { return message.call.map { arrival(of: $0, at: time) } ?? stop() }
      guard let name = message.attempt?.call?.name, let index = message.attempt?.index else {
        // The back proxy gives up at its own deadline, which is later than the front proxy's.
        return message.kind == "givenUp" && message.call == nil ? nil : stop()
      }
      let response: ProxyModel.Response =
        message.kind == "failure" ? .failure : message.kind == "busy" ? .busy : .final
      return .received(response, call: name, attempt: index)
    }
  }

  private func stop() -> ProxyModel.Event? {
    model = nil
    return nil
  }
}
