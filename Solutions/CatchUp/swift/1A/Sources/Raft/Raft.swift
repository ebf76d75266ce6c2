import LabKit

extension TimerName {
  static let election: TimerName = "election"
  static let heartbeat: TimerName = "heartbeat"
}

/// A Raft node (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended).
///
/// This file has the state and the events. Elections, replication and persistence (including `start`) each
/// have a file beside it. Fill in the functions that call `notImplemented()`.
public struct Raft: RaftNode {
  let id: NodeID
  /// All other nodes of the cluster.
  let peers: [NodeID]

  // Persistent state on all nodes: it must survive a crash (Figure 2).
  var currentTerm = 0
  var votedFor: NodeID?
  var log: [LogEntry] = []

  // Volatile state on all nodes: it is reset on a restart, and you do not have to persist it (Figure 2).
  var role = RaftStatus.Role.follower
  var leader: NodeID?
  var commitIndex = 0
  var lastApplied = 0

  /// The nodes that voted for this candidate. It is a set because the network can duplicate a reply.
  var votes: Set<NodeID> = []

  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    peers = members.filter { $0 != id }
  }

  /// Creates the node for stage 1F. To enable a feature such as pre-vote only in 1F, set an option here.
  public static func elastic(id: NodeID, members: [NodeID]) -> Raft {
    // Begin stage 1F by returning `Raft(id: id, members: members)`.
    notImplemented()
  }

  /// More than half of all nodes, including this one.
  var majority: Int { (peers.count + 1) / 2 + 1 }

  var lastIndex: Int { log.count }
  var lastTerm: Int { log.last?.term ?? 0 }

  public var status: RaftStatus {
    RaftStatus(
      role: role, term: currentTerm, vote: votedFor, leader: leader, commitIndex: commitIndex,
      lastIndex: lastIndex)
  }

  /// The term and digest of the entry at `index`. Log indices start at 1, as in the paper.
  public func entry(at index: Int) -> EntryMark? {
    guard log.indices.contains(index - 1) else { return nil }
    return EntryMark(term: log[index - 1].term, digest: log[index - 1].command?.id ?? 0)
  }

  // MARK: Events

  /// Called when a timer that you set fires.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    switch timer {
    case .election: startElection(&context)
    case .heartbeat: sendHeartbeats(&context)
    default: break
    }
  }

  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    if message.term > currentTerm { enterTerm(message.term, &context) }
    switch message {
    case .voteRequest(let term, let lastLogIndex, let lastLogTerm):
      receiveVoteRequest(
        from: sender, term: term, lastLogIndex: lastLogIndex, lastLogTerm: lastLogTerm, &context)
    case .voteReply(let term, let isGranted):
      receiveVoteReply(from: sender, term: term, isGranted: isGranted, &context)
    case .appendRequest(let term, let previousIndex, let previousTerm, let entries, let leaderCommit):
      receiveAppendRequest(
        from: sender, term: term, previousIndex: previousIndex, previousTerm: previousTerm,
        entries: entries, leaderCommit: leaderCommit, &context)
    case .appendReply(let term, let isSuccess, let matchIndex):
      receiveAppendReply(from: sender, term: term, isSuccess: isSuccess, matchIndex: matchIndex, &context)
    }
  }

  /// A client proposes a command (stage 1B).
  public mutating func propose(_ command: Command, replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// `snapshot` is the state machine's state at `index`. Store it and discard the log up to there (stage 1D).
  public mutating func compact(upTo index: Int, snapshot: [UInt8], _ context: inout Context<Self>) {
    notImplemented()
  }

  /// An administrator requests a membership change or a leadership transfer (stage 1F).
  public mutating func administer(
    _ request: AdminRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    notImplemented()
  }
}
