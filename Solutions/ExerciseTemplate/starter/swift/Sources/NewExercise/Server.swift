import LabKit

/// Issues ids that are unique in the cluster.
struct Server: ExerciseNode {
  typealias Reply = ServerReply

  let index: Int
  let size: Int

  init(id: NodeID, members: [NodeID]) {
    index = members.count { $0 < id }
    size = members.count
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func handle(_ request: ServerRequest, replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  mutating func receive(_ message: NoMessage, from sender: NodeID, _ context: inout Context<Self>) {}

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}
