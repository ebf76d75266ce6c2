import Checkers
import LabKit
import Runner
import Workloads

/// Checks which calls the breakers admit, and what their clients are told.
final class CallerChecker: RunChecker {
  private struct Call {
    let service: Int
    /// Unique, unlike its question.
    let name: String
    let question: String
    let startedAt: Int
    /// The settings that hold for it.
    let settings: BreakerSettings
    /// When it must have ended.
    var dueAt: Int
  }

  let trial: Trial
  let defaultNodes: [Int] = [CallerClients.caller]
  private(set) var settings: BreakerSettings
  /// Whether all links are reliable, so that a service's response arrives at once.
  var areLinksOrdinary: Bool = true
  /// By service.
  private(set) var rules: [BreakerRules]
  /// The calls under way, by request.
  private var calls: [Int: Call] = [:]
  /// What was asked of the caller and has not reached it, by request.
  private var coming: [Int: Call] = [:]
  /// The request that is being handled: it must be let through or rejected before anything else happens.
  private var undecided: Int?
  private var endings: [String: Manner.Outcome] = [:]
  private var rejected: Set<String> = []
  /// The questions of several calls, which a service's outputs cannot tell apart.
  var repeatedQuestions: Set<String> = []
  /// The call that the current handler has rejected.
  private var justRejected: String?
  /// The question that each response on an unreliable link is for.
  private var responses: [LinkMessage: String] = [:]
  /// The question that the current handler of a service is about to respond to.
  private var justEnded: String?
  /// The request for other settings, and these.
  var change: (request: Int, settings: BreakerSettings)?

  init(_ trial: Trial, _ settings: BreakerSettings) {
    self.trial = trial
    self.settings = settings
    rules = Self.rules(settings)
  }

  private static func rules(_ settings: BreakerSettings) -> [BreakerRules] {
    CallerClients.names.map { name in
      BreakerRules(
        service: name, limit: BreakerRules.Limit(settings.limit),
        openMicroseconds: settings.openMilliseconds * 1_000, probes: settings.probes)
    }
  }

  /// Records a call that is on its way to the caller.
  func expect(_ request: SentRequest, named name: String, asking question: String, of service: Int) {
    coming[request.number] = Call(
      service: service, name: name, question: question, startedAt: 0, settings: settings, dueAt: 0)
  }

  func requireAcknowledgment(of request: SentRequest) throws {
    guard let reply: CallerReply = try request.reply() else {
      throw violation(.settingsAcknowledged, "n3 received new settings and did not reply immediately.")
    }
    try require(
      reply == .inUse, .settingsReply,
      "n3 must reply to new settings with `.inUse`, but its reply was: \(reply.message).")
  }

  func requireAllEnded() throws {
    try requireDecision(at: trial.nowMicroseconds)
    try requireEndings(at: trial.nowMicroseconds)
  }

  func see(_ event: TraceEvent) throws {
    let time = event.microseconds
    if event.endsHandler {
      try requireDecision(at: time)
      justRejected = nil
      justEnded = nil
    }
    try requireEndings(at: time)
    let isCaller = event.node == CallerClients.caller
    switch event.kind {
    case .crashed where isCaller: (calls, coming, undecided) = ([:], [:], nil)
    case .requested(let request) where coming[request] != nil: undecided = request
    case .sent(let message, _) where CallerClients.services.contains(message.to):
      try noteAsk(of: message.to - 1, at: time)
    case .sent(let message, _) where !areLinksOrdinary: responses[message.id] = justEnded
    case .received(let message) where isCaller:
      guard let question = responses[message.id], !repeatedQuestions.contains(question) else { return }
      expectReplies(to: question, by: time)
    case .replied(let request, let body) where isCaller:
      try noteReply(CallerReply(wireBytes: body), to: request, at: time)
    case .output(let body) where !isCaller: try note(ServiceNews(wireBytes: body), of: event.node, at: time)
    default: return
    }
  }

  private func noteAsk(of service: Int, at time: Int) throws {
    if let justRejected { throw reached(justRejected, service) }
    guard let request = undecided, let call = coming.removeValue(forKey: request) else {
      throw violation(
        .oneRequestPerCall,
        """
        n3 sent a request to \(CallerClients.names[service]) at \(time / 1_000) ms, but no new call was waiting to \
        be sent.
        """)
    }
    undecided = nil
    try require(
      call.service == service, .oneRequestPerCall.headed("A call goes to the service that it names"),
      "n3 had to send \(call.question) to \(CallerClients.names[call.service]), but sent it to \(CallerClients.names[service]).",
      about: [Subject(.request, call.question)])
    try checkRules(of: service) { () throws(Violation) in try rules[service].letThrough(call.name, at: time) }
    calls[request] = Call(
      service: service, name: call.name, question: call.question, startedAt: time, settings: settings,
      dueAt: time + settings.timeoutMilliseconds * 1_000)
  }

