import LabKit
import Runner
import Workloads

extension KeyValueClients {
  // MARK: A script's operations

  /// Lets the clients work until so many more operations have a result.
  func work(untilAnswered count: Int) throws {
    let before = answered
    guard try !work(until: { answered >= before + count }, withinMilliseconds: Self.progressMilliseconds)
    else { return }
    throw checker.tooFewCompleted(answered - before, of: count)
  }

  /// Lets one client do one operation, and waits for its result.
  func perform(_ operation: KeyValueOperation, by client: Int) throws {
    open(operation, by: client)
    try finish([client])
  }

  /// Lets one client make one attempt. It needs no reply, but one that comes must be true.
  ///
  /// - Parameter retries: Older requests, which arrive again at the same node right after this one.
  func tryOnce(
    _ operation: KeyValueOperation, by client: Int, withinMilliseconds limit: Int,
    followedBy retries: [Call] = []
  ) throws {
    let call = open(operation, by: client)
    for retry in retries { send(retry, to: call.attempts[0].node) }
    let end = trial.nowMilliseconds + limit
    while call.isOpen, call.details.latest != nil, trial.nowMilliseconds < end {
      try trial.idle(untilMilliseconds: end)
      try handleEvents()
    }
    if call.isOpen { giveUp(call, of: client) }
  }

  /// Ends every open operation, reads every key, and has the history checked.
  func readAllAndCheck() throws {
    try trial.handOverIfPlanned()
    startsOperations = false
    try finish(pool.clients)
    for key in 0..<behaviour.keys { try perform(.get(Self.key(key)), by: key % pool.clients.count) }
    if cluster.extraChecks.contains(.clientReplies) { try checker.requireRepliesFromLeaders() }
    try checker.checkHistory()
    try cluster.checker.requireOutputs()
  }

  /// Begins no new operations, and requires the open ones to complete. Their clients do not give up.
  private func finishAll() throws {
    startsOperations = false
    for call in pool.openOperations { call.details.deadlineMilliseconds = .max }
    try finish(pool.clients)
  }

  // MARK: Phases

  var invariants: [Invariant] { cluster.invariants }

  func start() { cluster.start() }

  func injectFaults(rounds: Int) throws {
    try cluster.makeNemesis().run(rounds: rounds, milliseconds: 20...600) {
      try work(milliseconds: $0 * cluster.slowness)
    }
  }

  func continueScript() throws {
    adopt(ClientBehaviour(Swarm(trial)))
    try injectFaults(rounds: 6)
  }

  func endFaults() throws { try cluster.endFaults() }

  func requireGoals() throws {
    try finishAll()
    try cluster.requireSettling()
    startsOperations = true
    try work(untilAnswered: 20)
    try readAllAndCheck()
  }

  func audit() throws {
    if cluster.extraChecks.contains(.clientReplies) {
      try checker.awaitRepliesFromLeaders(handlingReplies: handleEvents)
    }
    try trial.restartForAudit(trial.survivors)
    let leader = try cluster.awaitLeader()
    if cluster.extraChecks.contains(.sessions) { try repeatOldWrites(at: leader) }
    turn(0, to: leader)
    for key in Set(checker.history.map(\.input.key)).sorted() {
      open(.get(key), by: 0)
      try finishAll()
    }
    try checker.checkHistory()
  }

  /// The reads that follow show a lost session as well as a lost value.
  private func repeatOldWrites(at leader: Int) throws {
    let swaps = completedWrites.filter {
      if case .compareAndSet = $0.details.request.operation { true } else { false }
    }
    let repeated = (completedWrites.prefix(1) + swaps.suffix(1) + completedWrites.suffix(4)).map {
      send($0, to: leader)
    }
    _ = try trial.advance(until: { repeated.allSatisfy(\.isAnswered) }, withinMilliseconds: 1_000)
    try handleEvents()
  }
}
