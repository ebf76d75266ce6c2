/// A client that is about to send a request.
public final class ProjectClient<N: ProjectNode> {
  /// The node that gets the request. It starts as a random one, and the workload may change it.
  public var node: NodeID
  /// The ids of all nodes.
  public let members: [NodeID]
  /// This client's last request, for following a redirect or releasing a lock.
  public let previous: ProjectOperation<N>?
  /// The client, counted from 1.
  public var id: Int { turn.client }
  /// A positive number that no other request of this run has. Use it for ids and for written values.
  public var unique: Int { turn.number }
  /// The name of the running scenario.
  public var scenario: String { turn.scenario }
  /// Whether this is one of the requests after the recovery, which must get a reply.
  public var isFinal: Bool { turn.isFinal }

  private let turn: ProjectTurn
  private var stream: RandomStream

  init(_ turn: ProjectTurn, members: [NodeID], previous: ProjectOperation<N>?) {
    self.turn = turn
    self.members = members
    self.previous = previous
    node = NodeID(turn.node)
    stream = RandomStream(seed: UInt64(truncatingIfNeeded: turn.seed))
  }

  /// A random number that depends only on the run's seed.
  public func random(in range: ClosedRange<Int>) -> Int { stream.next(in: range) }

  /// A random element of an array, which must not be empty.
  public func choice<Element>(_ elements: [Element]) -> Element { stream.element(of: elements) }
}
