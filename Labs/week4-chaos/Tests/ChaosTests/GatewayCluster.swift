import Chaos
import LabKit
import Testing

/// Runs your gateway and the provided instances in the simulator. The seed determines the run.
final class GatewayCluster {
  let world: World<PageMessage>
  let gateway = 7
  /// The answers that the instances have sent, in order.
  private(set) var served: [ServedPiece] = []
  private var pages: [Int: (page: Page, at: Int)] = [:]
  private var requests = 0
  private var reader = TraceReader()

  /// Starts all nodes at the same instant.
  init(seed: UInt64 = 1) throws {
    world = World(service: Gateway.self, as: "gateway", seed: seed)
    for node in 1...gateway { try world.perform(.boot(node: node)) }
  }

  func advance(milliseconds: Int) throws {
    _ = try world.advance(until: world.now + milliseconds * 1_000)
    try reader.read(world.takeTrace()) { [self] time, record in
      switch record {
      case .replied(let node, _, let request, true, let body) where node == gateway:
        pages[request] = (try Page(wireBytes: body), time)
      case .output(_, let body): served.append(try ServedPiece(wireBytes: body))
      default: return
      }
    }
  }

  private func hand(_ request: some WireValue, to node: Int) throws -> Int {
    requests += 1
    try world.perform(
      .request(
        node: node, client: 1, operation: requests, atMicroseconds: world.now, body: request.wireBytes))
    return requests
  }

  /// Sets how these instances behave from now on.
  func setMood(of instances: [NodeID], _ mood: InstanceMood) throws {
    for instance in instances { _ = try hand(mood, to: instance.number) }
    try advance(milliseconds: 1)
  }

  /// Requests a page, and returns a number to pass to `page(of:)`.
  func begin(_ user: String) throws -> Int { try hand(PageRequest(user: user), to: gateway) }

  /// The reply to a request; nil if there is none yet.
  func page(of request: Int) -> Page? { pages[request]?.page }

  /// Requests a page and waits until the client's deadline.
  func ask(_ user: String) throws -> (page: Page, milliseconds: Int)? {
    let (request, start) = (try begin(user), world.now)
    try advance(milliseconds: GatewayBounds.limitMilliseconds)
    return pages[request].map { ($0.page, ($0.at - start) / 1_000) }
  }
}

extension Page {
  /// The parts that the gateway marked as fresh.
  var freshParts: [PagePart] {
    PagePart.allCases.filter { if case .fresh = self[$0] { true } else { false } }
  }
}
