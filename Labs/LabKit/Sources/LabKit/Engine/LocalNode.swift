/// A node in this process.
@usableFromInline final class LocalNode<N: Node> {
  // Handlers run one at a time, and no handler reaches its own node but through `self`.
  @exclusivity(unchecked) @usableFromInline var node: N
  @exclusivity(unchecked) @usableFromInline var recorder: ClaimRecorder
  @usableFromInline var hasStarted = false
  @usableFromInline let id: NodeID
  @usableFromInline let members: [NodeID]
  @usableFromInline let messages: MessageStore<N.Message>
  @usableFromInline let names: NameTable
  /// Makes the node as it is before its first start.
  @usableFromInline let make: @Sendable (NodeID, [NodeID]) -> N
  /// For one handler after another: it has arrays with room in them, and to make and destroy them takes time.
  @exclusivity(unchecked) @usableFromInline var context: Context<N>

  @inlinable init(
    id: NodeID, members: [NodeID], messages: MessageStore<N.Message>, names: NameTable,
    make: @escaping @Sendable (NodeID, [NodeID]) -> N
  ) {
    self.id = id
    self.members = members
    self.messages = messages
    self.names = names
    self.make = make
    node = make(id, members)
    recorder = ClaimRecorder(node: id.number)
    context = Context(
      id: id, HandlerEnvironment(uptimeMicroseconds: 0, wallMicroseconds: 0, randomSeed: 0), names: names)
  }

  @inlinable var box: NodeBox {
    NodeBox(owner: self) { try self.perform($0, $1, &$2) }
  }

  @inlinable func perform(
    _ event: NodeEvent, _ environment: HandlerEnvironment, _ result: inout HandlerResult
  ) throws {
    context.begin(environment)
    var comparesWholeLog = false
    switch event {
    case .start(let disk):
      comparesWholeLog = true
      if hasStarted { node = make(id, members) }
      hasStarted = true
      node.start(from: disk, &context)
    case .message(let slot, let isLast, let sender):
      node.receive(messages.message(slot, isLast: isLast), from: NodeID(sender), &context)
      comparesWholeLog = recorder.hasReplacedEntry(&node)
    case .timer(let name): node.timerFired(names.timer(name), &context)
    case .request(let bytes, let token):
      node.handle(try N.Request(wireBytes: bytes), replyTo: token, &context)
    }
    recorder.record(&node, comparesWholeLog: comparesWholeLog, into: &result.claims)
    result.status = recorder.status
    // From behind: the last one can be taken out, any other would be copied.
    while let message = context.messages.popLast() {
      result.slots.append(messages.store(message, names, inWords: environment.notesSources))
    }
    if result.slots.count > 1 { result.slots.reverse() }
    if !context.outputs.isEmpty {
      for output in context.outputs { result.outputs.append(encoded: output) }
      context.outputs.removeFew()
    }
    if !context.replies.isEmpty {
      for (reply, token) in context.replies { result.replies.append((reply.wireBytes, token)) }
      context.replies.removeFew()
    }
    // Swapped and not assigned: to count an array's owners up and down takes longer than to fill it.
    swap(&context.effects, &result.effects)
    swap(&context.values, &result.values)
    if environment.notesSources { swap(&context.sources, &result.sources) }
  }
}
