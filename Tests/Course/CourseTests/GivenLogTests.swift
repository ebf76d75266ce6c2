import Curriculum
import LabKit
import Runner
import TestSupport
import Testing
import Weeks

/// The log that stages 3B to 3G are given, judged as a student's own is: every verdict of those stages rests on it.
@Suite("The log that the course gives")
struct GivenLogTests {
  /// The scenarios of 3A that one node can be put through.
  private static let scenarios = Suites.week3.stages[0].scenarios.map(\.id).filter { $0 != "3A.spread" }

  @Test("it keeps what 3A asks of a log, on one node", arguments: scenarios)
  func semantics(id: String) throws {
    let scenario = try #require(Suites.week3.stages[0].scenarios.first { $0.id == id })
    for number in 0..<100 {
      let configuration = WorldConfiguration(
        seed: SuiteRunner.seed(number, base: 0x6C6F67), nodes: 1, program: "log")
      try scenario.run(Trial(world: WorldHere(World(givenLog: configuration)), configuration: configuration))
    }
  }

  @Test("that of 3F and 3G tells how many records the group that is furthest behind has not committed")
  func lag() throws {
    let given = ServiceMessage.givenNodes(beside: "dispatch")
    let configuration = WorldConfiguration(seed: 1, nodes: given.count, program: "given")
    let trial = Trial(world: WorldHere(World(nodes: given, seed: 1)), configuration: configuration)
    let (billing, post) = (ConsumerGroup("billing", of: "orders"), ConsumerGroup("post", of: "orders"))
    func lag(after request: LogRequest?) throws -> Int {
      let number = request.map { trial.request($0, to: 1) }
      try trial.advance(milliseconds: 100)
      if let number { #expect(trial.replies[number] != nil) }
      return Int(trial.statuses[1][1])
    }
    func commit(_ group: ConsumerGroup, _ offset: Int) -> LogRequest {
      .commit(group, member: "m1", generation: 1, offsets: [partition: offset])
    }
    trial.boot(1)
    for _ in 1...3 { #expect(try lag(after: .append(topic: "orders", key: "a", value: "v")) == 0) }
    let partition = Int(stableHash("a") % UInt64(LogBounds.partitions))
    #expect(try lag(after: .join(billing, member: "m1")) == 3)
    #expect(try lag(after: commit(billing, 2)) == 1)
    #expect(try lag(after: .join(post, member: "m1")) == 3)
    #expect(try lag(after: .append(topic: "parcels", key: "a", value: "v")) == 3)
    #expect(try lag(after: .append(topic: "orders", key: "a", value: "v")) == 4)
    #expect(try lag(after: commit(post, 4)) == 2)
    #expect(try lag(after: .retain(Partition("orders", partition), last: 0)) == 2)
    trial.crash(1)
    trial.boot(1)
    #expect(try lag(after: nil) == 2)
  }
}
