import LabKit
import Testing

@testable import Mapreduce

/// Stands in for the store. It never answers, and remembers what was asked for.
struct SilentStore: ExerciseNode {
  typealias Reply = JobReply

  var namesRead: Set<String> = []

  init(id: NodeID, members: [NodeID]) {}

  mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  mutating func handle(_ request: JobRequest, replyTo token: Token, _ context: inout Context<Self>) {}

  mutating func receive(_ message: JobMessage, from sender: NodeID, _ context: inout Context<Self>) {
    if case .read(let names) = message { namesRead.formUnion(names) }
  }

  mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}

/// Runs your nodes in the simulator, where breakpoints work. Add your own tests here.
struct SampleTests {
  let world = World<JobMessage>(
    nodes: [
      GivenNode("store", SilentStore.self),
      GivenNode("coordinator") { id, _ in Coordinator(id: id, members: [2, 3]) },
      GivenNode("worker") { id, _ in Worker(id: id, members: [2, 3]) },
    ], seed: 1)

  @Test func aWorkerReadsTheInput() throws {
    for node in 1...3 { try world.perform(.boot(node: node)) }
    let request = JobRequest.submit(job: 1, maps: 1, reduces: 1)
    try world.perform(.request(node: 2, client: 1, operation: 1, atMicroseconds: 0, body: request.wireBytes))
    _ = try world.advance(until: 1_000_000)

    #expect(world.node(Layout.store, as: SilentStore.self)?.namesRead == [Layout.inputName(job: 1, index: 0)])
  }
}
