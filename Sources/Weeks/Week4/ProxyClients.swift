import Checkers
import LabKit
import Runner
import Workloads

/// Clients of proxies, while the judge plays the services' moods and watches what reaches them.
final class ProxyClients {
  static let services = [1, 2]
  static let names = ["users", "orders"]
  /// The proxy in front, and the one behind it.
  static let front = 3
  static let back = 4
  static let chain: [Int] = [front, back]
  /// A message on an ordinary link takes no longer.
  static let delayMicroseconds = 10_000

  let trial: Trial
  private(set) var rules: ProxyRules
  let settings: ProxySettings
  private(set) var count = 0
  private var responses: ProxyResponses = ProxyResponses()
  /// Nil unless one proxy is tested against the model.
  private var trace: ProxyTrace?
  /// What clients have asked, by request.
  private var calls: [Int: ProxyRules.Call] = [:]

  init(_ trial: Trial, _ settings: ProxySettings) {
    self.trial = trial
    self.settings = settings
    rules = ProxyRules(
      ProxyRules.Limits(
        attempt: settings.attemptMilliseconds * 1_000, retryReserve: settings.retryReserve,
        retryPercent: settings.retryPercent, permits: settings.permits, places: settings.places),
      delay: Self.delayMicroseconds, margin: ProxyBounds.marginMilliseconds * 1_000)
    trial.observe = { [unowned self] time, record in try observe(time, record) }
  }

  /// Whether messages go over ordinary links only.
  var areLinksOrdinary: Bool {
    get { rules.areLinksOrdinary }
    set {
      rules.areLinksOrdinary = newValue
      if let trace { trace.model = newValue ? ProxyModel(proxy: trace.proxy, settings, isNew: false) : nil }
    }
  }

  /// The route through only the tested proxy.
  var directRoute: [Int] { [trace?.proxy ?? Self.front] }

  /// A route that ends at the tested proxy. The back proxy gets these calls from the front proxy.
  var testedRoute: [Int] { trace?.proxy == Self.back ? Self.chain : directRoute }

  // MARK: Clients

  /// Boots all nodes, and tells both proxies their settings. The one in front may wait longer for an attempt, and the one behind
  /// it may have settings of its own, which differ in nothing but the waits before retries.
  func start(frontAttemptMilliseconds: Int? = nil, back: ProxySettings? = nil) throws {
    var front = settings
    front.attemptMilliseconds = frontAttemptMilliseconds ?? settings.attemptMilliseconds
    try start(front: front, back: back ?? settings)
  }

  /// Starts a composed seed, in which one proxy is checked against the model and the other only forwards.
  func start(testing proxy: Int) throws {
    let unlimited = ProxySettings(attemptMilliseconds: 1_000_000, retryReserve: 0, permits: 1_000)
    trace = ProxyTrace(proxy: proxy, settings)
    rules.hasModel = true
    trial.register(self)
    try start(
      front: proxy == Self.front ? settings : unlimited, back: proxy == Self.back ? settings : unlimited)
  }

  /// Starts a seed of any kind. A composed one draws the proxy to test.
  func startWithModelIfComposed() throws {
    guard trial.isComposed else { return try start() }
    try start(testing: Swarm(trial).shape("tested-proxy", Self.front, or: Self.back))
  }

  private func start(front: ProxySettings, back: ProxySettings) throws {
    try trial.start()
    try trial.always {
      for (proxy, settings) in [(Self.front, front), (Self.back, back)] {
        let request = trial.request(ProxyRequest.use(settings), to: proxy, isStep: false)
        try trial.advance(milliseconds: 1)
        guard let reply = trial.replies[request] else {
          throw broken(
            .settingsAcknowledged,
            "n\(proxy) received its settings and did not reply immediately.", proxy)
        }
        guard try ProxyReply(wireBytes: reply.body) == .inUse else {
          throw broken(
            .settingsReply,
            """
            n\(proxy) must reply to its settings with `.inUse`, but its reply was: \
            \(try ProxyReply(wireBytes: reply.body).message).
            """,
            proxy)
        }
      }
    }
  }

  /// Tells a service how it is to be with all that it is told nothing else of.
  func setMood(of service: Int, _ outcome: Manner.Outcome, milliseconds: Int = 0) {
    trial.arrange(Manner(question: "", outcome, milliseconds: milliseconds), at: Self.services[service])
  }

  /// Asks something of a service, through some proxies, now. `manners` is how the service is to deal with it, each time that it
  /// is asked. Returns the call's name.
  @discardableResult
  func ask(
    _ service: Int, through proxies: [Int], within milliseconds: Int,
    _ repetition: ProxyCall.Repetition = .freely, manners: [(Manner.Outcome, milliseconds: Int)] = []
  ) -> String {
    trial.note(operation: repetition == .never ? "unrepeatable-call" : "repeatable-call")
    count += 1
    let name = "c\(count)"
    for (place, manner) in manners.enumerated() {
      trial.arrange(
        Manner(question: name, manner.0, milliseconds: manner.milliseconds, ask: place + 1),
        at: Self.services[service])
    }
    let route = proxies.dropFirst() + [Self.services[service]]
    let call = ProxyCall(
      question: name, route: route.map { NodeID($0) }, timeLeft: .milliseconds(milliseconds),
      repetition: repetition)
    let request = trial.request(
      ProxyRequest.call(call), to: proxies[0], client: 1, afterMicroseconds: 1, isStep: false)
    calls[request] = ProxyRules.Call(
      name: name, askedAt: trial.nowMicroseconds + 1, limit: milliseconds * 1_000,
      repetition: ProxyRules.Call.Repetition(repetition), proxies: proxies, service: Self.names[service])
    return name
  }

