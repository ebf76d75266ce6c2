import LabKit

/// The solution's Raft as a project's node, for `labdev bench`. The leader proposes 20 commands per second to itself.
struct RaftServer: ProjectNode {
  struct Request: ProjectValue {}
  typealias Reply = Request

  var raft: Raft

  init(id: NodeID, members: [NodeID]) { raft = Raft(id: id, members: members) }

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    _ = context.run(&raft, translating: { $0 }, { $0.start(from: disk, &$1) })
    context.setTimer("propose", after: .seconds(1))
  }

  mutating func receive(_ message: Raft.Message, from sender: NodeID, _ context: inout Context<Self>) {
    _ = context.run(&raft, translating: { $0 }, { $0.receive(message, from: sender, &$1) })
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if timer != "propose" {
      _ = context.run(&raft, translating: { $0 }, { $0.timerFired(timer, &$1) })
    } else if raft.role == .leader {
      let (command, token) = (Command(id: UInt64(raft.log.lastIndex)), Token(client: 1, operation: 1))
      _ = context.run(&raft, translating: { $0 }, { $0.propose(command, replyTo: token, &$1) })
      context.setTimer("propose", after: .milliseconds(50))
    }
  }

  mutating func handle(_ request: Request, replyTo token: Token, _ context: inout Context<Self>) {}
}

public func makeProject() -> AnyProject {
  let project = Project(RaftServer.self)
  project.invariant("At most one leader") { cluster in cluster.nodes.count { $0.raft.role == .leader } <= 1 }
  project.scenario("load", nodes: [5], clients: 0, rounds: 1, recovery: .seconds(10))
  return project
}
