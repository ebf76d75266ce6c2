import LabKit

/// Stages GA and GB: gets every value to every node.
struct Broadcaster: ExerciseNode {
  typealias Reply = BroadcastReply
  typealias Output = BroadcastOutput

  enum Message: ProjectValue {
    case push(values: Set<Int>)
    case missing(values: Set<Int>)
  }

  static let interval: Duration = .milliseconds(100)

  let id: NodeID
  let peers: [NodeID]
  var known: Set<Int> = []

  init(id: NodeID, members: [NodeID]) {
    self.id = id
    peers = members.filter { $0 != id }
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    context.setTimer("gossip", after: Self.interval)
  }

  mutating func handle(_ request: BroadcastRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .broadcast(let value): learn([value], &context)
    }
    context.reply(.accepted, to: token)
  }

  mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .push(let values):
      learn(values, &context)
      if known != values { context.send(.missing(values: known.subtracting(values)), to: sender) }
    case .missing(let values): learn(values, &context)
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let peer = peers[context.random(in: 0...peers.count - 1)]
    context.send(.push(values: known), to: peer)
    context.setTimer("gossip", after: Self.interval)
  }

  private mutating func learn(_ values: Set<Int>, _ context: inout Context<Self>) {
    for value in values.subtracting(known).sorted() { context.output(.delivered(value: value)) }
    known.formUnion(values)
  }
}
