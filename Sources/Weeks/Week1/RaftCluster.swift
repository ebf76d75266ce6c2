import Checkers
import LabKit
import Runner

/// A cluster under test, with Raft's five safety properties judged after every step.
final class RaftCluster {
  let trial: Trial
  let stage: RaftStage
  /// The last index that each node's state machine has come to in this boot, entry by entry or by a snapshot.
  private(set) var appliedTo: [Int]
  private(set) var safety: RaftSafety
  /// What was put out last. It is judged when the next handler begins, or a node falls or starts.
  private var pendingOutputs: [(node: Int, output: RaftOutput)] = []
  private var nextCommand: UInt64 = 1
  private var proposals: Proposals = Proposals()
  /// When the first election started.
  private var firstElectionMilliseconds: Int?
  /// The ledger after each index, as the commands applied first lead to it; only where they were applied in order.
  private var ledgers: [Ledger] = [Ledger()]
  /// Judges how a node's claims change, beside what must always hold.
  var claimChanged: (_ node: Int, _ before: SIMD8<Int64>, _ after: SIMD8<Int64>) throws -> Void = { _, _, _ in
  }
  private var claims: [SIMD8<Int64>]
  /// A node that has started and has not reported its status yet.
  private var startingNode: Int?
  /// The nodes that have output an applied entry or a restored snapshot.
  private var nodesWithOutputs: Set<Int> = []
  /// Where commands stand in the log, as far as any node has applied them.
  private(set) var indices: [UInt64: Int] = [:]
  /// The last index of the snapshot that a node restored in this boot, or 0.
  private(set) var restoredTo: [Int]
  private var snapshotsAtBoot: [Int]
  let replicatesLedger: Bool
  /// Whether somebody asked for other members, or for another leader.
  var isAdministered = false
  /// Whether a follower lacks so many entries that the handout sets no time for catching up.
  var hasLongBacklog: Bool = false
  /// Whether the audit checks that entries are not sent again.
  var checksResending: Bool = false
  /// Whether the audit requires a membership change, because the script allows all of its own to be refused.
  var checksMembershipChange: Bool = false
  /// By node, what it must report after its next restart.
  private var restartedStates: [Int: RestartedState] = [:]
  /// How often a node put a snapshot in the place of its state machine while it ran.
  private(set) var installations = 0
  /// The entries that a node has not applied, because it restored a snapshot instead.
  private(set) var skippedEntries: [(node: Int, indices: ClosedRange<Int>)] = []

  /// `replicatesLedger`: the nodes are replicas of LabKit's ledger, so that their snapshots can be judged.
  init(_ trial: Trial, in stage: RaftStage, replicatesLedger: Bool = false) {
    self.trial = trial
    self.stage = stage
    self.replicatesLedger = replicatesLedger
    restoredTo = Array(repeating: 0, count: trial.nodeCount + 1)
    snapshotsAtBoot = restoredTo
    claims = Array(repeating: .zero, count: trial.nodeCount + 1)
    safety = RaftSafety(nodes: trial.nodeCount, firstMembers: trial.firstMembers)
    appliedTo = restoredTo
    trial.observesOnlyNews = true
    trial.observe = { [unowned self] time, record in
      if firstElectionMilliseconds == nil, case .status(let node, _) = record, term(node) > 0 {
        firstElectionMilliseconds = time / 1_000
      }
      try judge(record)
    }
    // In 1E, the clients drive the run.
    if stage != .keyValueService { trial.register(self) }
  }

  // MARK: Judging

  /// The trace holds only changes, so a node that restarts with the status that it had before the crash reports none.
  private func repeatUnchangedStatus(before record: TraceRecord) throws {
    guard let node = startingNode.take() else { return }
    if case .log(node, _, _) = record { return }
    if case .status(node, _) = record { return }
    try judge(.status(node: node, fields: claims[node]))
  }

