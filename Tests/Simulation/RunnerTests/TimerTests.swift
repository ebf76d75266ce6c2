import LabKit
import Testing

@Suite("Timers")
struct TimerTests {
  /// Sets, moves and cancels timers at random, and knows by itself when each is due.
  private struct Fidget: Node {
    enum Message: NodeMessage {
      case none
      var kind: String { "none" }
    }
    typealias Request = RaftRequest
    typealias Reply = RaftReply
    typealias Output = RaftOutput

    var due: [TimerName: Duration] = [:]
    /// By how much each timer that ran out was late; nil for one that was not running.
    var delays: [Duration?] = []
    /// The timers that ran out, in order.
    var fired: [TimerName] = []
    /// The timers that were running after each handler.
    var running: [Set<TimerName>] = []

    init(id: NodeID, members: [NodeID]) {}
    var status: RaftStatus { RaftStatus(role: .follower, term: 0, vote: nil, leader: nil) }
    mutating func start(from disk: Disk, _ context: inout Context<Self>) { fidget(&context) }
    mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {}
    mutating func handle(_ request: RaftRequest, replyTo token: Token, _ context: inout Context<Self>) {}

    mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
      let now = context.uptime
      delays.append(due.removeValue(forKey: timer).map { now - $0 })
      fired.append(timer)
      fidget(&context)
    }

    private mutating func fidget(_ context: inout Context<Self>) {
      let cancelled = TimerName("\(context.random(in: 1...8))")
      context.cancelTimer(cancelled)
      due[cancelled] = nil
      for _ in 0..<3 {
        let timer = TimerName("\(context.random(in: 1...8))")
        let delay = Duration.milliseconds(context.random(in: 0...20))
        context.setTimer(timer, after: delay)
        due[timer] = context.uptime + delay
      }
      running.append(Set(due.keys))
    }
  }

  @Test(
    "however timers are moved and cancelled, each runs out once: when it is due, or when a pause ends",
    arguments: [0, 15])
  func moved(pauseMilliseconds: Int) throws {
    let world = World<Fidget.Message>(Fidget.self, count: 1, seed: 5)
    try world.perform(.boot(node: 1))
    for _ in 0..<500 {
      try world.perform(.pause(node: 1))
      _ = try world.advance(until: world.now + pauseMilliseconds * 1_000)
      try world.perform(.resume(node: 1))
      _ = try world.advance(until: world.now + 10_000)
      let node = try #require(world.node(1, as: Fidget.self))
      try #require(node.due.values.allSatisfy { $0 > .microseconds(world.now) })
    }
    let delays = try #require(world.node(1, as: Fidget.self)).delays
    let allowed = Duration.zero...Duration.milliseconds(pauseMilliseconds)
    let wrong = delays.filter { $0.map(allowed.contains) != true }
    #expect(delays.count > 1_000)
    #expect(wrong.isEmpty)
  }

  @Test("a timer that a branch rings runs out next and not again, however it was moved before")
  func rung() throws {
    let world = World<Fidget.Message>(Fidget.self, count: 1, seed: 5)
    let handlers = stride(from: 5, through: 1_000, by: 5)
    for handler in handlers { try world.perform(.turn(afterHandler: handler, .ring(node: 1, timer: "1"))) }
    try world.perform(.boot(node: 1))
    _ = try world.advance(until: 5_000_000)
    let node = try #require(world.node(1, as: Fidget.self))
    try #require(node.fired.count > 1_000)
    // The first handler is the start: after the n-th comes the n-th timer.
    let next = handlers.filter { node.running[$0 - 1].contains("1") }.map { node.fired[$0 - 1] }
    #expect(next.count > 50)
    #expect(Set(next) == ["1"])
    #expect(!node.delays.contains(nil))
  }
}
