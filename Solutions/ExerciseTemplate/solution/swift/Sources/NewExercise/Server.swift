import LabKit

/// Issues ids that are unique in the cluster.
struct Server: ExerciseNode {
  typealias Reply = ServerReply

  let index: Int
  let size: Int
  var count: Int = 0

  init(id: NodeID, members: [NodeID]) {
    index = members.count { $0 < id }
    size = members.count
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    count = disk.value(under: "count") ?? 0
  }

  mutating func handle(_ request: ServerRequest, replyTo token: Token, _ context: inout Context<Self>) {
    count += 1
    context.persist(count, under: "count")
    context.reply(.issued(id: count * size + index), to: token)
  }

  mutating func receive(_ message: NoMessage, from sender: NodeID, _ context: inout Context<Self>) {}

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}
