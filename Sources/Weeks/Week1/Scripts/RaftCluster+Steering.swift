import LabKit
import Runner
import Workloads

/// Building blocks of adaptive scripts. They require nothing, because a correct design may not follow them.
extension RaftCluster {
  /// Whether this run has another script than its scenario's usual one.
  func plays(_ script: String, oneIn period: Int = 2) -> Bool {
    guard Swarm(trial).shapeHas(script, oneIn: period) else { return false }
    makeHandOverRare()
    return true
  }

  /// Lets most runs finish their script, because its last steps are those that find bugs.
  func makeHandOverRare() {
    if !Swarm(trial).shapeHas("hand-over", oneIn: 4) { trial.cancelHandOver() }
  }

  func setClocks(of nodes: [Int], driftPartsPerMillion drift: Int) {
    for node in nodes {
      trial.command(.setClock(node: node, driftPartsPerMillion: drift, wallOffsetMicroseconds: 0))
    }
  }

  /// Crashes `rival`, and lets a node lead instead. The others have slow clocks and hear only that node, so it campaigns
  /// first. Afterwards their clocks hardly run, and the network is healed.
  func letLead(_ node: Int, insteadOf rival: Int) throws {
    let others = trial.nodes.filter { $0 != node && $0 != rival }
    // Not slower: a node that has just heard a leader may refuse its vote for that long (thesis, 4.2.3).
    setClocks(of: others, driftPartsPerMillion: -500_000)
    try trial.advance(milliseconds: 20)
    trial.crash(rival)
    trial.isolate(Array(trial.nodes))
    for other in others {
      trial.command(.cut(from: node, to: other, false))
      trial.command(.cut(from: other, to: node, false))
    }
    _ = try trial.advance(until: { self.isLeader(node) }, withinMilliseconds: 4_000)
    setClocks(of: others, driftPartsPerMillion: -990_000)
    trial.heal()
  }

  /// Whether a node that is cut off campaigns in newer terms. With pre-vote it does not (thesis, 9.6).
  func campaignsAlone() throws -> Bool {
    let leader = try awaitLeader()
    let away = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let term = term(away)
    trial.isolate([away])
    defer { trial.heal() }
    return try trial.advance(
      until: { self.term(away) > term }, withinMilliseconds: 2 * RaftBounds.longestElectionTimeoutMilliseconds
    )
  }

  /// Almost stops the clocks of some nodes, so that they reply but start no election. All other clocks run normally.
  func stopClocks(of nodes: [Int]) {
    setClocks(of: trial.nodes.filter { !nodes.contains($0) }, driftPartsPerMillion: 0)
    setClocks(of: nodes, driftPartsPerMillion: -999_000)
  }

  /// Restarts all nodes and lets only `candidate` start elections. It is isolated at the moment when it wins, so that not
  /// even a no-op leaves it. Returns whether it won. The other nodes' clocks stay stopped.
  func electAndIsolate(_ candidate: Int, voters: [Int]) throws -> Bool {
    let (nodes, timeout) = (Array(trial.nodes), RaftBounds.longestElectionTimeoutMilliseconds)
    trial.isolate(nodes)
    for node in nodes { trial.crash(node) }
    trial.boot(nodes)
    try trial.advance(milliseconds: 1)
    let election = trial.watch(Self.election) { [unowned trial] _, _ in trial.isolate(nodes) }
    defer { trial.unwatch(election) }
    for _ in 0..<2 {
      stopClocks(of: nodes.filter { $0 != candidate })
      trial.partition([[candidate] + voters])
      if try trial.advance(until: { isLeader(candidate) }, withinMilliseconds: 3 * timeout) { return true }
      // A node may refuse to vote for one election timeout after it starts.
      trial.isolate(nodes)
      stopClocks(of: [])
      try trial.advance(milliseconds: timeout)
    }
    return false
  }

  /// Proposes commands to a leader, and gives one that batches proposals the time to append them.
  func append(_ count: Int, at leader: Int, payloadBytes: Int = 0) throws {
    let goal = lastIndex(leader) + count
    for _ in 0..<count { propose(to: leader, payload: Array(repeating: 0x78, count: payloadBytes)) }
    _ = try trial.advance(until: { lastIndex(leader) >= goal }, withinMilliseconds: Self.roundMilliseconds)
  }

  /// Ends a script at any point, and requires progress.
  func endScript() throws {
    stopClocks(of: [])
    try recover()
  }

  /// Enough for the slowest heartbeat and its reply.
  static let roundMilliseconds: Int =
    RaftBounds.heartbeatMilliseconds.upperBound + 2 * RaftBounds.ordinaryDelayMilliseconds.upperBound

  /// The term of an entry in a node's log; nil if the log ends before it.
  func entryTerm(_ node: Int, at index: Int) -> Int? {
    let log = checker.safety.logs[NodeID(node).index]
    return log.indices.contains(index - 1) ? log[index - 1].term : nil
  }
}
