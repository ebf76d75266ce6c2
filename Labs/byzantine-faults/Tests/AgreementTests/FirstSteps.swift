import Agreement
import LabKit
import Testing

/// Runs your nodes in the simulator, and lets a test play the adversary. The seed determines the run.
final class Cluster<Honest: Node> {
  private let world: World<Honest.Message>
  private var reader = TraceReader()
  private var requests = 0
  /// What each node has output, by its number.
  private(set) var outputs: [Int: [Honest.Output]] = [:]

  init(size: Int, faulty: [Int] = [], seed: UInt64 = 1) throws {
    world = World(Corruptible<Honest>.self, count: size, seed: seed)
    for node in 1...size { try world.perform(.boot(node: node)) }
    for node in faulty { try tell(node, .corrupt) }
  }

  func tell(_ node: Int, _ request: Corruptible<Honest>.Request) throws {
    requests += 1
    try world.perform(
      .request(node: node, client: 1, operation: requests, atMicroseconds: world.now, body: request.wireBytes)
    )
  }

  func advance(milliseconds: Int) throws {
    _ = try world.advance(until: world.now + milliseconds * 1_000)
    try reader.read(world.takeTrace()) { [self] _, record in
      guard case .output(let node, let body) = record,
        case .output(let output) = try Corruptible<Honest>.Output(wireBytes: body)
      else { return }
      outputs[node, default: []].append(output)
    }
  }
}

struct BroadcastFirstSteps {
  let id = BroadcastID(origin: 1, number: 1)

  @Test func oneLiarCannotSplitSevenNodes() throws {
    let cluster = try Cluster<EchoBroadcast>(size: 7, faulty: [1])
    for (value, group) in [("attack", [2, 3, 4] as [NodeID]), ("retreat", [5, 6, 7])] {
      try cluster.tell(1, .send(.initial(id, value: value), to: group))
      try cluster.tell(1, .send(.echo(id, value: value), to: group))
    }
    try cluster.advance(milliseconds: 100)
    #expect(Set(cluster.outputs.values.joined()).count <= 1)
  }

  @Test func allDeliverOrNoneDoes() throws {
    let cluster = try Cluster<ReliableBroadcast>(size: 4, faulty: [1])
    // n4 hears nothing from the origin, and sees only two echoes.
    for message in [
      BroadcastMessage.initial(id, value: "attack"), .echo(id, value: "attack"), .ready(id, value: "attack"),
    ] {
      try cluster.tell(1, .send(message, to: [2, 3]))
    }
    try cluster.advance(milliseconds: 100)
    #expect(cluster.outputs.keys.sorted() == [2, 3, 4])
  }
}
