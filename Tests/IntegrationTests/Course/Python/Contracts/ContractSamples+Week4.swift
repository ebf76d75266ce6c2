import LabKit

extension ContractSamples {
  static func week4() throws -> ContractSamples {
    var samples = ContractSamples(module: "chaos.calls")
    try samples.addCalls()
    samples.addBreaker()
    samples.addProxy()
    try samples.addGateway()
    samples.addBank()
    samples.addExperiments()
    samples.addSpecifications()
    samples.addValidation()
    try samples.addSupervisor()
    return samples
  }

  private static var proxyCalls: [(ProxyCall, String)] {
    let cases: [(Int, ProxyCall.Repetition, String)] = [
      (1_234_567, .freely, "1234.567, Repeatable()"), (60_000_000, .withKey("k"), "60000, WithKey('k')"),
      (-1_500, .never, "-1.5, NotRepeatable()"), (0, .never, "0, NotRepeatable()"),
    ]
    return cases.map { time, repetition, fields in
      (
        ProxyCall(question: "q", route: [4, 1], timeLeft: .microseconds(time), repetition: repetition),
        "ProxyCall('q', ('n4', 'n1'), \(fields))"
      )
    }
  }

  private mutating func addCalls() throws {
    try addMessages(
      "CallMessage",
      [
        (CallMessage.ask(question: "q", call: 1 << 60), "Ask('q', 2**60)"),
        (.answer("a", call: 2), "Answer('a', 2)"), (.refusal(call: 3), "Refusal(3)"),
        (.failure(call: 4), "Failure(4)"), (.busy(call: 5), "Busy(5)"), (.givenUp(call: -6), "GiveUp(-6)"),
      ])
    let outcomes = zip(Manner.Outcome.allCases, ["ANSWER", "REFUSAL", "FAILURE", "SILENCE", "BUSY"])
    add(
      "ServiceBehavior",
      outcomes.map {
        (
          Manner(question: "q", $0, milliseconds: 70, ask: 2),
          "ServiceBehavior('q', ServiceOutcome.\($1), 70, 2)"
        )
      } + [(Manner(question: ""), "ServiceBehavior('')")])
    add("BehaviorSet", [(MannerNoted(), "BehaviorSet()")])
    add(
      "ServiceOutput",
      [
        (ServiceNews.asked("q"), "AskReceived('q')"),
        (.ended("q", .fails), "CallFinished('q', ServiceOutcome.FAILURE)"),
      ])
    try addMessages("CallMessage", Self.proxyCalls.map { (CallMessage.pass($0, call: 7), "Pass(\($1), 7)") })
    add("ServiceOutput", Self.proxyCalls.map { (ServiceNews.passed($0), "PassReceived(\($1))") })
  }

  private mutating func addBreaker() {
    module = "chaos.breaker"
    let settings = BreakerSettings(
      limit: .share(percent: 60, window: 10, least: 6), openMilliseconds: 700, probes: 3,
      timeoutMilliseconds: 900, slowMilliseconds: 400)
    add(
      "CallerRequest",
      [
        (CallerRequest.use(BreakerSettings()), "UseSettings(BreakerSettings())"),
        (.use(settings), "UseSettings(BreakerSettings(FailureRate(60, 10, 6), 700, 3, 900, 400))"),
        (.call(service: 2, question: "q"), "CallService('n2', 'q')"),
      ])
    add(
      "CallerReply",
      [
        (CallerReply.inUse, "SettingsApplied()"), (.answered("a"), "Answered('a')"), (.refused, "Refused()"),
        (.failed, "Failed()"), (.timedOut, "TimedOut()"), (.rejected, "Rejected()"),
      ])
    expect("MARGIN_MS", equals: BreakerBounds.marginMilliseconds)
  }

