import Checkers
import LabKit
import Runner
import WeekSupport
import Workloads

/// Clients who want order numbers from whichever instance is the primary, and a judge who knows which instances live.
final class HealingClients {
  /// A client who wants a number.
  private struct Wish {
    let name: String
    let since: Int
    /// What it has asked last, if that may still be answered.
    var request: Int?
    var askedAt = 0
  }

  /// Something that was asked of an instance. Its answer counts, however late it comes.
  private struct Question {
    let client: String
    let node: Int
    /// Whether the instance has begun with it.
    var isTaken = false
    var isAnswered = false
  }

  static let store = 1
  static let supervisor = HealingBounds.instances.count + 2
  static let instances = HealingBounds.instances.map(\.number)
  static let restartable: [Int] = instances + [supervisor]
  /// Whoever hears nothing for so long asks another instance.
  private static let timeoutMicroseconds = 1_000_000
  private static let stepMilliseconds = 50

  let trial: Trial
  let run: ServiceRun
  /// How many clients come in a step.
  var newcomers = 1
  /// Whether nobody falls, so that whatever an instance has begun with it must bring to its end.
  var isPlanned = false
  /// No client waits for longer.
  var patienceMilliseconds = HealingBounds.failoverMilliseconds
  /// How soon after its faults the scenario requires numbers again.
  var recoveryMilliseconds: Int = HealingBounds.failoverMilliseconds
  /// A client's wait counts from this time at the earliest.
  var lastFaultMicroseconds: Int = 0
  /// Whether the driver asks for upgrades, which come last in the stage.
  var testsUpgrades: Bool = false
  /// Whether the audit counts false suspicions of instances that share a host.
  var testsSharedHosts: Bool = false
  /// The version that the operator asked for last.
  var version: Int = 1
  /// The operator's request in flight, and how often the supervisor had started when it was sent.
  var upgradeRequest: (number: Int, boot: Int)?
  private var versions: InstanceVersions = InstanceVersions()
  /// Reported when the upgrade ends, because a lost request explains more.
  private(set) var overlappingUpgrades: Violation?
  private var epochs: PrimaryEpochs = PrimaryEpochs()
  private(set) var suspicions = SuspicionHistory()
  private var numbers = GivenNumbers()
  private var wishes: [Wish] = []
  private var questions: [Int: Question] = [:]
  private var clients = 0
  /// How many numbers clients have been given.
  private(set) var given = 0
  /// Instances that are on their way to another version.
  private var away: Set<Int> = []

  init(_ trial: Trial) {
    self.trial = trial
    run = ServiceRun(
      trial, service: Self.supervisor, client: 99, answerMilliseconds: HealingBounds.upgradeSeconds * 1_000,
      answered: .upgradeFinishes)
    trial.observe = { [unowned self] time, record in try observe(time, record) }
  }

  func status(of instance: Int) -> InstanceStatus { InstanceStatus(fields: trial.statuses[instance]) }

  /// Those who take themselves for the primary, the latest one last.
  var leaders: [Int] {
    Self.instances.filter { trial.isUp[$0] && status(of: $0).epoch > 0 }
      .sorted { status(of: $0).epoch < status(of: $1).epoch }
  }

  // MARK: Watching

  private func observe(_ time: Int, _ record: TraceRecord) throws {
    switch record {
    case .started(Self.supervisor, _): suspicions.restarted(at: time)
    case .started(let node, _): suspicions.rose(node, at: time)
    case .crashed(let node, _):
      suspicions.fell(node, at: time)
      away.remove(node)
      try breakOff(at: node, isCrash: true)
    case .status(let node, let fields) where Self.instances.contains(node):
      let status = InstanceStatus(fields: fields)
      if isPlanned, status.epoch == 0, status.open > 0 { trial.reachSituation() }
      versions.record(status.version, of: node)
      if status.epoch > 0 { epochs.add(node, in: status.epoch, at: time) }
      if trial.handOver != nil { try requireDistinctEpochs() }
      let isAway = status.version == 0
      if isAway, away.insert(node).inserted {
        suspicions.fell(node, at: time)
        try breakOff(at: node, isCrash: false)
        if isPlanned, away.count > 1 {
          overlappingUpgrades = overlappingUpgrades ?? overlap(of: away.sorted(), at: time)
        }
      } else if !isAway, away.remove(node) != nil {
        suspicions.rose(node, at: time)
      }
    case .output(Self.supervisor, let body):
      switch try Suspicion(wireBytes: body) {
      case .suspected(let node): suspicions.suspected(node.number, at: time)
      case .trusted(let node): suspicions.trusted(node.number, at: time)
      }
    case .requested(_, _, let request): questions[request]?.isTaken = true
    case .replied(_, _, let request, true, let body):
      if request == upgradeRequest?.number { try versions.requireAll(toRun: version) }
      guard let question = questions[request] else { return }
      questions[request]?.isAnswered = true
      let place = wishes.firstIndex { $0.request == request }
      switch try NumberReply(wireBytes: body) {
      case .elsewhere: if let place { wishes[place].request = nil }
      case .number(let number):
        given += 1
        if let place { wishes.remove(at: place) }
        do {
          try numbers.give(
            number, to: question.client, by: question.node, epoch: status(of: question.node).epoch, at: time)
        } catch {
          var violation = error
          violation.nodes.insert(NodeID(Self.supervisor), at: 0)
          throw violation
        }
      }
    case .delivered, .timerFired, .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status,
      .log, .paused, .resumed, .lost, .faultChanged, .continued, .weighed, .diskWeighed, .source:
      return
    }
  }

