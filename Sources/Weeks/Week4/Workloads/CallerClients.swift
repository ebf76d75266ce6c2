import Checkers
import LabKit
import Runner
import Workloads

/// Clients that call two services through a circuit breaker each. They also tell the services how to respond.
final class CallerClients: Workload {
  /// What the clients do, and how the services are.
  struct Load {
    /// Of a hundred calls to a service that is sick, so many fail; of the others, so many.
    var failsPercent = (sick: 80, well: 10)
    /// Of a hundred calls, so many are refused by a service that is well.
    var refusedPercent = 10
    /// Of a hundred calls, so many are not answered in time, by a service that is silent or late.
    var lateFailurePercent = 20
    /// Of a hundred answers, so many are slow, and in time.
    var slowPercent = 0
    /// How many calls there are at once.
    var burst = 1...3
    /// Of a hundred rests, so many are long enough for every call to end.
    var longRestPercent = 30
    /// How long an answer takes that is not slow; nil for whatever is in time.
    var quickMilliseconds: ClosedRange<Int>? = 0...60
    /// Whether the calls of a burst sometimes have the same question.
    var repeatsQuestions: Bool = false
  }

  /// How a service deals with a question.
  private struct Plan {
    let outcome: Manner.Outcome
    let milliseconds: Int
  }

  static let services = [1, 2]
  static let names = ["users", "orders"]
  static let caller = 3
  /// A message on an ordinary link takes no longer.
  static let delayMicroseconds = 10_000

  let trial: Trial
  var load = Load()
  let checker: CallerChecker
  private var isSick = [false, false]
  private var count = 0

  /// The settings that the caller has acknowledged.
  var settings: BreakerSettings { checker.settings }

  var invariants: [Invariant] { [Invariant(.everything, checker.see)] }

  init(_ trial: Trial, _ settings: BreakerSettings) {
    self.trial = trial
    checker = CallerChecker(trial, settings)
  }

  /// Boots all nodes, and tells the caller the settings.
  func start() throws {
    try trial.start()
    try use(settings)
  }

  /// A breaker must work on any links, so they stay as they are.
  func endFaults() {}

  /// Waits until every call must have ended.
  func requireGoals() throws {
    try trial.advance(milliseconds: settings.timeoutMilliseconds + 50)
    try checker.requireAllEnded()
  }

  /// Tells the caller that other settings hold.
  func use(_ settings: BreakerSettings) throws {
    try trial.always {
      // Whatever was asked before has reached the caller.
      try trial.advance(milliseconds: 1)
      let request = trial.send(CallerRequest.use(settings), to: Self.caller)
      checker.change = (request.number, settings)
      try trial.advance(milliseconds: 1)
      try checker.requireAcknowledgment(of: request)
    }
  }

  func work(rounds: Int, between event: () -> Void = {}) throws {
    for _ in 0..<rounds {
      let service = trial.choices.next(in: 0...1)
      if trial.choices.chance(partsPerMillion: 150_000) { isSick[service].toggle() }
      // Drawn in any case, so that a round that is left out changes none of the others.
      let plans = (0..<trial.choices.next(in: load.burst)).map { _ in plan(service) }
      if trial.takesRequest(about: ["service \(service)"]) {
        try keepClear(of: service)
        trial.note(operation: "call")
        let isRepeated = load.repeatsQuestions && trial.chance(percent: 30)
        let first = call(service, plans[0])
        for plan in plans.dropFirst() {
          if isRepeated { call(service, repeating: first) } else { call(service, plan) }
        }
      }
      event()
      try rest(service)
    }
  }

  /// Takes each new breaker to one failure below its limit, and then beyond it. Random outcomes seldom end exactly there.
  func approachLimit() throws {
    for service in 0...1 {
      let outcomes = settings.limit.outcomesAtBoundary(inFullWindow: service == 1)
      for outcome in outcomes where trial.takesRequest(about: ["service \(service)"]) {
        try keepClear(of: service)
        trial.note(operation: "call")
        call(service, Plan(outcome: outcome, milliseconds: 0))
        try trial.advance(milliseconds: 2 * Self.delayMicroseconds / 1_000 + 1)
      }
    }
  }

  /// Calls both services during a long outage or a slowdown. Afterward, one of them may be down forever.
  func endureLastingFaults(_ swarm: Swarm) throws {
    func callBoth(andWait milliseconds: Int) throws {
      for service in 0...1 {
        let plan = plan(service)
        guard trial.takesRequest(about: ["service \(service)"]) else { continue }
        try keepClear(of: service)
        trial.note(operation: "call")
        call(service, plan)
      }
      try trial.advance(milliseconds: milliseconds)
    }
    let nemesis = Nemesis(swarm, FaultTargets(crashable: [], connected: Array(trial.nodes)))
    nemesis.lasting.maxDelayMilliseconds = min(
      settings.timeoutMilliseconds, nemesis.lasting.maxDelayMilliseconds)
    nemesis.lasting.expendable = Self.services
    nemesis.lasting.spreadOverOutages(callBoth)
    try nemesis.injectLastingFaults(work: callBoth)
  }