  private mutating func addProxy() {
    module = "chaos.proxy"
    let settings = ProxySettings(
      attemptMilliseconds: 1, backoffMilliseconds: 2, longestBackoffMilliseconds: 3, retryReserve: 4,
      retryPercent: 5, permits: 6, places: 7)
    add(
      "ProxyRequest",
      [
        (ProxyRequest.use(ProxySettings()), "UseSettings(ProxySettings())"),
        (.use(settings), "UseSettings(ProxySettings(1, 2, 3, 4, 5, 6, 7))"),
      ])
    let call = ProxyCall(question: "q", route: [1], timeLeft: .milliseconds(5), repetition: .withKey("k"))
    // The names of a call's parts are in another module.
    let withKey = "__import__('labkit').chaos.calls.WithKey"
    add("ProxyRequest", [(ProxyRequest.call(call), "ProxyCall('q', ('n1',), 5, \(withKey)('k'))")])
    add(
      "ProxyReply",
      [
        (ProxyReply.inUse, "SettingsApplied()"), (.answered("a"), "Answered('a')"), (.refused, "Refused()"),
        (.givenUp, "GivenUp()"), (.overloaded, "Overloaded()"),
      ])
    expect("MARGIN_MS", equals: ProxyBounds.marginMilliseconds)
    expect("MAX_ATTEMPTS_PERCENT", equals: ProxyBounds.attemptsPercent)
    expect("MIN_ANSWERED_PERCENT", equals: ProxyBounds.answeredPercent)
    expect("MAX_RETRY_BURST_PERCENT", equals: ProxyBounds.busiestPercent)
  }

  private mutating func addGateway() throws {
    module = "chaos.gateway"
    try addMessages(
      "PageMessage",
      [
        (PageMessage.piece(Piece(text: "t", digest: .max), call: 2), "Fetched(Piece('t', 2**64 - 1), 2)"),
        (.failure(call: 3), "FetchFailed(3)"),
      ])
    for part in PagePart.allCases {
      let name = "PagePart.\(part.description.uppercased())"
      try addMessages(
        "PageMessage", [(PageMessage.fetch(part, user: "u", call: 9), "Fetch(\(name), 'u', 9)")])
      add("ServedPiece", [(ServedPiece(part: part, user: "u", text: "t"), "ServedPiece(\(name), 'u', 't')")])
      expect("list(\(name).instances)", equals: part.instances.map { "\($0)" })
    }
    add("PageRequest", [(PageRequest(user: "u"), "PageRequest('u')")])
    add(
      "Page",
      [
        (Page(), "Page()"),
        (Page(user: .fresh("f"), orders: .kept("k")), "Page(Fresh('f'), Cached('k'), Missing())"),
      ])
    let outcomes = zip(InstanceMood.Outcome.allCases, ["ANSWER", "FAILURE", "SILENCE", "CORRUPTION"])
    add(
      "InstanceBehavior",
      outcomes.map {
        (
          InstanceMood($0, takesMilliseconds: 1...2, lagPermille: 3, lagMilliseconds: 4),
          "InstanceBehavior(InstanceOutcome.\($1), (1, 2), 3, 4)"
        )
      } + [(InstanceMood(), "InstanceBehavior()")])
    var random = RandomStream(seed: 4)
    for _ in 0..<10 {
      let piece = Piece("orders of u1, no. \(random.next(in: 1...1 << 60))")
      expect("Piece('\(piece.text)', \(piece.digest)).is_intact", equals: "True")
      expect("Piece('\(piece.text)0', \(piece.digest)).is_intact", equals: "False")
    }
    expect("PAGE_DEADLINE_MS", equals: GatewayBounds.limitMilliseconds)
    expect("MAX_CACHE_AGE_MS", equals: GatewayBounds.keptSeconds * 1_000)
    expect("MAX_OPEN_MS", equals: GatewayBounds.restMilliseconds)
    expect("MAX_HEALTHY_RESPONSE_MS", equals: GatewayBounds.wellMilliseconds)
    expect("MIN_FRESH_PERCENT", equals: GatewayBounds.freshPercent)
  }

