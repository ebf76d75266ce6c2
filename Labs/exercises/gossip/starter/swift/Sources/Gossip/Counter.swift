import LabKit

/// Stage GC: a counter that every node can change, even alone.
struct Counter: ExerciseNode {
  typealias Reply = CounterReply

  /// Messages are yours: change this case, and add others.
  enum Message: ProjectValue {
    case counts(added: [NodeID: Int])
  }

  let id: NodeID
  let peers: [NodeID]

  init(id: NodeID, members: [NodeID]) {
    self.id = id
    peers = members.filter { $0 != id }
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func handle(_ request: CounterRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .add: notImplemented()
    case .read: notImplemented()
    }
  }

  mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    notImplemented()
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }
}
