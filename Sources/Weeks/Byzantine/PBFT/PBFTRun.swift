import Checkers
import LabKit
import Runner
import Workloads

/// A stage of PBFT, which decides the checkers of a run.
enum PBFTStage {
  case normalCase, viewChange
}

/// A run of PBFT: the clients, the adversary, and the checkers.
final class PBFTRun: Workload {
  static let program: String = "pbft"
  static let clientCount: Int = 2
  /// How long the network may be slow.
  static let faultMilliseconds: Int = 4_000
  /// After a view change, a client that asks the old primary first needs a timeout for each request.
  private static let maxFinalRequests: Int = 40

  private struct Client {
    let id: NodeID
    /// The pause before each remaining request, in milliseconds.
    var pauses: [Int]
    var started: Int = 0
    var lastResultMilliseconds: Int = 0
    /// The number and the amount of the request that has no result yet.
    var pending: (request: Int, amount: Int)?

    /// When the next request is due; nil if one is pending or none remains.
    var dueMilliseconds: Int? { pending == nil ? pauses.first.map { lastResultMilliseconds + $0 } : nil }
  }

  let nodes: FaultyNodes<PBFTNumber, PBFTMessage>
  /// Whether the network has been fast since the start. A script that delays messages clears it.
  var isNetworkFast: Bool = true
  var situation: PBFTSituation?
  /// What the scenario does before the network becomes fast. By default the clients and the adversary just work.
  var script: (PBFTRun) throws -> Void = { try $0.serve(milliseconds: faultMilliseconds) }
  let adversary: Adversary
  private(set) var messages: MessageChecker
  private(set) var executions: ExecutionChecker = ExecutionChecker()
  /// Whether the network is slow as soon as the nodes have started.
  var startsSlow: Bool = false
  private var runAhead: RunAheadChecker
  private var stableView: StableViewChecker
  private let stage: PBFTStage
  private let workload: PBFTWorkload
  private var clients: [Client]
  /// What the adversary has not reacted to yet.
  private var unseen: [PBFTMessage] = []
  /// The receivers of the messages that the current handler has sent.
  private var receivers: Set<Int> = []
  private var nextDistractionMilliseconds: Int = Adversary.distractionMilliseconds
  var trial: Trial { nodes.trial }
  private var diagnosis: StallDiagnosis { StallDiagnosis(messages, executions, correct: nodes.correct) }

  init(
    _ trial: Trial, _ stage: PBFTStage, faulty: [Int], tricks: some Sequence<Adversary.Trick>,
    workload: PBFTWorkload? = nil, handsOver: Bool = false
  ) {
    let workload = workload ?? .drawn(trial)
    nodes = FaultyNodes(trial, faulty: faulty)
    adversary = Adversary(
      nodes, tricks: Set(tricks), shape: AdversaryShape(trial, requestCount: workload.requestCount))
    messages = MessageChecker(adversary.group)
    runAhead = RunAheadChecker(adversary.group)
    stableView = StableViewChecker(adversary.group, faulty: nodes.faulty)
    self.stage = stage
    self.workload = workload
    clients = zip(1..., workload.pauses).map { Client(id: NodeID(trial.firstMembers + $0), pauses: $1) }
    adversary.nodes.didSend = { [unowned self] in
      messages.note($0, from: $1, to: $2)
      runAhead.note($0, fromFaulty: $1)
    }
    if !handsOver { trial.cancelHandOver() }
  }

  var invariants: [Invariant] {
    // Only the check of a later stable view needs the receivers of a request.
    [Invariant(stage == .normalCase || stableView.view == 0 ? .outcomes : .everything, observe)]
  }

  func start() throws {
    try nodes.start()
    if startsSlow { slowDown(Swarm(trial)) }
  }

  /// Whether a correct replica has sent a prepare.
  var hasSeenPrepare: Bool { !adversary.prepares.isEmpty }

  /// Delays, reorders and duplicates messages.
  func slowDown(_ swarm: Swarm) {
    isNetworkFast = false
    nodes.slowDown(swarm)
  }

  /// Continues from a script's view changes and certificates with stage BD's swarm.
  func continueScript() throws {
    let swarm = Swarm(trial)
    adversary.tricks.formUnion(swarm.subset("tricks", of: Adversary.Trick.allCases))
    for index in clients.indices { clients[index].pauses.append(0) }
    slowDown(swarm)
    try serve(milliseconds: Self.faultMilliseconds)
  }

  /// Lets the clients and the adversary work for a time, or until the clients have all their results or `stop` holds.
  func serve(milliseconds: Int, stop: () -> Bool = { false }) throws {
    try work(until: trial.nowMilliseconds + trial.working(milliseconds), stop: stop)
  }

  /// Makes the network fast, and ends the clients' pauses.
  func endFaults() {
    trial.setAllLinks(LinkProfile())
    for index in clients.indices {
      clients[index].pauses = clients[index].pauses.prefix(Self.maxFinalRequests).map { _ in 0 }
    }
  }

  /// The clients must get all their results.
  func requireGoals() throws {
    try awaitResults()
    if let client = clients.first(where: { $0.pending != nil }), let amount = client.pending?.amount {
      throw diagnosis.violation(client: client.id, amount: amount, isDistracted: adversary.distracts)
    }
    adversary.replayToIdleReplicas()
    // Slower replicas are checked too, and so is a timer that should have stopped.
    try trial.advance(milliseconds: 2 * ByzantineBounds.timeoutMilliseconds.upperBound)
    if stage == .normalCase, isNetworkFast { try executions.checkAllExecuted(by: nodes.correct) }
  }

