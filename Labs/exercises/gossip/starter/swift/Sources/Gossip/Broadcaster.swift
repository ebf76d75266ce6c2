import LabKit

/// Stages GA and GB: gets every value to every node.
struct Broadcaster: ExerciseNode {
  typealias Reply = BroadcastReply
  typealias Output = BroadcastOutput

  /// Messages are yours: change this case, and add others.
  enum Message: ProjectValue {
    case rumor(value: Int)
  }

  let id: NodeID
  let peers: [NodeID]
  var known: Set<Int> = []

  init(id: NodeID, members: [NodeID]) {
    self.id = id
    peers = members.filter { $0 != id }
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func handle(_ request: BroadcastRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .broadcast: notImplemented()
    }
  }

  mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    notImplemented()
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }
}
