import Checkers
import LabKit
import Runner
import Workloads

/// Checks what reaches the services through the proxies, and what the clients are told.
final class ProxyChecker: RunChecker {
  let trial: Trial
  let defaultNodes: [Int] = ProxyClients.chain
  let settings: ProxySettings
  /// The clients' calls, by request.
  var calls: [Int: ProxyRules.Call] = [:]
  private(set) var rules: ProxyRules
  private var responses: ProxyResponses = ProxyResponses()
  /// Nil unless one proxy is checked against the model.
  private let trace: ProxyTrace?

  /// The proxy that is checked against the model.
  var modelledProxy: Int? { trace?.proxy }

  /// Whether all links are reliable. The model runs only then.
  var areLinksOrdinary: Bool {
    get { rules.areLinksOrdinary }
    set {
      rules.areLinksOrdinary = newValue
      if let trace { trace.model = newValue ? ProxyModel(proxy: trace.proxy, settings, isNew: false) : nil }
    }
  }

  init(_ trial: Trial, _ settings: ProxySettings, modelling proxy: Int?) {
    self.trial = trial
    self.settings = settings
    rules = ProxyRules(
      ProxyRules.Limits(
        attempt: settings.attemptMilliseconds * 1_000, retryReserve: settings.retryReserve,
        retryPercent: settings.retryPercent, permits: settings.permits, places: settings.places),
      delay: ProxyClients.delayMicroseconds, margin: ProxyBounds.marginMilliseconds * 1_000)
    rules.hasModel = proxy != nil
    trace = proxy.map { ProxyTrace(proxy: $0, settings) }
  }

  /// A violation at a proxy. It also names the other proxy, if that is on the first call's route.
  func violation(_ requirement: Requirement, _ seen: Text, atProxy node: Int, calls names: [String] = [])
    -> Violation
  {
    let route = calls.values.first { $0.name == names.first }?.proxies ?? []
    return violation(
      requirement, seen, about: names.prefix(3).map { Subject(.request, $0) },
      at: [node] + route.filter { $0 != node })
  }

  func requireAcknowledgment(of request: SentRequest) throws {
    let proxy = request.node
    guard let reply: ProxyReply = try request.reply() else {
      throw violation(
        .settingsAcknowledged, "n\(proxy) received its settings and did not reply immediately.", at: [proxy])
    }
    try require(
      reply == .inUse, .settingsReply,
      "n\(proxy) must reply to its settings with `.inUse`, but its reply was: \(reply.message).", at: [proxy])
  }

  /// Every call whose time is over must have ended.
  func requireEndings() throws {
    try blaming { try rules.requireEndings(at: trial.nowMicroseconds) }
    try trace?.check(before: trial.nowMicroseconds)
  }

  func see(_ event: TraceEvent) throws {
    let time = event.microseconds
    try blaming { try rules.requireEndings(at: time) }
    try responses.see(event)
    try trace?.see(event)
    switch event.kind {
    case .requested(let request):
      guard let call = calls[request] else { return }
      try blaming { try rules.asked(call) }
      trace?.asked(call)
    case .replied(let request, let body):
      guard let call = calls[request] else { return }
      try note(ProxyReply(wireBytes: body), of: call, event.node, at: time)
    case .output(let body) where ProxyClients.services.contains(event.node):
      try note(ServiceNews(wireBytes: body), at: time)
    default: return
    }
  }

  private func note(_ news: ServiceNews, at time: Int) throws {
    switch news {
    case .passed(let call):
      guard call.route.isEmpty else {
        throw violation(
          .callForwardedUnchanged.headed("A call reaches its service with an empty route"),
          """
          \(call.question) reached its service with hops left in its route. The route must be empty at the \
          service.
          """, atProxy: ProxyClients.front, calls: [call.question])
      }
      try blaming {
        try rules.arrived(
          call.question, at: time, timeLeft: Int(call.timeLeft / .microseconds(1)),
          ProxyRules.Call.Repetition(call.repetition))
      }
      if let trace, let call = rules.call(named: call.question) { trace.arrived(call) }
    case .ended(let question, let outcome):
      rules.said(ProxyRules.Saying(outcome), to: question, attempt: trace?.attemptIndex, at: time)
    case .asked(let question):
      throw violation(
        .callForwardedWithPass,
        "A service received \(question) without its remaining time. Forward calls with `.pass`, not `.ask`.",
        atProxy: ProxyClients.front, calls: [question])
    }
  }

  private func note(_ reply: ProxyReply, of call: ProxyRules.Call, _ node: Int, at time: Int) throws {
    guard let ending = ProxyRules.Ending(reply) else {
      throw violation(
        .settingsReply,
        """
        n\(node) replied to the call \(call.name) with \"\(reply.message)\", which is valid only as a reply to \
        settings.
        """, atProxy: node, calls: [call.name])
    }
    if case .answered(let answer) = reply {
      let service = ProxyClients.names.firstIndex(of: call.service).map { ProxyClients.services[$0] } ?? 0
      let expected = Manner.answer(to: call.name, of: NodeID(service))
      guard answer == expected else {
        throw violation(
          .serviceReplyPassedOn,
          "The client got \"\(answer)\" for \(call.name), but the answer from \(call.service) is \"\(expected)\".",
          atProxy: node, calls: [call.name])
      }
    }
    try blaming { try rules.told(ending, of: call.name, at: time) }
    trace?.told(ending, of: call, at: time)
  }
}

extension ProxyRules.Call.Repetition {
  init(_ repetition: ProxyCall.Repetition) {
    switch repetition {
    case .freely: self = .freely
    case .withKey(let key): self = .withKey(key)
    case .never: self = .never
    }
  }
}

extension ProxyRules.Saying {
  fileprivate init(_ outcome: Manner.Outcome) {
    switch outcome {
    case .answers: self = .answer
    case .refuses: self = .refusal
    case .fails: self = .failure
    case .isBusy: self = .busy
    case .isSilent: self = .silence
    }
  }
}

extension ProxyRules.Ending {
  fileprivate init?(_ reply: ProxyReply) {
    switch reply {
    case .answered: self = .answered
    case .refused: self = .refused
    case .givenUp: self = .givenUp
    case .overloaded: self = .overloaded
    case .inUse: return nil
    }
  }
}
