/// What the nodes of a week send to each other where the course provides some of them.
public protocol GivenMessage: NodeMessage {
  /// The nodes that a program of this name has beside it, as the first ones of its world: n1, n2, …
  static func givenNodes(beside program: String) -> [GivenNode<Self>]
}

/// A node that the course provides, in a world beside the student's.
public struct GivenNode<Message: NodeMessage>: Sendable {
  /// What it is, in a word: "log".
  public let name: String
  @usableFromInline let box: @Sendable (NodeID, [NodeID], MessageStore<Message>, NameTable) -> NodeBox

  @inlinable public init<N: Node>(_ name: String, _ type: N.Type) where N.Message == Message {
    self.init(name) { N(id: $0, members: $1) }
  }

  /// A node that is made in a way of its own. `make` is called before every start of it.
  @inlinable public init<N: Node>(_ name: String, make: @escaping @Sendable (NodeID, [NodeID]) -> N)
  where N.Message == Message {
    self.name = name
    box = { id, members, messages, names in
      LocalNode(id: id, members: members, messages: messages, names: names, make: make).box
    }
  }
}

/// A node that the course provides, whatever it sends.
public struct AnyGivenNode: Sendable {
  /// What it is, in a word: "log".
  public let name: String
  /// Makes the node as it answers frames, for a world whose nodes run in processes of their own.
  let hosted: @Sendable (NodeID, [NodeID]) -> HostedNode

  init<Message: NodeMessage>(_ node: GivenNode<Message>) {
    name = node.name
    hosted = { id, members in
      let messages = MessageStore<Message>()
      let names = NameTable()
      return HostedNode(
        box: node.box(id, members, messages, names), messages: messages, exchange: messages.exchange,
        names: names)
    }
  }
}

extension NodeProgram {
  /// Offers services that run beside nodes of the course, as the stage says.
  @inlinable public init<N: Node>(service name: String, _ type: N.Type) where N.Message: GivenMessage {
    self.init(service: name) { N(id: $0, members: $1) }
  }

  @inlinable init<N: Node>(service name: String, make: @escaping @Sendable (NodeID, [NodeID]) -> N)
  where N.Message: GivenMessage {
    let given = N.Message.givenNodes(beside: name)
    self.init(
      name, givenNodes: given.count,
      makeWorld: { Self.world(beside: given, $0, make: make) },
      // In a process of its own it is a node as any other.
      makeNode: NodeProgram(name, make: make).makeNode)
  }

  @inlinable static func world<N: Node>(
    beside given: [GivenNode<N.Message>], _ configuration: WorldConfiguration,
    make: @escaping @Sendable (NodeID, [NodeID]) -> N
  ) -> WorldCore where N.Message: GivenMessage {
    let messages = MessageStore<N.Message>()
    let names = NameTable()
    return WorldCore(configuration, messages: messages, names: names) { id, members in
      given.indices.contains(id.number - 1)
        ? given[id.number - 1].box(id, members, messages, names)
        : LocalNode(id: id, members: members, messages: messages, names: names, make: make).box
    }
  }
}

extension World where Message: GivenMessage {
  /// A world of the nodes that the course provides beside `program`, and `count` services after them, for tests beside the
  /// services' code.
  @inlinable public convenience init<N: Node>(
    service type: N.Type, as program: String, count: Int = 1, seed: UInt64
  ) where N.Message == Message {
    let given = Message.givenNodes(beside: program)
    let configuration = WorldConfiguration(
      seed: seed, nodes: given.count + count, program: program, givenNodes: given.count)
    self.init(core: NodeProgram.world(beside: given, configuration) { N(id: $0, members: $1) })
  }
}

extension World {
  /// A world of such nodes alone: n1, n2, …
  public convenience init(nodes: [GivenNode<Message>], seed: UInt64) {
    let messages = MessageStore<Message>()
    let names = NameTable()
    let configuration = WorldConfiguration(seed: seed, nodes: nodes.count, program: "given", givenNodes: 0)
    self.init(
      core: WorldCore(configuration, messages: messages, names: names) { id, members in
        nodes[id.number - 1].box(id, members, messages, names)
      })
  }
}