  /// Any repetition.
  func repetition() -> ProxyCall.Repetition {
    switch trial.choices.next(in: 0...2) {
    case 0: .freely
    case 1: .withKey("k\(count + 1)")
    default: .never
    }
  }

  /// Waits until the time of every call is over.
  func settle(milliseconds: Int) throws {
    try trial.always {
      try trial.advance(milliseconds: milliseconds + ProxyBounds.marginMilliseconds + 1)
      try demand { () throws(Violation) in try rules.requireEndings(at: trial.nowMicroseconds) }
      try trace?.check(before: trial.nowMicroseconds)
    }
  }

  /// Both services are well: as many calls at once as there are permits and places are answered, all of them.
  func closeInCalm() throws {
    try trial.handOverIfPlanned()
    try trial.always {
      trial.heal()
      trial.setAllLinks(LinkProfile())
      for service in Self.services.indices { setMood(of: service, .answers) }
      // Whatever was under way is over.
      try settle(milliseconds: 5_000)
      for (service, proxies) in [(0, [Self.front]), (1, [Self.front]), (0, [Self.front, Self.back])] {
        guard !trial.lostNodes.contains(Self.services[service]) else { continue }
        let names = (0..<settings.permits + settings.places).map { _ in
          ask(service, through: proxies, within: 5_000)
        }
        try trial.advance(milliseconds: 4_000)
        guard let name = names.first(where: { rules.ending(of: $0) != .answered }) else { continue }
        throw broken(
          .permitsReleased,
          """
          With the service healthy and nothing else in flight, \(settings.permits) permits and \
          \(settings.places) queue slots must serve \(names.count) simultaneous calls to \
          \(Self.names[service]). \(name) was not answered within 4000 ms. Look for a leaked permit.
          """,
          Self.front, calls: [name])
      }
    }
  }

  // MARK: Watching

  private func observe(_ time: Int, _ record: TraceRecord) throws {
    try demand { () throws(Violation) in try rules.requireEndings(at: time) }
    try responses.see(record, at: time)
    try trace?.see(record, at: time)
    switch record {
    case .requested(_, _, let request):
      guard let call = calls[request] else { return }
      try demand { () throws(Violation) in try rules.asked(call) }
      trace?.asked(call)
    case .replied(let node, _, let request, true, let body):
      guard let call = calls[request] else { return }
      try note(ProxyReply(wireBytes: body), of: call, node, at: time)
    case .output(let node, let body) where Self.services.contains(node):
      try note(ServiceNews(wireBytes: body), at: time)
    case .started, .delivered, .timerFired, .sent, .timerSet, .timerCancelled, .persisted, .replied, .output,
      .status, .log, .crashed, .paused, .resumed, .lost, .faultChanged, .continued, .weighed, .diskWeighed,
      .source:
      return
    }
  }

  private func note(_ news: ServiceNews, at time: Int) throws {
    switch news {
    case .passed(let call):
      guard call.route.isEmpty else {
        throw broken(
          .callForwardedUnchanged.headed("A call reaches its service with an empty route"),
          """
          \(call.question) reached its service with hops left in its route. The route must be empty at the \
          service.
          """, Self.front, calls: [call.question])
      }
      try demand { () throws(Violation) in
        try rules.arrived(
          call.question, at: time, timeLeft: Int(call.timeLeft / .microseconds(1)),
          ProxyRules.Call.Repetition(call.repetition))
      }
      if let trace, let call = rules.call(named: call.question) { trace.arrived(call) }
    case .ended(let question, let outcome):
      rules.said(ProxyRules.Saying(outcome), to: question, attempt: trace?.attemptIndex, at: time)
    case .asked(let question):
      throw broken(
        .callForwardedWithPass,
        "A service received \(question) without its remaining time. Forward calls with `.pass`, not `.ask`.",
        Self.front, calls: [question])
    }
  }

  private func note(_ reply: ProxyReply, of call: ProxyRules.Call, _ node: Int, at time: Int) throws {
    guard let ending = ProxyRules.Ending(reply) else {
      throw broken(
        .settingsReply,
        """
        n\(node) replied to the call \(call.name) with \"\(reply.message)\", which is valid only as a reply to \
        settings.
        """,
        node, calls: [call.name])
    }
    if case .answered(let answer) = reply {
      let service = Self.names.firstIndex(of: call.service).map { Self.services[$0] } ?? 0
      let expected = Manner.answer(to: call.name, of: NodeID(service))
      guard answer == expected else {
        throw broken(
          .serviceReplyPassedOn,
          "The client got \"\(answer)\" for \(call.name), but the answer from \(call.service) is \"\(expected)\".",
          node, calls: [call.name])
      }
    }
    try demand { () throws(Violation) in try rules.told(ending, of: call.name, at: time) }
    trace?.told(ending, of: call, at: time)
  }

  func demand(_ body: () throws(Violation) -> Void) throws {
    do { try body() } catch {
      var violation = error
      if violation.nodes.isEmpty { violation.nodes = [NodeID(Self.front), NodeID(Self.back)] }
      throw violation
    }
  }

  func broken(_ requirement: Requirement, _ seen: Text, _ node: Int, calls names: [String] = []) -> Violation
  {
    let route = calls.values.first { $0.name == names.first }?.proxies ?? []
    return Violation(
      requirement, seen: seen, subjects: names.prefix(3).map { Subject(.request, $0) },
      nodes: ([node] + route.filter { $0 != node }).map { NodeID($0) })
  }
}

extension ProxyRules.Call.Repetition {
  fileprivate init(_ repetition: ProxyCall.Repetition) {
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