  private func judge(_ record: TraceRecord) throws {
    if startingNode != nil { try repeatUnchangedStatus(before: record) }
    switch record {
    case .crashed(let node, let isCutShort):
      try judgeOutputs()
      restartedStates[node] =
        stage.isDurable && !isCutShort ? RestartedState(of: NodeID(node), in: safety) : nil
      safety.crashed(NodeID(node), cuttingShort: isCutShort)
    case .started(let node, _):
      try judgeOutputs()
      safety.booted(NodeID(node))
      appliedTo[node] = 0
      restoredTo[node] = 0
      snapshotsAtBoot[node] = snapshotIndex(node)
      startingNode = node
    case .delivered, .timerFired, .requested: try judgeOutputs()
    case .log(let node, let first, let marks):
      try safety.logChanged(
        NodeID(node), from: first, marks: marks.map { Week1.EntryMark(term: $0.term, digest: $0.digest) })
    case .status(let node, let fields):
      let before = claims[node]
      claims[node] = fields
      if before[0] == RaftState.Role.leader.rawValue, fields[0] != before[0] {
        proposals.noteStepDown(of: node)
      }
      try claimChanged(node, before, fields)
      try safety.statusChanged(NodeID(node), to: RaftState(fields, of: node))
      if !restartedStates.isEmpty { try restartedStates.removeValue(forKey: node)?.check(in: safety) }
    case .output(let node, let body): pendingOutputs.append((node, try RaftOutput(wireBytes: body)))
    case .replied(let node, _, let request, true, let body):
      try proposals.check(reply: body, to: request, isLeader: isLeader(node))
    case .sent, .timerSet, .timerCancelled, .persisted, .replied, .paused, .resumed, .lost, .faultChanged,
      .continued, .weighed, .diskWeighed, .source:
      break
    }
  }

  private func judgeOutputs() throws {
    guard !pendingOutputs.isEmpty else { return }
    defer { pendingOutputs.removeAll(keepingCapacity: true) }
    for (node, output) in pendingOutputs {
      if appliedTo[node] == 0 { nodesWithOutputs.insert(node) }
      switch output {
      case .applied(let index, let term, let command):
        let identity = command?.id
        try safety.applied(NodeID(node), index: index, term: term, command: identity)
        appliedTo[node] = index
        if let identity { indices[identity] = index }
        if index == ledgers.count {
          var ledger = ledgers[index - 1]
          ledger.apply(command)
          ledgers.append(ledger)
        }
        if let identity { try proposals.check(applied: identity, at: index, by: node) }
      case .restored(let index, let snapshot):
        try safety.restored(NodeID(node), index: index)
        if index > snapshotsAtBoot[node] {
          installations += 1
          trial.note(situation: "snapshot-installed")
        }
        if index > appliedTo[node] { skippedEntries.append((node, appliedTo[node] + 1...index)) }
        restoredTo[node] = index
        appliedTo[node] = index
        try judgeSnapshot(node, index, snapshot)
      }
    }
  }

  /// A node whose state machine is LabKit's ledger: the snapshot must be what the entries up to its index lead to.
  private func judgeSnapshot(_ node: Int, _ index: Int, _ snapshot: [UInt8]) throws {
    guard replicatesLedger, index < ledgers.count, ledgers[index].snapshot != snapshot else { return }
    let held: Text =
      Ledger(snapshot: snapshot).map { "the state after index \($0.index)" } ?? "no valid state"
    throw Violation(
      .snapshotMatchesItsIndex,
      seen:
        """
        n\(node) restored a snapshot up to index \(index) that contains \(held). It must contain the \
        state that results from applying the committed entries up to that index.
        """,
      subjects: [Subject(.entry, index)], nodes: [NodeID(node)])
  }

  /// The term and command of every committed entry, from index 1; nil if no node has output some of them.
  var committedCommands: [(term: Int, command: UInt64?)]? {
    var log = safety.appliedEntries.prefix { $0.node >= 0 }.map { (term: $0.term, command: $0.command) }
    for case (_, .applied(let index, let term, let command)) in pendingOutputs where index == log.count + 1 {
      log.append((term, command?.id))
    }
    return log.count < safety.highestCommitted ? nil : log
  }

  // MARK: What the nodes claim

