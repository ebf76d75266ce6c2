extension NodeHost {
  /// The main function of an exercise.
  public static func run(exercise programs: [NodeProgram]) -> Never { run(programs) }
}

extension NodeProgram {
  /// Offers the nodes of an exercise's program.
  @inlinable public init<N: ExerciseNode>(exercise name: String, _ type: N.Type) {
    self.init(
      exercise: name, make: { N(id: $0, members: $1) },
      decode: { try $1.decode(N.Message.self, from: $0.bytes) })
  }

  /// - Parameter decode: Reads a message that a provided node has sent.
  @inlinable init<N: Node>(
    exercise name: String, make: @escaping @Sendable (NodeID, [NodeID]) -> N,
    decode: @escaping (EncodedMessage, WireCoder) throws -> N.Message
  ) {
    self.init(
      name,
      makeWorld: { configuration in
        let messages = MessageStore<N.Message>()
        let names = NameTable()
        return WorldCore(configuration, messages: messages, names: names) { id, members in
          id.number <= configuration.givenNodes
            ? ProvidedNodeLink.box(of: id, messages: messages, names: names, decode: decode)
            : LocalNode(id: id, members: members, messages: messages, names: names, make: make).box
        }
      }, makeNode: NodeProgram(name, make: make).makeNode)
  }

  /// An exercise's program in a foreign runtime.
  static func foreign(exercise name: String) -> NodeProgram {
    NodeProgram(
      exercise: name, make: { ForeignNode<ForeignExerciseMessage>(id: $0, members: $1, program: name) },
      decode: { ForeignExerciseMessage(kind: $0.kind, foreignBytes: $0.bytes, coder: $1) })
  }
}

/// Unlike `ForeignData`, it is encoded without a length, so that provided nodes get the same bytes from every language.
struct ForeignExerciseMessage: ForeignMessage, WireValue {
  private(set) var kind: String = ""
  private let body: ForeignBody

  init(kind: String, foreignBytes: [UInt8], coder: WireCoder) {
    self.kind = kind
    body = ForeignBody(bytes: foreignBytes)
  }

  init(from reader: inout WireReader) { body = ForeignBody(from: &reader) }

  func write(to writer: inout WireWriter) { body.write(to: &writer) }

  func foreignBytes(coder: WireCoder) -> [UInt8] { body.bytes }

  /// The value that it encodes, for screens.
  var described: Any {
    ForeignValue.described(by: .describeValue, node: ForeignRuntime.lastStartedNode, body: body.bytes)
  }
}
