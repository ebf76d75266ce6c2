import Foundation
import LabKit
import Localization
import NIOCore
import NIOPosix
import Platform
import Synchronization

/// A student's nodes as real processes, in real time.
///
/// Messages between nodes pass through this process, which can hurt them. Every node has a thread, which hands its process one
/// event after the other.
public final class LiveCluster: Sendable {
  /// How long a client waits for a node's answer.
  private static let patience = TimeAmount.seconds(5)

  public let plan: ClusterPlan
  package let nodes: [LiveNode]
  let chronicle = Chronicle()
  let network = Mutex(LiveNetwork())
  /// Told when a node has come up or gone down.
  private let nodeListener = Mutex<(@Sendable (LiveNode) -> Void)?>(nil)
  private let running = Mutex(0)
  private let isEnding = Atomic(false)

  /// Makes the cluster; no node runs yet.
  public init(_ plan: ClusterPlan) {
    self.plan = plan
    nodes = (1...plan.nodeCount).map { LiveNode(number: $0) }
  }

  /// Starts every node, each with an empty disk.
  public func start() throws {
    let files = FileManager.default
    try? files.removeItem(at: plan.folder)
    try files.createDirectory(at: plan.folder, withIntermediateDirectories: true)
    for node in nodes {
      running.withLock { $0 += 1 }
      let thread = Thread { [self] in
        do { try NodeWorker(node, in: self).work() } catch {
          node.update { $0.trouble = "\(error)" }
          nodeChanged(node, isTrouble: true) { "\($0) is down: \(error)" }
        }
        running.withLock { $0 -= 1 }
      }
      thread.name = "n\(node.number)"
      thread.start()
      node.mailbox.put(.start)
    }
  }

  /// Ends every node, and returns when their processes are gone.
  public func stop() {
    for node in nodes { node.mailbox.put(.leave) }
    while running.withLock({ $0 > 0 }) { Thread.sleep(forTimeInterval: 0.001) }
  }

  /// Asks whoever runs the cluster to end it.
  package func end() { isEnding.store(true, ordering: .relaxed) }

  /// Whether somebody has asked for the end.
  public var shallEnd: Bool { isEnding.load(ordering: .relaxed) }

  /// What has happened after that event.
  public func events(after number: Int) -> [Chronicle.Event] {
    chronicle.news(afterEvent: number, afterMessage: .max).events
  }

  /// The node of that number, counted from 1; nil if there is none, whatever the number.
  package func node(numbered number: Int) -> LiveNode? {
    (1...nodes.count).contains(number) ? nodes[number - 1] : nil
  }

  // MARK: What nodes do

  func send(_ kind: String, _ body: [UInt8], from sender: Int, to addressee: Int) {
    guard let receiver = plan.placements[sender - 1].clusterNumber(of: addressee),
      let reader = node(numbered: receiver),
      let knownSender = plan.placements[receiver - 1].ownNumber(of: sender)
    else { return }
    let link = LiveNetwork.Link(from: sender, to: receiver)
    let fate = network.withLock { $0.fate(of: link, chance: .random(in: 0..<100)) }
    switch fate {
    case .cut: chronicle.note(kind, from: sender, to: receiver, .cut)
    case .lost: chronicle.note(kind, from: sender, to: receiver, .lost)
    case .delivered(let delay):
      let isHeard = reader.mailbox.put(
        .message(sender: knownSender, body: body), dueMicroseconds: Clock.uptimeMicroseconds + delay)
      chronicle.note(
        kind, from: sender, to: receiver, isHeard ? .delivered : .unheard, afterMicroseconds: delay)
    }
  }

  func nodeChanged(_ node: LiveNode, isTrouble: Bool = false, message: (_ name: String) -> Text) {
    let service = plan.placements[node.number - 1].service.map { " (\($0))" } ?? ""
    chronicle.note(isTrouble ? .trouble : .process, message("n\(node.number)\(service)"), node: node.number)
    nodeListener.withLock { $0 }?(node)
  }

  func claimsChanged(_ node: LiveNode, from before: [Int], to now: [Int]) {
    guard plan.kind(of: node.number) == ClusterPlan.member,
      let words = plan.service.change(from: before, to: now)
    else { return }
    chronicle.note(.status, "n\(node.number) \(words)", node: node.number)
  }

  /// From now on `listener` is told when a node has come up or gone down.
  func listen(_ listener: @escaping @Sendable (LiveNode) -> Void) { nodeListener.withLock { $0 = listener } }

  // MARK: Asking nodes

  /// A node's answer to a request; nil if the node is down, dies meanwhile, or says nothing.
  package func ask<Reply: WireValue>(_ node: Int, _ request: some WireValue) async -> Reply? {
    let bytes: [UInt8]? = await withCheckedContinuation { continuation in
      let asker = Mutex<CheckedContinuation<[UInt8]?, Never>?>(continuation)
      let tellOnce: ReplyHandler = { bytes in asker.withLock { $0.take() }?.resume(returning: bytes) }
      let limit = MultiThreadedEventLoopGroup.singleton.next().scheduleTask(
        in: Self.patience
      ) { tellOnce(nil) }
      nodes[node - 1].request(request.wireBytes) { answer in
        limit.cancel()
        tellOnce(answer)
      }
    }
    return bytes.flatMap { try? Reply(wireBytes: $0) }
  }
}
