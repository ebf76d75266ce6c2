import Chaos
import LabKit
import Testing

/// Runs your supervisor, the provided instances and the store in the simulator. The seed determines the run.
final class SupervisorCluster {
  let world: World<HealingMessage>
  let supervisor = 5
  /// The instances that your supervisor suspects.
  private(set) var suspected: Set<Int> = []
  /// The numbers issued to clients, in order.
  private(set) var numbers: [Int] = []
  /// How many replies the instances have sent, including `.elsewhere`.
  private(set) var answers = 0
  private(set) var isUpgraded = false
  private var statuses: [Int: InstanceStatus] = [:]
  private var requests = 0
  private var reader = TraceReader()

  /// Starts all nodes at the same instant.
  init(seed: UInt64 = 1) throws {
    world = World(service: Supervisor.self, as: "supervisor", seed: seed)
    for node in 1...supervisor { try world.perform(.boot(node: node)) }
  }

  func advance(milliseconds: Int) throws {
    _ = try world.advance(until: world.now + milliseconds * 1_000)
    try reader.read(world.takeTrace()) { [self] _, record in
      switch record {
      case .output(_, let body):
        switch try Suspicion(wireBytes: body) {
        case .suspected(let node): suspected.insert(node.number)
        case .trusted(let node): suspected.remove(node.number)
        }
      case .status(let node, let fields) where (2..<supervisor).contains(node):
        statuses[node] = InstanceStatus(fields: fields)
      case .replied(let node, _, _, true, _) where node == supervisor: isUpgraded = true
      case .replied(_, _, _, true, let body):
        answers += 1
        if case .number(let number) = try NumberReply(wireBytes: body) { numbers.append(number) }
      default: return
      }
    }
  }

  /// The primary with the highest epoch; nil if there is no primary.
  var primary: Int? { statuses.filter { $0.value.epoch > 0 }.max { $0.value.epoch < $1.value.epoch }?.key }

  var versions: [Int] { statuses.sorted { $0.key < $1.key }.map(\.value.version) }

  private func hand(_ request: some WireValue, to node: Int) throws {
    requests += 1
    try world.perform(
      .request(
        node: node, client: 1, operation: requests, atMicroseconds: world.now, body: request.wireBytes))
  }

  /// Sends `clients` requests for a number to an instance.
  func ask(_ instance: Int, clients: Int = 1) throws {
    for _ in 0..<clients { try hand(NumberRequest(), to: instance) }
  }

  /// Asks the supervisor to upgrade all instances.
  func upgrade(to version: Int) throws { try hand(UpgradeRequest(to: version), to: supervisor) }

  func crash(_ node: Int) throws {
    try world.perform(.crash(node: node))
    statuses[node] = nil
  }

  /// Briefly resumes an instance that shares a host: it sends one heartbeat and is paused again.
  func giveTurn(to instance: Int) throws {
    try world.perform(.resume(node: instance))
    try advance(milliseconds: 10)
    try world.perform(.pause(node: instance))
  }
}
