import LabKit

/// A linearizable key-value service on top of your Raft (stage 1E).
///
/// This node contains your Raft node. `run` passes an event to it and handles its outputs and replies.
public struct KeyValueServer: KeyValueNode {
  var raft: Raft
  var store = KeyValueStore()

  public init(id: NodeID, members: [NodeID]) { raft = Raft(id: id, members: members) }

  public var status: RaftStatus { raft.status }
  public var heldEntries: Range<Int> { raft.heldEntries }
  public func entry(at index: Int) -> EntryMark? { raft.entry(at: index) }

  // MARK: Events

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    run(&context) { $0.start(from: disk, &$1) }
  }

  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    run(&context) { $0.receive(message, from: sender, &$1) }
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    run(&context) { $0.timerFired(timer, &$1) }
  }

  /// Handles a client request. `request.command` converts the request to a command for the log.
  public mutating func handle(
    _ request: KeyValueRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  /// Runs one of Raft's handlers. Its messages, disk writes and timers are passed on automatically, but you
  /// must handle its replies and outputs. Pass each output on with `context.output`: the checkers read them.
  mutating func run(
    _ context: inout Context<Self>, _ handler: (inout Raft, inout Context<Raft>) -> Void
  ) {
    let result = context.run(&raft, translating: { $0 }, handler)
    for (reply, token) in result.replies {
      switch reply {
      case .accepted: notImplemented("keeping the token until the entry is applied")
      case .notLeader(let hint): context.reply(.notLeader(hint: hint), to: token)
      case .refused: context.reply(.notLeader(hint: nil), to: token)
      }
    }
    for output in result.outputs {
      switch output {
      case .applied: notImplemented("applying a command to the store, and answering its client")
      case .restored: notImplemented("restoring a snapshot")
      }
    }
  }
}
