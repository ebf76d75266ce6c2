import LabKit

/// A linearizable key-value service. Every write goes through the log, also a duplicate; reads use ReadIndex.
public struct KeyValueServer: KeyValueNode {
  struct Write: Hashable, Sendable {
    let token: Token
    let term: Int
  }

  struct Read: Hashable, Sendable {
    let token: Token
    let key: String
    let round: Int
  }

  var raft: Raft
  var machine: StateMachine = StateMachine()
  var writes: [Int: Write] = [:]
  var reads: [Read] = []

  /// Creates a server with an empty store.
  public init(id: NodeID, members: [NodeID]) { raft = Raft(id: id, members: members) }

  /// Raft's status.
  public var status: RaftStatus { raft.status }
  /// The indices in Raft's log.
  public var heldEntries: Range<Int> { raft.heldEntries }
  /// An entry of Raft's log.
  public func entry(at index: Int) -> EntryMark? { raft.entry(at: index) }

  /// Starts Raft, which restores the snapshot.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    run(&context) { $0.start(from: disk, &$1) }
  }

  /// Passes a message to Raft.
  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    run(&context) { $0.receive(message, from: sender, &$1) }
  }

  /// Passes a tick to Raft.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    run(&context) { $0.timerFired(timer, &$1) }
  }

  /// Queues a read for the next round of heartbeats, or proposes a write.
  public mutating func handle(
    _ request: KeyValueRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    if case .get(let key) = request.operation, raft.role == .leader {
      reads.append(Read(token: token, key: key, round: raft.readRound + 1))
      serveReads(&context)
    } else {
      run(&context) { $0.propose(request.command, replyTo: token, &$1) }
    }
  }

  private mutating func run(
    _ context: inout Context<Self>, _ handler: (inout Raft, inout Context<Raft>) -> Void
  ) {
    let result = context.run(&raft, translating: { $0 }, handler)
    for (reply, token) in result.replies {
      switch reply {
      case .accepted(let index, let term): writes[index] = Write(token: token, term: term)
      case .notLeader(let hint): context.reply(.notLeader(hint: hint), to: token)
      case .refused: context.reply(.notLeader(hint: nil), to: token)
      }
    }
    for output in result.outputs { apply(output, &context) }
    if raft.role == .leader { serveReads(&context) } else { releaseClients(&context) }
    guard raft.applied - raft.log.snapshot.index >= RaftBounds.compactionEntries,
      let data = try? WireCodec.encode(machine)
    else { return }
    _ = context.run(&raft, translating: { $0 }, { $0.compact(upTo: $0.applied, snapshot: data, &$1) })
  }

  private mutating func apply(_ output: RaftOutput, _ context: inout Context<Self>) {
    context.output(output)
    switch output {
    case .applied(let index, let term, let command):
      let reply = command.flatMap { KeyValueRequest($0) }.map { machine.apply($0) }
      guard let write = writes.removeValue(forKey: index) else { return }
      context.reply(write.term == term ? reply ?? .unknown : .unknown, to: write.token)
    case .restored(let index, let snapshot):
      guard let restored = try? WireCodec.decode(StateMachine.self, from: snapshot) else {
        fatalError("the snapshot up to index \(index) cannot be decoded")
      }
      machine = restored
    }
  }

  private mutating func serveReads(_ context: inout Context<Self>) {
    guard let newest = reads.last, raft.hasCommittedInTerm else { return }
    if newest.round > raft.readRound {
      _ = context.run(&raft, translating: { $0 }, { $0.startReadRound(&$1) })
    }
    while let read = reads.first, read.round <= raft.confirmedRound {
      context.reply(.value(machine.store.value(of: read.key)), to: read.token)
      reads.removeFirst()
    }
  }

  private mutating func releaseClients(_ context: inout Context<Self>) {
    guard !writes.isEmpty || !reads.isEmpty else { return }
    for (_, write) in writes.sorted(by: { $0.key < $1.key }) { context.reply(.unknown, to: write.token) }
    writes = [:]
    for read in reads { context.reply(.unknown, to: read.token) }
    reads = []
  }
}