  /// The clients must get their results although the network is still slow.
  func requireResultsOnSlowNetwork() throws {
    try trial.always {
      try work(until: trial.nowMilliseconds + trial.timeLimit(1_000 * StallDiagnosis.slowProgressSeconds))
      if let client = clients.first(where: { $0.pending != nil }) {
        throw diagnosis.slowViolation(client: client.id)
      }
    }
  }

  private var isClientWaiting: Bool { clients.contains { $0.pending != nil } }

  private func awaitResults() throws {
    let limit = 1_000 * ByzantineBounds.progressSeconds
    try work(until: trial.nowMilliseconds + trial.timeLimit(limit))
    guard isClientWaiting, let view = viewThatLacksOnlyThePrimary else { return }
    adversary.ask(forView: view)
    try work(until: trial.nowMilliseconds + trial.timeLimit(limit))
  }

  /// In the paper only backups run the timer, so f of them can wait for a view that the primary never asks for.
  private var viewThatLacksOnlyThePrimary: Int? {
    let view = messages.starts.keys.max() ?? 0
    let primary = adversary.group.primary(of: view)
    let asking = nodes.correct.filter { messages.requestedViews[$0] ?? 0 > view }
    guard nodes.correct.contains(primary), !asking.contains(primary),
      asking.count == adversary.group.maxFaulty
    else { return nil }
    return view + 1
  }

  private func work(until end: Int, stop: () -> Bool = { false }) throws {
    func nextDue() -> Int { clients.reduce(.max) { min($0, $1.dueMilliseconds ?? .max) } }
    func isDone() -> Bool { stop() || clients.allSatisfy { $0.pending == nil && $0.pauses.isEmpty } }
    while trial.nowMilliseconds < end, !isDone() {
      for index in clients.indices where clients[index].dueMilliseconds ?? .max <= trial.nowMilliseconds {
        clients[index].started += 1
        clients[index].pauses.removeFirst()
        let amount = workload.amount(client: index + 1, request: clients[index].started)
        clients[index].pending = nodes.ask(PBFTNumber(amount), at: clients[index].id).map { ($0, amount) }
        if clients[index].pending != nil { executions.note(amount: amount, askedOf: clients[index].id) }
      }
      for message in unseen { adversary.see(message) }
      unseen = []
      try trial.handOverIfSituationIsReached()
      let (due, distraction) = (nextDue(), distractIfDue())
      _ = try trial.advance(
        until: { !unseen.isEmpty || nextDue() < due || isDone() },
        withinMilliseconds: max(0, min(end, due, distraction) - trial.nowMilliseconds), stepMilliseconds: 2)
    }
  }

  /// Returns when the next distraction is due.
  private func distractIfDue() -> Int {
    guard adversary.distracts, isClientWaiting else { return .max }
    if trial.nowMilliseconds >= nextDistractionMilliseconds {
      adversary.distract()
      nextDistractionMilliseconds = trial.nowMilliseconds + Adversary.distractionMilliseconds
    }
    return nextDistractionMilliseconds
  }

  private func observe(_ event: TraceEvent) throws {
    let time = event.microseconds
    let kind = event.kind
    if event.endsHandler { receivers.removeAll(keepingCapacity: true) }
    if case .sent(let message, _) = kind { receivers.insert(message.to) }
    if case .replied(let request, let body) = kind,
      let index = clients.firstIndex(where: { $0.pending?.request == request }),
      let amount = clients[index].pending?.amount
    {
      let total = try PBFTNumber(wireBytes: body).value
      try executions.check(total: total, of: amount, at: clients[index].id)
      adversary.see(total: total, at: clients[index].id)
      clients[index].pending = nil
      clients[index].lastResultMilliseconds = time / 1_000
    }
    guard case .output(let body) = kind else { return }
    let node = NodeID(event.node)
    switch try Observation<PBFTExecution, PBFTMessage>(wireBytes: body) {
    case .output(let execution):
      try messages.check(execution, by: node)
      try executions.check(execution, by: node)
      stableView.noteExecution(by: node, atMilliseconds: time / 1_000)
    case .sent(let message):
      try messages.check(message, from: node)
      if case .reply(_, let timestamp, let total) = message {
        try executions.checkReply(timestamp: timestamp, total: total, from: node)
      }
      if stage == .viewChange { try checkViews(message, from: node, atMilliseconds: time / 1_000) }
      if situation?.isShown(by: message, in: self) == true { trial.reachSituation() }
      if !nodes.faulty.isEmpty { unseen.append(message) }
    }
  }

  private func checkViews(_ message: PBFTMessage, from node: NodeID, atMilliseconds time: Int) throws {
    if case .request(let request) = message, request.signer == node {
      stableView.note(
        request.content, isSentToAll: receivers.count >= trial.firstMembers, atMilliseconds: time)
    }
    if isNetworkFast {
      if adversary.tricks.isEmpty {
        try stableView.checkFirstTimeout(message, from: node, atMilliseconds: time)
      }
      try stableView.check(message, from: node, atMilliseconds: time) { diagnosis.stall(of: node) }
    }
    try runAhead.check(message, from: node)
  }
}
