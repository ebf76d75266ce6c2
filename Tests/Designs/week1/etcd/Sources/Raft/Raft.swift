import LabKit

/// A Raft node in the style of etcd: its state, and the dispatch of its events.
public struct Raft: RaftNode {
  struct HardState: Hashable, Codable, Sendable {
    var term: Int = 0
    var vote: NodeID?
  }

  static let tick: Duration = .milliseconds(50)
  static let electionTicks: Int = 10
  static let maxBatch: Int = 16

  let id: NodeID
  var usesPreVote: Bool = false
  var hard: HardState = HardState()
  var log: Log
  var role: RaftStatus.Role = .follower
  var leader: NodeID?
  var committed: Int = 0
  var applied: Int = 0
  var elapsedTicks: Int = 0
  var timeoutTicks: Int = 0
  var preVotes: Set<NodeID> = []
  var votes: Set<NodeID> = []
  var progress: [NodeID: Progress] = [:]
  var transfer: Transfer?
  var readRound: Int = 0

  var term: Int { hard.term }
  var members: [NodeID] { log.members(at: log.lastIndex) }
  var peers: [NodeID] { members.filter { $0 != id } }
  var quorum: Int { members.count / 2 + 1 }

  /// Creates a node without pre-vote.
  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    log = Log(Snapshot(members: members))
  }

  /// Creates a node with pre-vote, for stage 1F.
  public static func elastic(id: NodeID, members: [NodeID]) -> Raft {
    var node = Raft(id: id, members: members)
    node.usesPreVote = true
    return node
  }

  /// What the checkers read after every handler.
  public var status: RaftStatus {
    RaftStatus(
      role: role, term: term, vote: hard.vote, leader: leader, commitIndex: committed,
      lastIndex: log.lastIndex, snapshotIndex: log.snapshot.index, members: members)
  }

  /// The term and digest of an entry that is still in the log.
  public func entry(at index: Int) -> EntryMark? {
    log.entry(at: index).map { EntryMark(term: $0.term, digest: $0.digest) }
  }

  /// Reads the disk and starts ticking as a follower.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    hard = disk.value(under: "hard") ?? hard
    log = disk.value(under: "log") ?? log
    if log.snapshot.index > 0 { restoreStateMachine(&context) }
    resetTimeout(&context)
    context.setTimer("tick", after: Self.tick)
  }

  /// Counts one tick.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    context.setTimer(timer, after: Self.tick)
    elapsedTicks += 1
    if role == .leader {
      tickLeader(&context)
    } else if elapsedTicks >= timeoutTicks, !isRemoved {
      if usesPreVote { startPreVote(&context) } else { campaign(&context) }
    }
  }

  /// Checks the message's term, and then handles it according to the node's role.
  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    // These messages never change the receiver's term.
    switch message {
    case .preVote(let next, let lastIndex, let lastTerm):
      let isGranted = next > term && !hasLiveLeader && isUpToDate(lastIndex, lastTerm)
      return context.send(.preVoteReply(term: isGranted ? next : term, isGranted: isGranted), to: sender)
    case .preVoteReply(let next, true):
      if next == term + 1, !preVotes.isEmpty { countPreVote(of: sender, &context) }
      return
    case .vote(_, _, _, false) where hasLiveLeader: return
    default: break
    }
    if message.term < term {
      if message.isFromLeader { context.send(.appendReply(term: term, index: 0), to: sender) }
      return
    }
    if message.term > term {
      hard = HardState(term: message.term)
      persistHardState(&context)
      becomeFollower(&context)
    }
    switch message {
    case .vote(_, let lastIndex, let lastTerm, _): answerVote(of: sender, lastIndex, lastTerm, &context)
    case .voteReply(_, true) where role == .candidate: countVote(of: sender, &context)
    case _ where role == .leader: stepLeader(message, from: sender, &context)
    case _ where message.isFromLeader: stepFollower(message, from: sender, &context)
    default: break
    }
  }

  func persistHardState(_ context: inout Context<Self>) { context.persist(hard, under: "hard") }
  func persistLog(_ context: inout Context<Self>) { context.persist(log, under: "log") }
}
