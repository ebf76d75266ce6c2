import LabKit
import Runner
import Testing

struct EngineInvariantTests {
  private static func randomCommand(_ random: inout RandomStream, now: Int) -> WorldCommand {
    let node = random.next(in: 1...3)
    let neighbor = node % 3 + 1
    let message = LinkMessage(from: node, to: neighbor, number: random.next(in: 1...12))
    let isOn = random.next(in: 0...1) == 1
    let link = LinkProfile(lossPartsPerMillion: 200_000, duplicationPartsPerMillion: 300_000)
    let request = RaftRequest.propose(Command(id: 1)).wireBytes
    return random.element(of: [
      .boot(node: node), .boot(node: node), .crash(node: node), .pause(node: node), .resume(node: node),
      .crashBetweenEffects(node: node, handler: 1, fraction: 500_000),
      .cut(from: node, to: neighbor, isOn), .setLink(from: node, to: neighbor, link),
      .request(node: node, client: 1, operation: now, atMicroseconds: now, body: request),
      .control(.hold(from: node, to: neighbor, isOn)), .control(.deliver(message)),
      .control(.drop(message)), .control(.duplicate(message)),
    ])
  }

  /// A broken invariant traps, so the worlds run in a process of their own.
  @Test func `No order of commands breaks the engine's bookkeeping`() async {
    await #expect(processExitsWith: .success) {
      for seed in UInt64(1)...200 {
        var random = RandomStream(seed: seed)
        let trial = Trial.ofToys(seed: seed)
        for _ in 0..<100 {
          trial.command(EngineInvariantTests.randomCommand(&random, now: trial.nowMicroseconds))
          try trial.advance(milliseconds: random.next(in: 0...15))
        }
      }
    }
  }
}