  private func noteReply(_ reply: CallerReply, to request: Int, at time: Int) throws {
    if let change, change.request == request {
      settings = change.settings
      rules = Self.rules(settings)
    }
    if request == undecided, let call = coming.removeValue(forKey: request) {
      undecided = nil
      try require(
        reply == .rejected, .unsentCallRejected,
        """
        n3 replied to \(call.question) without calling the service, so the reply must be `.rejected`. It \
        was: \(reply.message).
        """, about: [Subject(.request, call.question)])
      if !repeatedQuestions.contains(call.question) { rejected.insert(call.question) }
      justRejected = call.question
      return try checkRules(of: call.service) { () throws(Violation) in
        try rules[call.service].rejected(call.name, at: time)
      }
    }
    guard let call = calls.removeValue(forKey: request) else { return }
    try requireTrue(reply, of: call, at: time)
    let isSlow = time - call.startedAt > call.settings.slowMilliseconds * 1_000
    let hasFailed = reply == .failed || reply == .timedOut
    rules[call.service].ended(
      call.name, isFailure: hasFailed || isSlow, isSlow: isSlow && !hasFailed, at: time)
  }

  private func note(_ news: ServiceNews, of node: Int, at time: Int) throws {
    switch news {
    case .asked(let question):
      guard !rejected.contains(question) else { throw reached(question, node - 1) }
    case .passed: return
    case .ended(let question, let outcome):
      endings[question] = endings[question] ?? outcome
      justEnded = question
      guard areLinksOrdinary, outcome != .isSilent else { return }
      // Calls with the same question are sent together, so they reach the service at most one message delay apart.
      let delay =
        repeatedQuestions.contains(question)
        ? 2 * CallerClients.delayMicroseconds : CallerClients.delayMicroseconds
      expectReplies(to: question, by: time + delay)
    }
  }

  private func expectReplies(to question: String, by time: Int) {
    for (request, call) in calls where call.question == question {
      calls[request]?.dueAt = min(call.dueAt, time)
    }
  }

  private func reached(_ question: String, _ service: Int) -> Violation {
    violation(
      .rejectedCallNotSent,
      "n3 rejected \(question), but also sent it to \(CallerClients.names[service]).",
      about: [Subject(.request, question)], at: [CallerClients.caller, CallerClients.services[service]])
  }

  // MARK: Checks

  /// A reply must be what the service said, or the timeout.
  private func requireTrue(_ reply: CallerReply, of call: Call, at time: Int) throws {
    let service = NodeID(CallerClients.services[call.service])
    let isTrue =
      switch reply {
      case .answered(let answer):
        endings[call.question] == .answers && answer == Manner.answer(to: call.question, of: service)
      case .refused: endings[call.question] == .refuses
      case .failed: endings[call.question] == .fails
      case .timedOut: time - call.startedAt >= call.settings.timeoutMilliseconds * 1_000
      case .rejected, .inUse: false
      }
    guard !isTrue else { return }
    let waited = (time - call.startedAt) / 1_000
    throw violation(
      .replyMatchesOutcome,
      """
      The reply to \(call.question) after \(waited) ms (timeout \(call.settings.timeoutMilliseconds) \
      ms) was: \(reply.message). At that time, \(words(of: call)).
      """, about: [Subject(.request, call.question)])
  }

  /// The request that is being handled must have been let through or rejected.
  private func requireDecision(at time: Int) throws {
    guard let request = undecided, let call = coming[request] else { return }
    undecided = nil
    throw violation(
      .immediateAdmission,
      """
      n3 received \(call.question), but neither sent it to \(CallerClients.names[call.service]) nor rejected it \
      in the same handler.
      """, about: [Subject(.request, call.question)])
  }

  /// Whatever is due must have ended.
  private func requireEndings(at time: Int) throws {
    let margin = BreakerBounds.marginMilliseconds * 1_000
    let overdue = calls.values.filter { time > $0.dueAt + margin }
    guard let call = overdue.min(by: { $0.question < $1.question }) else { return }
    throw violation(
      .callTimeout,
      """
      \(call.question) was admitted at \(call.startedAt / 1_000) ms with a timeout of \
      \(call.settings.timeoutMilliseconds) ms, and its client had no reply by \(time / 1_000) ms. At \
      that time, \(words(of: call)).
      """, about: [Subject(.request, call.question)])
  }

  /// What the service has said to a call.
  private func words(of call: Call) -> Text {
    let service = CallerClients.names[call.service]
    return switch endings[call.question] {
    case .answers: "\(service) had answered the call"
    case .refuses: "\(service) had refused the call"
    case .fails: "\(service) had replied with a failure"
    case .isBusy: "\(service) had replied that it was busy"
    case .isSilent, nil: "\(service) had not replied"
    }
  }

  /// The seed shows nothing where no breaker has opened, or no call has ended late.
  func requireOpenings(_ least: Int = 1, lateOutcomes: Int = 0) throws {
    guard rules.reduce(0, { $0 + $1.openings }) >= least else {
      throw NotExercised(least == 1 ? "no breaker opened" : "breakers opened fewer than \(least) times")
    }
    guard rules.reduce(0, { $0 + $1.lateOutcomes }) >= lateOutcomes else {
      throw NotExercised("no call ended after its breaker had changed state")
    }
  }

  private func checkRules(of service: Int, _ body: () throws(Violation) -> Void) throws {
    do { try body() } catch {
      var violation = error
      violation.subjects.append(Subject(.member, NodeID(CallerClients.services[service])))
      violation.nodes = [NodeID(CallerClients.caller)]
      throw violation
    }
  }
}

extension BreakerRules.Limit {
  fileprivate init(_ limit: BreakerSettings.Limit) {
    switch limit {
    case .inARow(let count): self = .inARow(count)
    case .share(let percent, let window, let least):
      self = .share(percent: percent, window: window, least: least)
    }
  }
}
