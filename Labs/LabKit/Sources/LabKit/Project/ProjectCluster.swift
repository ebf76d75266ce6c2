/// What an invariant or a goal sees: all nodes at one instant, and what the clients have done.
public final class ProjectCluster<N: ProjectNode> {
  /// The nodes that are up, in the order of their ids.
  @inlinable public var nodes: [N] { running }
  /// The ids of all nodes, also those that are down.
  public var members: [NodeID] { world.configuration.members }
  /// The clients' requests so far, oldest first.
  public internal(set) var operations: [ProjectOperation<N>] = []
  /// The true time since the run began, which no node knows.
  public var now: Duration { .microseconds(world.now) }

  /// Between checks, it holds placeholders.
  @exclusivity(unchecked) @usableFromInline var running: [N] = []
  @usableFromInline let hosts: [LocalNode<N>]
  /// A bit per node that is up; the lowest is n1's.
  @exclusivity(unchecked) @usableFromInline var upMask: UInt64 = 0
  @exclusivity(unchecked) var reported: ProjectFinding?
  private unowned let world: WorldCore

  init(_ world: WorldCore) {
    self.world = world
    hosts = world.boxes.compactMap { $0.owner as? LocalNode<N> }
  }

  /// A node; nil if it is down.
  @inlinable public subscript(id: NodeID) -> N? {
    id.number >= 1 && upMask >> (id.number - 1) & 1 == 1
      ? running[(upMask & (1 << (id.number - 1) - 1)).nonzeroBitCount] : nil
  }

  /// What a node has persisted, whether it is up or down.
  public func disk(of id: NodeID) -> Disk {
    hosts.indices.contains(id.number - 1) ? world.processes[id.number - 1].disk : Disk()
  }

  /// What the node's `context.uptime` reads now; nil if it is down.
  public func uptime(of id: NodeID) -> Duration? {
    world.runningNode(id.number).map { _ in
      .microseconds(world.processes[id.number - 1].uptime(at: world.now))
    }
  }

  /// Fails the check with an explanation, and returns false: `return cluster.violation("…")`.
  ///
  /// - Parameters:
  ///   - message: What is wrong, with the values.
  ///   - nodes: The nodes involved, the wrong or stuck one first.
  ///   - subject: A key or an id. The failure screen prefers the events that touch it.
  /// - Returns: False.
  public func violation(_ message: String, nodes: [NodeID] = [], about subject: Any? = nil) -> Bool {
    reported =
      reported
      ?? ProjectFinding(message: message, nodes: nodes.map(\.number), subject: subject.map { "\($0)" })
    return false
  }

  /// Moves the nodes of `upMask` into `nodes`, or back. Copying them would take longer than most handlers.
  @inlinable func swapNodes() {
    if running.count != upMask.nonzeroBitCount {
      running = Array(repeating: hosts[0].node, count: upMask.nonzeroBitCount)
    }
    var position = 0
    for index in hosts.indices where upMask >> index & 1 == 1 {
      swap(&running[position], &hosts[index].node)
      position += 1
    }
  }
}

/// A client's request, with its reply.
public struct ProjectOperation<N: ProjectNode> {
  /// The client that sent it, counted from 1.
  public let client: Int
  /// The node that it was sent to. If that node was down, it never arrived.
  public let node: NodeID
  /// What the client asked for.
  public let request: N.Request
  /// Nil until the node replies.
  public internal(set) var reply: N.Reply?
}
