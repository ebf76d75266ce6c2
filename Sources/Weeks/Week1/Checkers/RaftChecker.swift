import Checkers
import LabKit
import Runner
import Workloads

/// Checks Raft's five safety properties after every step of a run, and knows what each node has applied.
final class RaftChecker: RunChecker, RaftStatuses {
  let trial: Trial
  /// Whether the nodes replicate LabKit's ledger, so that their snapshots can be checked.
  let replicatesLedger: Bool
  var proposals: Proposals
  /// A script's own look at each change of a status.
  var statusChanged: (_ node: Int, _ before: SIMD8<Int64>, _ after: SIMD8<Int64>) throws -> Void = {
    _, _, _ in
  }
  private(set) var safety: RaftSafety
  /// By node, the last index that its state machine has reached since it started, by entries or by a snapshot.
  private(set) var appliedTo: [Int]
  /// By node, the last index of the snapshot that it has restored since it started, or 0.
  private(set) var restoredTo: [Int]
  /// The index of each command that some node has applied.
  private(set) var indices: [UInt64: Int] = [:]
  /// How often a running node has installed a snapshot.
  private(set) var installations: Int = 0
  /// The entries that a node has not applied, because it restored a snapshot instead.
  private(set) var skippedEntries: [(node: Int, indices: ClosedRange<Int>)] = []
  /// The nodes that have output an applied entry or a restored snapshot.
  private(set) var nodesWithOutputs: Set<Int> = []
  /// When the first election started.
  private(set) var firstElectionMilliseconds: Int?
  private let isDurable: Bool
  private var stepInvariants: RaftStepInvariants
  /// The latest outputs. They are checked when the next handler begins, or a node crashes or starts.
  private var pendingOutputs: [(node: Int, output: RaftOutput)] = []
  /// The ledger after each index, as far as the commands were applied in order.
  private var ledgers: [Ledger] = [Ledger()]
  private var statuses: [SIMD8<Int64>]
  /// A node that has started and has not reported its status yet.
  private var startingNode: Int?
  private var snapshotsAtBoot: [Int]
  /// By node, what it must report after its next restart.
  private var restartedStates: [Int: RestartedState] = [:]

  init(_ trial: Trial, isDurable: Bool, replicatesLedger: Bool, extraChecks: Set<ExtraCheck>) {
    self.trial = trial
    self.isDurable = isDurable
    self.replicatesLedger = replicatesLedger
    proposals = Proposals(extraChecks: extraChecks)
    stepInvariants = RaftStepInvariants(
      nodes: trial.nodeCount, checksOlderEntries: extraChecks.contains(.olderEntries))
    appliedTo = Array(repeating: 0, count: trial.nodeCount + 1)
    restoredTo = appliedTo
    snapshotsAtBoot = appliedTo
    statuses = Array(repeating: .zero, count: trial.nodeCount + 1)
    safety = RaftSafety(nodes: trial.nodeCount, firstMembers: trial.firstMembers)
  }

  /// Whether a node's state machine has a command, because it applied it or restored a snapshot with it.
  func hasApplied(_ node: Int, _ command: UInt64) -> Bool {
    // All nodes have the same entry at an index, and a node that skips one fails at once.
    guard let index = indices[command] else { return false }
    return index <= appliedTo[node]
  }

  /// The term and command of every committed entry, from index 1; nil if no node has output some of them.
  var committedCommands: [(term: Int, command: UInt64?)]? {
    var log = safety.appliedEntries.prefix { $0.node >= 0 }.map { (term: $0.term, command: $0.command) }
    for case (_, .applied(let index, let term, let command)) in pendingOutputs where index == log.count + 1 {
      log.append((term, command?.id))
    }
    return log.count < safety.highestCommitted ? nil : log
  }

  func check(_ event: TraceEvent) throws {
    let node = event.node
    let kind = event.kind
    if let starting = startingNode.take() { try repeatUnchangedStatus(of: starting, before: event) }
    switch kind {
    case .crashed(let isCutShort):
      try checkOutputs()
      restartedStates[node] = isDurable && !isCutShort ? RestartedState(of: NodeID(node), in: safety) : nil
      safety.crashed(NodeID(node), cuttingShort: isCutShort)
    case .started:
      try checkOutputs()
      safety.booted(NodeID(node))
      appliedTo[node] = 0
      restoredTo[node] = 0
      snapshotsAtBoot[node] = snapshotIndex(node)
      startingNode = node
    case .received, .timerFired, .requested: try checkOutputs()
    case .log(let first, let marks):
      try safety.logChanged(
        NodeID(node), from: first, marks: marks.map { Week1.EntryMark(term: $0.term, digest: $0.digest) })
    case .status(let fields):
      if firstElectionMilliseconds == nil, term(node) > 0 { firstElectionMilliseconds = event.milliseconds }
      try check(status: fields, of: node)
    case .output(let body): pendingOutputs.append((node, try RaftOutput(wireBytes: body)))
    case .replied(let request, let body):
      try proposals.check(reply: body, to: request, isLeader: isLeader(node))
    default: break
    }
  }

  /// The trace holds only changes, so a node that restarts with the status that it had before the crash reports none.
  private func repeatUnchangedStatus(of node: Int, before event: TraceEvent) throws {
    switch event.kind {
    case .log where event.node == node: return
    case .status where event.node == node: return
    default: try check(status: statuses[node], of: node)
    }
  }

  private func check(status fields: SIMD8<Int64>, of node: Int) throws {
    let before = statuses[node]
    statuses[node] = fields
    let role = RaftStatus.Field.role.rawValue
    if before[role] == RaftState.Role.leader.rawValue, fields[role] != before[role] {
      proposals.noteStepDown(of: node)
    }
    try statusChanged(node, before, fields)
    let member = safety.members[NodeID(node).index]
    try safety.statusChanged(NodeID(node), to: RaftState(fields, of: node))
    try stepInvariants.check(NodeID(node), from: member.isFresh ? nil : member.shown, in: safety)
    if !restartedStates.isEmpty { try restartedStates.removeValue(forKey: node)?.check(in: safety) }
  }

  private func checkOutputs() throws {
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
        if let command { try proposals.check(applied: command, at: index, term: term, by: node) }
      case .restored(let index, let snapshot):
        try safety.restored(NodeID(node), index: index)
        if index > snapshotsAtBoot[node] {
          installations += 1
          trial.note(situation: "snapshot-installed")
        }
        if index > appliedTo[node] { skippedEntries.append((node, appliedTo[node] + 1...index)) }
        restoredTo[node] = index
        appliedTo[node] = index
        try checkSnapshot(node, index, snapshot)
      }
    }
  }

  /// A snapshot of the ledger must be what the entries up to its index lead to.
  private func checkSnapshot(_ node: Int, _ index: Int, _ snapshot: [UInt8]) throws {
    guard replicatesLedger, index < ledgers.count, ledgers[index].snapshot != snapshot else { return }
    let held: Text =
      Ledger(snapshot: snapshot).map { "the state after index \($0.index)" } ?? "no valid state"
    throw violation(
      .snapshotMatchesItsIndex,
      """
      n\(node) restored a snapshot up to index \(index) that contains \(held). It must contain the \
      state that results from applying the committed entries up to that index.
      """, about: [Subject(.entry, index)], at: [node])
  }
}
