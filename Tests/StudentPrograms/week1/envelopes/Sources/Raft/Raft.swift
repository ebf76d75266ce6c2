import LabKit

extension TimerName {
  static let election: TimerName = "election"
  static let heartbeat: TimerName = "heartbeat"
  static let quorum: TimerName = "quorum"
  static let transfer: TimerName = "transfer"
}

struct HardState: Hashable, Codable, Sendable {
  var term = 0
  var vote: NodeID?
}

/// Raft after the manner of etcd.
public struct Raft: RaftNode {
  enum State: Hashable, Sendable {
    case follower(leader: NodeID?)
    case preCandidate(votes: Set<NodeID>)
    case candidate(votes: Set<NodeID>)
    case leader
  }

  static let heartbeatInterval = 100
  static let electionTimeout = 500...1000

  let id: NodeID
  var usesPreVote = false
  var hard = HardState()
  var log: RaftLog
  var state = State.follower(leader: nil)
  var progress: [NodeID: Progress] = [:]
  var commitIndex = 0
  var applied = 0
  var round = 0
  var transferee: NodeID?
  var lastHeardLeader = Duration.zero

  var members: [NodeID] { log.configuration(at: log.lastIndex).members }
  var peers: [NodeID] { members.filter { $0 != id } }
  var quorum: Int { members.count / 2 + 1 }
  var hasPendingChange: Bool { log.configuration(at: log.lastIndex).index > commitIndex }
  var mayCampaign: Bool { members.contains(id) || hasPendingChange }

  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    log = RaftLog(snapshot: Snapshot(members: members))
  }

  public static func elastic(id: NodeID, members: [NodeID]) -> Raft {
    var raft = Raft(id: id, members: members)
    raft.usesPreVote = true
    return raft
  }

  public var status: RaftStatus {
    let (role, leader): (RaftStatus.Role, NodeID?) =
      switch state {
      case .follower(let leader): (.follower, leader)
      case .preCandidate: (.candidate, nil)
      case .candidate: (.candidate, nil)
      case .leader: (.leader, id)
      }
    return RaftStatus(
      role: role, term: hard.term, vote: hard.vote, leader: leader, commitIndex: commitIndex,
      lastIndex: log.lastIndex, snapshotIndex: log.snapshot.index, members: members)
  }

  public func entry(at index: Int) -> EntryMark? {
    log[index].map { EntryMark(term: $0.term, digest: $0.digest) }
  }

  // MARK: Events

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    hard = disk.value(under: "hard") ?? HardState()
    log = disk.value(under: "log") ?? log
    if log.snapshot.index > 0 { restoreStateMachine(&context) }
    resetElectionTimer(&context)
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    switch timer {
    case .election where state != .leader:
      guard mayCampaign else { return resetElectionTimer(&context) }
      if usesPreVote { preCampaign(&context) } else { campaign(&context) }
    case .heartbeat where state == .leader: broadcastHeartbeat(&context)
    case .quorum where state == .leader: checkQuorum(&context)
    case .transfer: transferee = nil
    default: break
    }
  }

  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    if message.term > hard.term {
      switch message.body {
      case .vote(let request) where usesPreVote && !request.isTransfer && hasLeader(at: context.uptime):
        return
      case .preVote: break
      case .preVoteResponse(let response) where response.granted: break
      default:
        hard = HardState(term: message.term, vote: nil)
        context.persist(hard, under: "hard")
        becomeFollower(leader: nil, &context)
      }
    } else if message.term < hard.term {
      switch message.body {
      case .vote: send(.voteResponse(.init(granted: false)), to: sender, &context)
      case .preVote: send(.preVoteResponse(.init(granted: false)), to: sender, &context)
      case .append, .heartbeat, .snapshot:
        send(.appendResponse(.init(success: false, index: 0)), to: sender, &context)
      default: break
      }
      return
    }
    switch message.body {
    case .preVote(let request):
      let granted =
        message.term > hard.term && !hasLeader(at: context.uptime)
        && log.isUpToDate(index: request.lastLogIndex, term: request.lastLogTerm)
      context.send(
        Message(term: granted ? message.term : hard.term, body: .preVoteResponse(.init(granted: granted))),
        to: sender)
    case .preVoteResponse(let response):
      guard case .preCandidate(var votes) = state, response.granted, message.term == hard.term + 1 else {
        return
      }
      votes.insert(sender)
      state = .preCandidate(votes: votes)
      if isQuorum(votes) { campaign(&context) }
    case .vote(let request):
      let granted =
        (hard.vote ?? sender) == sender
        && log.isUpToDate(index: request.lastLogIndex, term: request.lastLogTerm)
      if granted {
        hard.vote = sender
        context.persist(hard, under: "hard")
        resetElectionTimer(&context)
      }
      send(.voteResponse(.init(granted: granted)), to: sender, &context)
    case .voteResponse(let response):
      guard case .candidate(var votes) = state, response.granted else { return }
      votes.insert(sender)
      state = .candidate(votes: votes)
      if isQuorum(votes) { becomeLeader(&context) }
    case .append(let request):
      follow(sender, &context)
      handleAppend(request, from: sender, &context)
    case .heartbeat(let heartbeat):
      follow(sender, &context)
      commit(upTo: heartbeat.commit, &context)
      send(.heartbeatResponse(.init(round: heartbeat.round)), to: sender, &context)
    case .snapshot(let snapshot):
      follow(sender, &context)
      handleSnapshot(snapshot, from: sender, &context)
    case .appendResponse(let response):
      if state == .leader { handleAppendResponse(response, from: sender, &context) }
    case .heartbeatResponse(let response):
      if state == .leader { handleHeartbeatResponse(response, from: sender, &context) }
    case .timeoutNow:
      if case .follower = state, members.contains(id) { campaign(isTransfer: true, &context) }
    }
  }

  public mutating func propose(_ command: Command, replyTo token: Token, _ context: inout Context<Self>) {
    guard state == .leader else { return context.reply(.notLeader(hint: status.leader), to: token) }
    guard transferee == nil else { return context.reply(.refused, to: token) }
    appendAsLeader(LogEntry(term: hard.term, command: command), &context)
    context.reply(.accepted(index: log.lastIndex, term: hard.term), to: token)
  }

  public mutating func compact(upTo index: Int, snapshot: [UInt8], _ context: inout Context<Self>) {
    guard index > log.snapshot.index, index <= applied, let term = log.term(at: index) else { return }
    log.compact(
      to: Snapshot(index: index, term: term, data: snapshot, members: log.configuration(at: index).members))
    context.persist(log, under: "log")
  }

  public mutating func administer(
    _ request: AdminRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    guard state == .leader else { return context.reply(.notLeader(hint: status.leader), to: token) }
    guard transferee == nil else { return context.reply(.refused, to: token) }
    let changed: [NodeID]
    switch request {
    case .transfer(let node):
      guard let pr = progress[node] else { return context.reply(.refused, to: token) }
      transferee = node
      context.setTimer(.transfer, after: .milliseconds(Self.electionTimeout.upperBound))
      if pr.match == log.lastIndex {
        send(.timeoutNow, to: node, &context)
      } else {
        sendAppend(to: node, &context)
      }
      return context.reply(.accepted(index: log.lastIndex, term: hard.term), to: token)
    case .add(let node): changed = Set(members + [node]).sorted()
    case .remove(let node): changed = members.filter { $0 != node }
    }
    guard hasCommittedInTerm, !hasPendingChange, changed != members, !changed.isEmpty else {
      return context.reply(.refused, to: token)
    }
    appendAsLeader(LogEntry(term: hard.term, command: nil, members: changed), &context)
    context.reply(.accepted(index: log.lastIndex, term: hard.term), to: token)
  }

  // MARK: Roles

  func send(_ body: Message.Body, to peer: NodeID, _ context: inout Context<Self>) {
    context.send(Message(term: hard.term, body: body), to: peer)
  }

  func isQuorum(_ votes: Set<NodeID>) -> Bool { members.count(where: votes.contains) >= quorum }

  func hasLeader(at now: Duration) -> Bool {
    state == .leader
      || (status.leader != nil && now - lastHeardLeader < .milliseconds(Self.electionTimeout.lowerBound))
  }

  func resetElectionTimer(_ context: inout Context<Self>) {
    context.setTimer(.election, after: .milliseconds(context.random(in: Self.electionTimeout)))
  }

  mutating func becomeFollower(leader: NodeID?, _ context: inout Context<Self>) {
    if state == .leader {
      for timer in [TimerName.heartbeat, .quorum, .transfer] { context.cancelTimer(timer) }
      transferee = nil
      resetElectionTimer(&context)
    }
    state = .follower(leader: leader)
  }

  mutating func follow(_ leader: NodeID, _ context: inout Context<Self>) {
    becomeFollower(leader: leader, &context)
    lastHeardLeader = context.uptime
    resetElectionTimer(&context)
  }

  mutating func preCampaign(_ context: inout Context<Self>) {
    state = .preCandidate(votes: [id])
    resetElectionTimer(&context)
    let request = RequestVote(lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm)
    context.send(Message(term: hard.term + 1, body: .preVote(request)), to: peers)
    if isQuorum([id]) { campaign(&context) }
  }

  mutating func campaign(isTransfer: Bool = false, _ context: inout Context<Self>) {
    hard = HardState(term: hard.term + 1, vote: id)
    context.persist(hard, under: "hard")
    state = .candidate(votes: [id])
    resetElectionTimer(&context)
    let request = RequestVote(lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm, isTransfer: isTransfer)
    for peer in peers { send(.vote(request), to: peer, &context) }
    if isQuorum([id]) { becomeLeader(&context) }
  }

  mutating func becomeLeader(_ context: inout Context<Self>) {
    state = .leader
    context.cancelTimer(.election)
    context.setTimer(.heartbeat, after: .milliseconds(Self.heartbeatInterval))
    context.setTimer(.quorum, after: .milliseconds(Self.electionTimeout.upperBound))
    progress = Dictionary(uniqueKeysWithValues: peers.map { ($0, Progress(next: log.lastIndex + 1)) })
    appendAsLeader(LogEntry(term: hard.term, command: nil), &context)
  }
}