  /// Calls both services, which fail after a while.
  func beginFailures() throws {
    let plan = Plan(outcome: .fails, milliseconds: settings.timeoutMilliseconds / 2)
    guard trial.takes(.request) else { return }
    for service in 0...1 {
      try keepClear(of: service)
      for _ in 0..<6 { call(service, plan) }
    }
  }

  /// Restarts the caller. Responses to its calls are still to come, and its clients stop waiting.
  func restartCaller() throws {
    guard trial.takesFault(.crash) else { return }
    // What was asked of it has reached it.
    try trial.always { try trial.advance(milliseconds: 1) }
    trial.commandAlways(.crash(node: Self.caller))
    trial.commandAlways(.boot(node: Self.caller))
  }

  /// Waits, and comes near the moments at which a breaker must change its mind, but not too near.
  private func rest(_ service: Int) throws {
    let choice = trial.choices.next(in: 0...99)
    let pause = trial.choices.next(in: 0...150)
    let isBefore = trial.choices.chance(partsPerMillion: 300_000)
    let near = trial.choices.next(in: 2...60)
    if choice < load.longRestPercent {
      return try trial.advance(milliseconds: settings.timeoutMilliseconds + 20)
    }
    if choice < 80, let end = checker.rules[service].endOfPause {
      let milliseconds = end / 1_000 + (isBefore ? -near : near) - trial.nowMilliseconds
      if milliseconds > 0 { return try trial.advance(milliseconds: milliseconds) }
    }
    try trial.advance(milliseconds: pause)
  }

  /// Lets the moment pass at which a breaker becomes half-open, if that is close.
  private func keepClear(of service: Int) throws {
    guard let end = checker.rules[service].endOfPause else { return }
    if abs(end - trial.nowMicroseconds) <= (BreakerBounds.marginMilliseconds + 1) * 1_000 {
      try trial.always { try trial.advance(milliseconds: 2 * BreakerBounds.marginMilliseconds + 3) }
    }
  }

  /// Returns the call's question.
  @discardableResult
  private func call(_ service: Int, _ plan: Plan) -> String {
    let question = "c\(count + 1)"
    // Both at one instant, so that what the service is told is there first.
    trial.arrange(
      Manner(question: question, plan.outcome, milliseconds: plan.milliseconds), at: Self.services[service])
    request(question, of: service)
    return question
  }

  private func call(_ service: Int, repeating question: String) {
    checker.repeatedQuestions.insert(question)
    request(question, of: service)
  }

  private func request(_ question: String, of service: Int) {
    count += 1
    let name = question == "c\(count)" ? question : "\(question) #\(count)"
    let body = CallerRequest.call(service: NodeID(Self.services[service]), question: question)
    checker.expect(
      trial.send(body, to: Self.caller, afterMicroseconds: 1), named: name, asking: question, of: service)
  }

  /// How a service deals with the next question. Whatever comes in time comes well before the timeout, and on one side of what
  /// is slow.
  private func plan(_ service: Int) -> Plan {
    let isFailure =
      trial.choices.next(in: 0...99) < (isSick[service] ? load.failsPercent.sick : load.failsPercent.well)
    let kind = trial.choices.next(in: 0...99)
    let isSlow = trial.choices.next(in: 0...99) < load.slowPercent
    let (timeout, slow) = (settings.timeoutMilliseconds, settings.slowMilliseconds)
    let roundTrip = 2 * Self.delayMicroseconds / 1_000
    let quick = trial.choices.next(in: load.quickMilliseconds ?? 0...max(0, slow - roundTrip - 2))
    let slowly = trial.choices.next(in: slow...max(slow, timeout - roundTrip - 2))
    let late = trial.choices.next(in: timeout...3 * timeout)
    if isFailure, kind < load.lateFailurePercent {
      return trial.choices.chance(partsPerMillion: 300_000)
        ? Plan(outcome: .isSilent, milliseconds: 0) : Plan(outcome: .answers, milliseconds: late)
    }
    let milliseconds = isSlow && slow + roundTrip + 2 < timeout ? slowly : quick
    return Plan(
      outcome: isFailure ? .fails : kind < load.refusedPercent ? .refuses : .answers,
      milliseconds: milliseconds)
  }
}

extension BreakerSettings.Limit {
  /// Outcomes that come as close to the limit as possible, and then reach it. The breaker rejects the last call.
  ///
  /// - Parameter inFullWindow: Whether a failure rate comes close in a full window, or in the minimum sample.
  fileprivate func outcomesAtBoundary(inFullWindow: Bool) -> [Manner.Outcome] {
    func failures(_ count: Int) -> [Manner.Outcome] { Array(repeating: .fails, count: count) }
    switch self {
    case .inARow(let count): return failures(count - 1) + [.answers] + failures(count + 1)
    case .share(let percent, let window, let least):
      let sample = inFullWindow ? window : least
      let toleratedFailures = (percent * sample - 1) / 100
      let failuresThatOpen = (percent * window + 99) / 100
      return Array(repeating: .answers, count: sample - toleratedFailures) + failures(failuresThatOpen + 1)
    }
  }
}