  /// A shared epoch is wrong even if no number has been issued twice yet.
  func requireDistinctEpochs() throws {
    guard var violation = epochs.violation else { return }
    violation.nodes.insert(NodeID(Self.supervisor), at: 0)
    throw violation
  }

  /// An instance has gone down: nobody who waits there is answered any more.
  private func breakOff(at node: Int, isCrash: Bool) throws {
    for place in wishes.indices {
      guard let request = wishes[place].request, let question = questions[request], question.node == node
      else { continue }
      if isPlanned, !isCrash, question.isTaken {
        throw broken(
          .upgradeDropsNoRequests,
          """
          The supervisor upgraded n\(node) while a request from \(question.client) was in flight there, so \
          that client will never get a reply.
          """,
          node)
      }
      // Where nobody has taken the request, an instance that is only away says so itself.
      if isCrash || question.isTaken { wishes[place].request = nil }
    }
  }

  // MARK: Clients

  /// Lets clients come, and ask whoever takes itself for the primary.
  func work(milliseconds: Int) throws {
    try trial.driveClients(milliseconds: milliseconds) { _ in try step() }
  }

  /// Lets clients come until something is so, or a time is over.
  func work(until condition: () -> Bool, withinMilliseconds limit: Int) throws -> Bool {
    try trial.driveClients(until: condition, withinMilliseconds: limit) { _ in try step() }
  }

  private func step() throws {
    for _ in 0..<newcomers where trial.takes(.request) { addClient() }
    try serve()
  }

  func addClient() {
    clients += 1
    wishes.append(Wish(name: "c\(clients)", since: trial.nowMicroseconds))
  }

  /// Lets all who wait have their numbers, and nobody come.
  func settle() throws {
    try trial.always { while !wishes.isEmpty { try serve() } }
  }

  private func serve() throws {
    retryUpgrade()
    let leaders = leaders
    for place in wishes.indices {
      let wish = wishes[place]
      let isOver = wish.request != nil && trial.nowMicroseconds - wish.askedAt > Self.timeoutMicroseconds
      guard wish.request == nil || isOver, !leaders.isEmpty else { continue }
      ask(trial.choices.element(of: leaders), for: place)
    }
    try trial.advance(milliseconds: Self.stepMilliseconds)
    guard let first = wishes.first,
      trial.nowMicroseconds - max(first.since, lastFaultMicroseconds) > patienceMilliseconds * 1_000
    else {
      return
    }
    try trial.always { throw kept(first) }
  }

  private func ask(_ node: Int, for place: Int) {
    trial.note(operation: "get-number")
    // At any moment until the next step.
    let delay = trial.choices.next(in: 1...Self.stepMilliseconds * 1_000)
    let request = trial.request(NumberRequest(), to: node, afterMicroseconds: delay, isStep: false)
    questions[request] = Question(client: wishes[place].name, node: node)
    wishes[place].request = request
    wishes[place].askedAt = trial.nowMicroseconds + delay
  }

  /// Lets some clients ask one instance, and wait there.
  func ask(_ node: Int, clients count: Int) {
    for _ in 0..<count where trial.takes(.request) {
      addClient()
      ask(node, for: wishes.count - 1)
    }
  }

  private func kept(_ wish: Wish) -> Violation {
    let leaders = leaders
    let why: Text =
      leaders.isEmpty
      ? "No instance is the primary" : "n\(leaders[leaders.count - 1]) is the primary, but does not reply"
    return broken(
      isPlanned ? .upgradeKeepsPrimary : .clientGetsNumber,
      """
      \(wish.name) has been waiting for a number for \((trial.nowMicroseconds - wish.since) / 1_000) \
      ms. \(why).
      """, leaders.last)
  }

  func broken(_ requirement: Requirement, _ seen: Text, _ instance: Int? = nil) -> Violation {
    let instances = instance.map { [$0] } ?? []
    return Violation(
      requirement, seen: seen,
      subjects: instances.map { Subject(.member, NodeID($0)) },
      nodes: ([Self.supervisor] + instances).map { NodeID($0) })
  }
}