  func term(_ node: Int) -> Int { Int(trial.statuses[node][1]) }
  /// Whom a node has voted for in its term, or 0.
  func vote(_ node: Int) -> Int { Int(trial.statuses[node][2]) }
  func commitIndex(_ node: Int) -> Int { Int(trial.statuses[node][4]) }
  func lastIndex(_ node: Int) -> Int { Int(trial.statuses[node][5]) }
  func snapshotIndex(_ node: Int) -> Int { Int(trial.statuses[node][6]) }
  func isCandidate(_ node: Int) -> Bool { trial.isUp[node] && trial.statuses[node][0] == 1 }
  func isLeader(_ node: Int) -> Bool { trial.isUp[node] && trial.statuses[node][0] == 2 }

  /// By how much a composed seed stretches the time between faults, so that a design with long timeouts gets elections too.
  var slowness: Int {
    trial.isComposed ? min(4, max(1, (firstElectionMilliseconds ?? trial.nowMilliseconds) / 300)) : 1
  }

  /// All nodes except those that never restart.
  var survivors: [Int] { trial.nodes.filter { !trial.lostNodes.contains($0) } }

  /// The leader of the newest term among some nodes, if there is one.
  func leader(among nodes: [Int]) -> Int? {
    nodes.filter(isLeader).max { term($0) < term($1) }
  }

  // MARK: Demands

  /// Runs `body`, which waits for what `nodes` bring about within the contract's time. If these are all of them and their
  /// members never change, they do so whatever was broken before.
  private func awaitingProgress<Result>(
    of nodes: [Int], withinMilliseconds limit: Int, _ body: () throws -> Result
  ) throws -> Result {
    guard nodes.count == trial.nodeCount, !isAdministered, limit >= RaftBounds.progressSeconds * 1_000 else {
      return try body()
    }
    return try trial.awaitingProgress(body)
  }

  /// Waits for a leader that a majority of `nodes` could have elected and that they all follow.
  @discardableResult
  func awaitLeader(
    among nodes: [Int]? = nil, withinMilliseconds limit: Int = RaftBounds.progressSeconds * 1_000
  ) throws
    -> Int
  {
    let nodes = nodes ?? survivors
    return try awaitingProgress(of: nodes, withinMilliseconds: limit) {
      try leader(followedBy: nodes, withinMilliseconds: limit)
    }
  }

  private func leader(followedBy nodes: [Int], withinMilliseconds limit: Int) throws -> Int {
    let earlier = claims
    let up = { nodes.filter { self.trial.isUp[$0] } }
    func agreed() -> Int? {
      guard let leader = leader(among: up()) else { return nil }
      return up().allSatisfy { term($0) == term(leader) && ($0 == leader || !isLeader($0)) } ? leader : nil
    }
    guard try trial.advance(until: { agreed() != nil }, withinMilliseconds: limit), let leader = agreed()
    else {
      if let violation = stuckInOlderTerm(
        among: up(), earlierTerms: earlier.map { Int($0[1]) }, seconds: limit / 1_000)
      {
        throw violation
      }
      throw Violation(
        .noProgressNoLeader.headed("No progress: no leader that all nodes follow"),
        seen:
          "These nodes did not agree on a leader within \(limit / 1_000) s without new faults: \(describe(nodes))",
        nodes: leaderFirst(nodes))
    }
    return leader
  }

  func describe(_ nodes: [Int]) -> Text {
    nodes.filter { trial.boots[$0] > 0 }.map { node -> Text in
      guard trial.isUp[node] else { return "n\(node) down" }
      let role: Text = isLeader(node) ? "leader" : isCandidate(node) ? "candidate" : "follower"
      return "n\(node) \(role) in term \(term(node)), commit \(commitIndex(node))"
    }.joined(by: "; ")
  }

  /// Proposes one command to a node and returns its number.
  @discardableResult
  func propose(to node: Int, payload: [UInt8] = [], afterMilliseconds delay: Int = 0) -> UInt64 {
    defer { nextCommand += 1 }
    trial.note(operation: "propose")
    let command = Command(id: nextCommand, payload: payload)
    let request = trial.request(RaftRequest.propose(command), to: node, afterMicroseconds: delay * 1_000)
    proposals.add(nextCommand, to: node, request: request)
    return nextCommand
  }

  /// Proposes a command that shrinking keeps, and returns the number under which the reply appears.
  func proposeForReply(to node: Int) -> Int {
    defer { nextCommand += 1 }
    let command = Command(id: nextCommand, payload: [])
    let request = trial.request(RaftRequest.propose(command), to: node, isStep: false)
    proposals.add(nextCommand, to: node, request: request)
    return request
  }

