import Checkers
import LabKit
import Runner

/// `RaftSafety` for `lab explore`. Nodes are counted from 1.
struct RaftMonitor: SafetyMonitor {
  private var safety: RaftSafety
  /// The commands have the ids 1, 2 and so on.
  private var proposals: Int = 0
  /// The status of a node that is down or starting, which the trace repeats only if it has changed.
  private var statusBeforeCrash: [Int: RaftState] = [:]
  private var startingNode: Int?

  init(nodes: Int) { safety = RaftSafety(nodes: nodes) }

  subscript(node: Int) -> RaftState { safety.members[NodeID(node).index].shown }

  var nodes: ClosedRange<Int> { 1...safety.nodes }
  var leaders: [Int] { nodes.filter { self[$0].role == .leader } }
  var hasAppliedCommand: Bool { safety.appliedEntries.contains { $0.command != nil } }

  /// The next command, for each node that considers itself leader.
  var nextProposals: [PlannedRequest] {
    leaders.map {
      PlannedRequest(
        RaftRequest.propose(Command(id: UInt64(proposals + 1))), to: $0, operation: proposals + 1)
    }
  }

  mutating func note(request body: [UInt8], token: Token) { proposals += 1 }

  mutating func observe(_ event: TraceEvent) throws {
    let node = event.node
    switch event.kind {
    case .started:
      safety.booted(NodeID(node))
      startingNode = node
    case .crashed(let isCutShort):
      statusBeforeCrash[node] = self[node]
      safety.crashed(NodeID(node), cuttingShort: isCutShort)
    case .log(let first, let marks):
      try safety.logChanged(
        NodeID(node), from: first, marks: marks.map { EntryMark(term: $0.term, digest: $0.digest) })
    case .status(let fields):
      (startingNode, statusBeforeCrash[node]) = (nil, nil)
      try safety.statusChanged(NodeID(node), to: RaftState(fields, of: node))
    case .output(let body):
      try repeatUnchangedStatus()
      try observe(RaftOutput(wireBytes: body), of: node)
    default: break
    }
  }

  /// No later crash can interrupt the event's handler, so what the checker keeps for that case is cleared.
  mutating func endEvent() throws {
    try repeatUnchangedStatus()
    for index in safety.members.indices {
      var member = safety.members[index]
      (member.latestVoteTerm, member.latestCommits, member.lostTerm) = (-1, 0..<0, 0)
      (member.earlierPromisedTerm, member.earlierSnapshotOnDisk) = (
        member.promisedTerm, member.snapshotOnDisk
      )
      safety.members[index] = member
    }
  }

  mutating func forgetWitnesses() {
    safety.entries.forgetHolders()
    safety.entriesLostInRestart = [:]
    for index in safety.members.indices { safety.members[index].wasCutShort = false }
    for index in safety.committedEntries.indices { safety.committedEntries[index].countingLeader = nil }
    for index in safety.appliedEntries.indices where safety.appliedEntries[index].node > 0 {
      safety.appliedEntries[index].node = 0
    }
  }

  private mutating func repeatUnchangedStatus() throws {
    guard let node = startingNode.take() else { return }
    try safety.statusChanged(NodeID(node), to: statusBeforeCrash.removeValue(forKey: node) ?? RaftState())
  }

  private mutating func observe(_ output: RaftOutput, of node: Int) throws {
    switch output {
    case .restored(let index, _): try safety.restored(NodeID(node), index: index)
    case .applied(let index, let term, let command):
      try safety.applied(NodeID(node), index: index, term: term, command: command?.id)
      if let id = command?.id, id < 1 || id > proposals {
        throw Violation(unproposed: id, appliedAt: index, by: node)
      }
    }
  }
}
