import LabKit

extension TimerName {
  static let election: TimerName = "election"
  static let heartbeat: TimerName = "heartbeat"
}

/// A Raft node (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended).
///
/// Fill in the functions that call `notImplemented()`. Stage 1A needs `start`, `timerFired`, the two
/// RequestVote handlers, and enough of the two AppendEntries handlers for heartbeats and their replies.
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

  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    peers = members.filter { $0 != id }
  }

  /// Creates the node for stage 1F. To enable a feature such as pre-vote only in 1F, set an option here.
  public static func elastic(id: NodeID, members: [NodeID]) -> Raft { Raft(id: id, members: members) }

  public var status: RaftStatus {
    RaftStatus(
      role: role, term: currentTerm, vote: votedFor, leader: leader, commitIndex: commitIndex,
      lastIndex: log.count)
  }

  /// The term and digest of the entry at `index`. Log indices start at 1, as in the paper.
  public func entry(at index: Int) -> EntryMark? {
    guard log.indices.contains(index - 1) else { return nil }
    return EntryMark(term: log[index - 1].term, digest: log[index - 1].command?.id ?? 0)
  }

  // MARK: Events

  /// Called on the first start and after every crash. Restore the persisted state (the term and vote from
  /// stage 1A on, the log from 1C on), and set the election timer.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Called when a timer that you set fires.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }

  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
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

  // MARK: RequestVote (5.2, 5.4.1)

  mutating func receiveVoteRequest(
    from candidate: NodeID, term: Int, lastLogIndex: Int, lastLogTerm: Int, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  mutating func receiveVoteReply(
    from voter: NodeID, term: Int, isGranted: Bool, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  // MARK: AppendEntries (5.3)

  mutating func receiveAppendRequest(
    from leader: NodeID, term: Int, previousIndex: Int, previousTerm: Int, entries: [LogEntry],
    leaderCommit: Int, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  mutating func receiveAppendReply(
    from follower: NodeID, term: Int, isSuccess: Bool, matchIndex: Int, _ context: inout Context<Self>
  ) {
    notImplemented()
  }
}