  private mutating func addBank() {
    module = "chaos.bank"
    let (a1, a10) = (AccountID(1), AccountID(10))
    let operations: [(BankOperation, String)] = [
      (.transfer(cents: 30, from: a1, to: a10), "Transfer(30, 'a1', 'a10')"),
      (.withdrawLinked(cents: 150, from: a10, linked: a1), "WithdrawLinked(150, 'a10', 'a1')"),
      (.readAll, "ReadAll()"),
      (
        .transaction([.read(a1), .append(5, to: a10)]),
        "NoteTransaction((ReadNotes('a1'), AppendNote(5, 'a10')))"
      ),
    ]
    add("BankRequest", operations.map { (BankRequest(client: 7, number: 2, $0), "BankRequest(7, 2, \($1))") })
    add(
      "BankReply",
      [
        (BankReply.done, "Done()"), (.refused, "Refused()"), (.aborted, "Aborted()"),
        (.balances([-50, 100]), "Balances((-50, 100))"), (.notes([[1, 2], []]), "Notes(((1, 2), ()))"),
      ])
    expect("list(ACCOUNTS)", equals: AccountID.all.map { "\($0)" })
    expect("list(map(home_of, ACCOUNTS))", equals: AccountID.all.map { "\($0.home)" })
    expect("NODE_COUNT", equals: BankBounds.nodes)
    expect("INITIAL_CENTS", equals: BankBounds.initialCents)
    expect("MAX_REPLY_MS", equals: BankBounds.answerMilliseconds)
    expect("MAX_RECOVERY_MS", equals: BankBounds.settleMilliseconds)
    expect("MIN_DONE_PERCENT", equals: BankBounds.donePercent)
  }

  private mutating func addExperiments() {
    module = "chaos.experiments"
    add(
      "ExperimentRequest",
      [
        (ExperimentRequest.practice, "ExperimentRequest.PRACTICE"),
        (.experiments, "ExperimentRequest.EXPERIMENTS"),
      ])
    let experiment = Experiment(
      "e", on: "queue", steadyState: [.atLeast(2, "a"), .atMost(3, "b")],
      faults: Fault.Kind.allCases.enumerated().map { Fault($1, "n", atSecond: 8, forSeconds: $0 + 1) },
      hypothesis: [.atMost(0, "c", fromSecond: 13)], abort: .atLeast(60, "d"))
    add(
      "ExperimentReply",
      [
        (ExperimentReply(experiments: []), "()"),
        (ExperimentReply(experiments: [experiment]), "(\(experiment.python),)"),
      ])
    expect("\(experiment.python).cost", equals: experiment.price)
    expect("LENGTH_SECONDS", equals: ExperimentBounds.lengthSeconds)
    expect("WARM_UP_SECONDS", equals: ExperimentBounds.warmUpSeconds)
    expect("FIRST_FAULT_SECOND", equals: ExperimentBounds.firstFaultSecond)
    expect("MAX_EXPERIMENTS", equals: ExperimentBounds.experiments)
    expect("BUDGET", equals: ExperimentBounds.budget)
    expect("MAX_FAILED_REQUESTS", equals: ExperimentBounds.harm)
    expect("DELAY_MS", equals: ExperimentBounds.delayMilliseconds.python)
    expect("LOSS_PERCENT", equals: ExperimentBounds.lossPercent)
  }

  private mutating func addSpecifications() {
    expect("COUNTER", equals: PracticeSystem.page.python)
    expect("HIDDEN_SYSTEMS", equals: tuple(SystemPage.hidden.map(\.python)))
  }

  /// Random experiments, most of which are invalid in one of the ways that LabKit knows.
  private mutating func addValidation() {
    var random = RandomStream(seed: 4)
    func rarely() -> Bool { random.next(in: 1...20) == 1 }
    func condition() -> Condition {
      let metric = rarely() ? "jobs" : "answers"
      let start = rarely() ? [-1, 0, 29, 30][random.next(in: 0...3)] : nil
      return random.next(in: 0...1) == 0
        ? .atMost(1, metric, fromSecond: start) : .atLeast(5, metric, fromSecond: start)
    }
    func fault() -> Fault {
      Fault(
        Fault.Kind.allCases[random.next(in: 0...4)],
        rarely() ? "d" : ["a", "b", "c"][random.next(in: 0...2)],
        atSecond: rarely() ? random.next(in: 26...31) : random.next(in: 4...14),
        forSeconds: rarely() ? -1 : random.next(in: 0...4))
    }
    for _ in 0..<300 {
      let experiment = Experiment(
        "e", on: rarely() ? "bank" : "store", steadyState: rarely() ? [] : [condition()],
        faults: rarely() ? [] : [fault(), fault()], hypothesis: rarely() ? [] : [condition()],
        abort: condition())
      expect(
        "find_problem(\(experiment.python), HIDDEN_SYSTEMS)",
        equals: experiment.problem(among: SystemPage.hidden).map { "'\($0)'" } ?? "None")
    }
  }

