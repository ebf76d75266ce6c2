import LabKit
import Runner
import Testing

@Suite("What is said about a run as a whole")
struct RunSummaryTests {
  private let trial = Trial.of(World(TickingNode.self, count: 3, seed: 7), seed: 7)

  private var result: SuiteRunner.SeedResult { SuiteRunner.SeedResult(.failed, nil, nil, of: trial) }

  @Test(arguments: [WorldCommand.cut(from: 1, to: 2, true), .pause(node: 2)])
  func `A fault of the scenario's own script is counted`(fault: WorldCommand) throws {
    trial.boot(trial.nodes)
    trial.commandAlways(fault)
    try trial.advance(milliseconds: 200)
    #expect(RunSize(result, .none, nodes: 3).faults == 1)
  }

  @Test func `A node that stops early in a wait is not said to repeat until the deadline`() throws {
    trial.boot(trial.nodes)
    try trial.advance(milliseconds: 3_000)
    let round = try #require(EarlyStop(for: result)).round
    #expect(round.first { $0.trigger == .message }?.nodes == [2])
    #expect(round.first { $0.trigger == .timer }?.receivers == [2])
  }
}

/// The first node sends to the second ten times a second, and to the third only three times.
private struct TickingNode: Node {
  struct Message: NodeMessage {
    var kind: String { "tick" }
  }

  let id: NodeID
  let members: [NodeID]
  private var ticks = 0

  init(id: NodeID, members: [NodeID]) {
    self.id = id
    self.members = members
  }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    if id == members[0] { context.setTimer("tick", after: .milliseconds(100)) }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    ticks += 1
    context.send(Message(), to: members[1])
    if ticks <= 3 { context.send(Message(), to: members[2]) }
    context.setTimer("tick", after: .milliseconds(100))
  }

  mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {}
  mutating func handle(_ request: RaftRequest, replyTo token: Token, _ context: inout Context<Self>) {}

  struct Status: NodeStatus {
    static var fieldNames: [String] { [] }
    var fields: SIMD8<Int64> { .zero }
  }
  var status: Status { Status() }
  typealias Request = RaftRequest
  typealias Reply = RaftReply
  typealias Output = RaftOutput
}