  /// Whoever is asked to take a command in answers, if only that it does not lead.
  func requireAnswers() throws {
    try trial.always { for node in survivors { try requireAnswer(from: node) } }
  }

  /// Proposes a command to a running node, which must reply unless it crashes.
  func requireAnswer(from node: Int) throws {
    let (request, boot) = (proposeForReply(to: node), trial.boots[node])
    let hasEnded = try trial.advance(
      until: { trial.replies[request] != nil || !trial.isUp[node] || trial.boots[node] != boot },
      withinMilliseconds: 1_000)
    guard !hasEnded else { return }
    throw Violation(
      .everyProposalGetsReply,
      seen:
        """
        n\(node) did not reply to a proposal within 1000 ms. A node that is not the leader must reply \
        `.notLeader`.
        """,
      nodes: [NodeID(node)])
  }

  /// A service must pass on its Raft's outputs, or the checkers cannot see what it applies.
  func requireOutputs() throws {
    let committing = trial.nodes.filter { trial.isUp[$0] && commitIndex($0) > 0 }
    func silent() -> Int? { committing.first { !nodesWithOutputs.contains($0) } }
    guard silent() != nil else { return }
    _ = try trial.advance(until: { silent() == nil }, withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    guard let node = silent() else { return }
    throw Violation(
      .appliedEntriesAreOutput,
      seen:
        """
        A node must pass each of its Raft's outputs to `context.output`. n\(node) has committed up to \
        index \(commitIndex(node)), but has output nothing.
        """,
      nodes: [NodeID(node)])
  }

  /// A command that clients may have brought in by themselves.
  func expect(_ command: UInt64) { proposals.expect(command) }

  /// Whether a node's state machine holds a command: it applied it, or restored a snapshot of what others had applied.
  func hasApplied(_ node: Int, _ command: UInt64) -> Bool {
    // What stands at an index is the same for all, and whoever leaves one out is stopped at once.
    guard let index = indices[command] else { return false }
    return index <= appliedTo[node]
  }

  /// Proposes until a command is applied by all of `nodes`, as a client would that asks again.
  func agree(
    on count: Int = 1, among nodes: [Int]? = nil,
    withinMilliseconds limit: Int = RaftBounds.progressSeconds * 1_000
  )
    throws
  {
    let nodes = nodes ?? survivors
    try trial.offerHandOver()
    try awaitingProgress(of: nodes, withinMilliseconds: limit) {
      try proposeAndAwait(count, among: nodes, withinMilliseconds: limit)
    }
  }

  private func proposeAndAwait(_ count: Int, among nodes: [Int], withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    for _ in 0..<count {
      var isDone = false
      var mine: [UInt64] = []
      while !isDone {
        guard trial.nowMilliseconds < end else {
          throw notApplied(mine, by: nodes, withinMilliseconds: limit)
        }
        if let leader = leader(among: nodes) { mine.append(propose(to: leader)) }
        isDone = try trial.advance(
          until: {
            try trial.handOverIfSituationIsReached()
            return mine.contains { command in nodes.allSatisfy { self.hasApplied($0, command) } }
          },
          withinMilliseconds: mine.isEmpty ? 50 : 2_000)
      }
    }
  }
}

extension RaftCluster {
  /// Waits for a leader of a term newer than `term` among nodes that can hear each other.
  func awaitNewLeader(
    among nodes: [Int], after term: Int, citing requirement: Requirement = .noProgressNoNewLeader
  ) throws -> Int {
    let limit = RaftBounds.progressSeconds * 1_000
    func newer() -> Int? { leader(among: nodes).flatMap { self.term($0) > term ? $0 : nil } }
    guard try trial.advance(until: { newer() != nil }, withinMilliseconds: limit), let leader = newer() else {
      throw Violation(
        requirement,
        seen: """
          No new leader was elected within \(limit / 1_000) s of losing the leader of term \(term). Nodes: \
          \(describe(nodes))
          """,
        nodes: nodes.map { NodeID($0) })
    }
    return leader
  }
}