  private mutating func addSupervisor() throws {
    module = "chaos.supervisor"
    try addMessages(
      "HealingMessage",
      [
        (HealingMessage.beat(InstanceState()), "Heartbeat(InstanceState())"),
        (
          .beat(InstanceState(life: 2, version: 3, epoch: 4, open: 5)), "Heartbeat(InstanceState(2, 3, 4, 5))"
        ),
        (.pong(1), "Pong(1)"), (.lead(epoch: 2), "Lead(2)"), (.retire(epoch: 3), "Retire(3)"),
        (.upgrade(to: 4), "Upgrade(4)"), (.ping(5), "Ping(5)"), (.relay(6, to: 3), "Relay(6, 'n3')"),
        (.read(epoch: 1), "StoreRead(1)"), (.last(2, epoch: 3), "StoreLast(2, 3)"),
        (.write(4, epoch: 5), "StoreWrite(4, 5)"), (.written(6, epoch: 7), "StoreWritten(6, 7)"),
        (.fenced(by: 8), "StoreFenced(8)"),
      ])
    add("UpgradeRequest", [(UpgradeRequest(to: 2), "UpgradeRequest(2)")])
    add("Upgraded", [(Upgraded(), "Upgraded()")])
    add("Suspicion", [(Suspicion.suspected(2), "Suspected('n2')"), (.trusted(3), "Trusted('n3')")])
    add("NumberRequest", [(NumberRequest(), "NumberRequest()")])
    add("NumberReply", [(NumberReply.number(41), "Issued(41)"), (.elsewhere, "NotPrimary()")])
    expect("list(INSTANCES)", equals: HealingBounds.instances.map { "\($0)" })
    expect("HEARTBEAT_MS", equals: HealingBounds.beatMilliseconds)
    expect("SLOW_HEARTBEAT_MS", equals: HealingBounds.turnMilliseconds.python)
    expect("MAX_DETECTION_MS", equals: HealingBounds.detectionMilliseconds)
    expect("MAX_SLOW_DETECTION_MS", equals: HealingBounds.slowDetectionSeconds * 1_000)
    expect("LEARNING_PERIOD_MS", equals: HealingBounds.learningSeconds * 1_000)
    expect("MAX_FALSE_SUSPICIONS", equals: HealingBounds.falseSuspicions)
    expect("MAX_FAILOVER_MS", equals: HealingBounds.failoverMilliseconds)
    expect("MAX_UPGRADE_WAIT_MS", equals: HealingBounds.patienceMilliseconds)
    expect("MAX_UPGRADE_MS", equals: HealingBounds.upgradeSeconds * 1_000)
  }
}

// MARK: The same values as Python expressions

private func tuple(_ elements: [String]) -> String { "(" + elements.map { $0 + ", " }.joined() + ")" }

extension ClosedRange<Int> {
  fileprivate var python: String { "(\(lowerBound), \(upperBound))" }
}

extension Condition {
  fileprivate var python: String {
    let rest = "'\(metric)', \(fromSecond.map(String.init) ?? "None")"
    return switch bound {
    case .atLeast(let value): "AtLeast(\(value), \(rest))"
    case .atMost(let value): "AtMost(\(value), \(rest))"
    }
  }
}

extension Experiment {
  fileprivate var python: String {
    let faults = faults.map {
      "Fault(FaultKind.\($0.kind.rawValue.uppercased()), '\($0.node)', \($0.atSecond), \($0.forSeconds))"
    }
    return """
      Experiment('\(name)', '\(system)', \(tuple(steadyState.map(\.python))), \(tuple(faults)), \
      \(tuple(hypothesis.map(\.python))), \(abort.python))
      """
  }
}

extension Metric {
  fileprivate var python: String {
    let reading =
      switch reading {
      case .perSecond: "PER_SECOND"
      case .soFar: "SO_FAR"
      case .now: "NOW"
      }
    let guarantee = promise.map {
      let nodes = tuple($0.unlessTroubled.map { "'\($0)'" })
      return "Guarantee(\(Condition(metric: name, bound: $0.bound).python), \(nodes), \($0.recoverySeconds))"
    }
    return "Metric('\(name)', Reading.\(reading), \(guarantee ?? "None"))"
  }
}

extension SystemPage {
  fileprivate var python: String {
    "SystemSpec('\(name)', \(tuple(nodes.map { "'\($0)'" })), \(tuple(metrics.map(\.python))))"
  }
}
