/// Where the last order number is kept: a node that the course provides in stage 4F. It never falls, and does not ask who writes.
/// It only looks at the epoch: who comes with an earlier one than somebody before is turned away.
struct NumberStore: Node {
  typealias Message = HealingMessage
  typealias Request = NumberRequest
  typealias Reply = NumberReply
  typealias Output = NoOutput
  typealias Status = NoStatus

  private var epoch = 0
  private var last = 0

  init(id: NodeID, members: [NodeID]) {}

  var status: NoStatus { NoStatus() }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func receive(_ message: HealingMessage, from sender: NodeID, _ context: inout Context<Self>) {
    let asked: Int
    switch message {
    case .read(let epoch), .write(_, let epoch): asked = epoch
    default: return
    }
    guard asked >= epoch else { return context.send(.fenced(by: epoch), to: sender) }
    epoch = asked
    if case .write(let number, _) = message {
      last = max(last, number)
      context.send(.written(number, epoch: epoch), to: sender)
    } else {
      context.send(.last(last, epoch: epoch), to: sender)
    }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}

  /// Clients ask instances.
  mutating func handle(_ request: NumberRequest, replyTo token: Token, _ context: inout Context<Self>) {
    context.reply(.elsewhere, to: token)
  }
}
