import LabKit

/// What the log replicates: the store and the sessions.
struct StateMachine: Hashable, Codable, Sendable {
  struct Session: Hashable, Codable, Sendable {
    var sequence: Int
    var reply: KeyValueReply
  }

  var store = KeyValueStore()
  var sessions: [UInt64: Session] = [:]

  mutating func apply(_ request: KeyValueRequest) -> KeyValueReply {
    if let session = sessions[request.session], request.sequence <= session.sequence {
      return request.sequence == session.sequence ? session.reply : .stale
    }
    let reply = store.apply(request.operation)
    sessions[request.session] = Session(sequence: request.sequence, reply: reply)
    return reply
  }
}

public struct KeyValueServer: KeyValueNode {
  struct PendingWrite: Hashable, Sendable {
    var term: Int
    var token: Token
  }

  struct PendingRead: Hashable, Sendable {
    var key: String
    var round: Int
    var token: Token
  }

  var raft: Raft
  var machine = StateMachine()
  var writes: [Int: PendingWrite] = [:]
  var reads: [PendingRead] = []

  public init(id: NodeID, members: [NodeID]) { raft = Raft(id: id, members: members) }

  public var status: RaftStatus { raft.status }
  public var heldEntries: Range<Int> { raft.heldEntries }
  public func entry(at index: Int) -> EntryMark? { raft.entry(at: index) }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    run(&context) { $0.start(from: disk, &$1) }
  }

  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    run(&context) { $0.receive(message, from: sender, &$1) }
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    run(&context) { $0.timerFired(timer, &$1) }
  }

  public mutating func handle(
    _ request: KeyValueRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    if case .get(let key) = request.operation, raft.state == .leader {
      reads.append(PendingRead(key: key, round: raft.round + 1, token: token))
      run(&context) { $0.broadcastHeartbeat(&$1) }
    } else {
      run(&context) { $0.propose(request.command, replyTo: token, &$1) }
    }
  }

  mutating func run(_ context: inout Context<Self>, _ handler: (inout Raft, inout Context<Raft>) -> Void) {
    let result = context.run(&raft, translating: { $0 }, handler)
    for (reply, token) in result.replies {
      switch reply {
      case .accepted(let index, let term): writes[index] = PendingWrite(term: term, token: token)
      case .notLeader(let hint): context.reply(.notLeader(hint: hint), to: token)
      case .refused: context.reply(.notLeader(hint: nil), to: token)
      }
    }
    for output in result.outputs {
      context.output(output)
      switch output {
      case .applied(let index, let term, let command):
        let reply = command.flatMap(KeyValueRequest.init).map { machine.apply($0) }
        if let write = writes.removeValue(forKey: index) {
          context.reply(write.term == term ? reply ?? .unknown : .unknown, to: write.token)
        }
      case .restored(_, let snapshot):
        machine = try! WireCodec.decode(StateMachine.self, from: snapshot)
      }
    }
    if raft.state == .leader { serveReads(&context) } else { releaseClients(&context) }
    if raft.applied - raft.log.snapshot.index >= RaftBounds.compactionEntries {
      let bytes = try! WireCodec.encode(machine)
      _ = context.run(&raft, translating: { $0 }, { $0.compact(upTo: $0.applied, snapshot: bytes, &$1) })
    }
  }

  mutating func serveReads(_ context: inout Context<Self>) {
    guard !reads.isEmpty, raft.hasCommittedInTerm else { return }
    let confirmed = raft.confirmedRound
    while let read = reads.first, read.round <= confirmed {
      reads.removeFirst()
      context.reply(.value(machine.store.value(of: read.key)), to: read.token)
    }
  }

  mutating func releaseClients(_ context: inout Context<Self>) {
    for (_, write) in writes.sorted(by: { $0.key < $1.key }) { context.reply(.unknown, to: write.token) }
    // A read has no effect, so it is safe to say that it was not taken in.
    for read in reads { context.reply(.notLeader(hint: raft.status.leader), to: read.token) }
    writes = [:]
    reads = []
  }
}
