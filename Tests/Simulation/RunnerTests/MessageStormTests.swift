import Checkers
import LabKit
import Runner
import Testing

@Suite("Messages without end")
struct MessageStormTests {
  @Test("a run whose messages never end is told up to where one sees it, however long it goes on")
  func beginning() throws {
    let trial = Trial.of(World(GossipingNode.self, count: 3, seed: 7), seed: 7)
    trial.boot(trial.nodes)
    let violation = try #require(throws: Violation.self) {
      for _ in 0..<6_000 { try trial.advance(milliseconds: 100) }
    }
    #expect(violation.kind == .endless)
    #expect(violation.evidence.contains(" word messages and 600 greeting messages were sent"))
    #expect(trial.isUnconditional)
    // Talks begin one after another, each without end: what is shown ends soon, but not among the greetings before them.
    #expect(trial.calls > 50_000)
    #expect((800...3_000).contains(trial.eventsSeen))
    var recorded = 0
    var reader = TraceReader()
    try reader.read(try #require(trial.recording)) { _, record in if record.isEvent { recorded += 1 } }
    #expect((trial.eventsSeen...5_000).contains(recorded))
  }
}

/// Greets its neighbour 200 times, which does no harm. Then begins to talk ten times a second, and answers every word.
private struct GossipingNode: Node {
  enum Message: String, NodeMessage {
    case greeting, word
    var kind: String { rawValue }
  }

  let id: NodeID
  let members: [NodeID]
  private var neighbour: NodeID { members[id.number % members.count] }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for _ in 0..<200 { context.send(.greeting, to: neighbour) }
    context.setTimer("talk", after: .milliseconds(100))
  }

  mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    if message == .word { context.send(.word, to: sender) }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    context.send(.word, to: neighbour)
    context.setTimer("talk", after: .milliseconds(100))
  }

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
