import LabKit

/// Stage GC: a counter that every node can change, even alone.
struct Counter: ExerciseNode {
  typealias Reply = CounterReply

  /// By node, the sums of what it has added and subtracted. Both only grow.
  struct Counts: ProjectValue {
    var added: [NodeID: Int] = [:]
    var subtracted: [NodeID: Int] = [:]
  }

  static let interval: Duration = .milliseconds(200)

  let id: NodeID
  let peers: [NodeID]
  var counts = Counts()

  init(id: NodeID, members: [NodeID]) {
    self.id = id
    peers = members.filter { $0 != id }
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    counts = disk.value(under: "counts") ?? counts
    context.setTimer("gossip", after: Self.interval)
  }

  mutating func handle(_ request: CounterRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .add(let amount):
      counts.added[id, default: 0] += max(0, amount)
      counts.subtracted[id, default: 0] += max(0, -amount)
      context.persist(counts, under: "counts")
      context.reply(.accepted, to: token)
    case .read:
      let total = counts.added.values.reduce(0, +) - counts.subtracted.values.reduce(0, +)
      context.reply(.total(value: total), to: token)
    }
  }

  mutating func receive(_ message: Counts, from sender: NodeID, _ context: inout Context<Self>) {
    let before = counts
    counts.added.merge(message.added, uniquingKeysWith: max)
    counts.subtracted.merge(message.subtracted, uniquingKeysWith: max)
    if counts != before { context.persist(counts, under: "counts") }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    context.send(counts, to: peers)
    context.setTimer("gossip", after: Self.interval)
  }
}
