/// Runs single handlers of a world's nodes from any state that they have had, for `lab explore`.
final class Stepper {
  private struct Tagged<Tag: Hashable, Value: Hashable>: Hashable {
    let tag: Tag
    let value: Value
  }

  /// Reflection is slow, so only the first calls and then one in so many are examined.
  private static let sample: (first: Int, period: Int) = (300, 97)

  private let world: WorldCore
  private let nodes: [any SteppedNode]
  private var states: ValueInterner<Tagged<Int, AnyHashable>> = ValueInterner()
  /// The call that first led to each state. A foreign node cannot be copied, so it is restored by repeating these.
  private var origins: [HandlerCall] = []
  /// The state that each node has now.
  private var current: [Int?]
  private var messages: ValueInterner<AnyHashable> = ValueInterner()
  private var encodings: ValueInterner<Tagged<ObjectIdentifier, [UInt8]>> = ValueInterner()
  private var persisted: [StoredValue] = []
  private var result: HandlerResult = HandlerResult()
  private var calls: Int = 0

  init(_ world: WorldCore) {
    self.world = world
    nodes = world.boxes.compactMap { $0.owner as? any SteppedNode }
    current = nodes.map { _ in nil }
  }

  func answer(_ reader: inout WireReader, into writer: inout WireWriter) throws {
    switch ExplorationQuery(rawValue: try reader.byte()) {
    case .step: writer.coded(try step(reader.coded()))
    case .invariants: writer.coded(try checkInvariants(reader.coded()))
    case .script:
      world.schedule(try reader.coded() as ScriptedEvent)
      writer.coded(true)
    case nil: throw WireError.malformed(what: "an unknown request", offset: reader.offset)
    }
  }

  private func step(_ call: HandlerCall) throws -> HandlerReport {
    if let state = call.state { try restore(state, of: call.node) }
    let sent = try run(call).map { messages.id(of: $0) }
    let node = nodes[call.node - 1]
    var fingerprint = ForeignRuntime.current?.call(.fingerprint, node: call.node)
    let value = (fingerprint?.bytes()).map { AnyHashable(Array($0)) } ?? node.snapshot
    let state = states.id(of: Tagged(tag: call.node, value: value))
    let isNew = state == origins.count
    if isNew { origins.append(call) }
    current[call.node - 1] = state
    var problem: HandlerReport.Problem?
    if fingerprint == nil, calls < Self.sample.first || calls.isMultiple(of: Self.sample.period) {
      problem =
        isNew
        ? .sharing(in: value.base) : .difference(between: value.base, and: states.values[state].value.base)
    }
    return HandlerReport(
      state: state, claims: isNew ? node.allClaims() : nil,
      actions: try result.effects.map { try action($0, sent: sent) },
      problem: problem)
  }

  private func restore(_ state: Int, of node: Int) throws {
    if ForeignRuntime.current == nil {
      nodes[node - 1].snapshot = states.values[state].value
    } else {
      let path = sequence(first: state) { [origins] in origins[$0].state }.prefix { $0 != current[node - 1] }
      for step in path.reversed() { _ = try run(origins[step]) }
    }
    current[node - 1] = state
  }

  /// Leaves the effects in `result`, and returns the messages.
  private func run(_ call: HandlerCall) throws -> [AnyHashable] {
    let node = nodes[call.node - 1]
    let event: NodeEvent
    switch call.event {
    case .start(let values): event = .start(disk(values))
    case .timer(let name): event = .timer(world.names.number(of: name))
    case .request(let body, let token): event = .request(try world.requestBody(in: body), token)
    case .message(let id, let sender):
      guard let slot = node.store(messages.values[id]) else {
        throw WireError.malformed(what: "an unknown event", offset: 0)
      }
      event = .message(slot: slot, isLast: true, from: sender)
    }
    calls += 1
    world.willCall?(call.node, calls)
    result.removeAll()
    try world.boxes[call.node - 1].perform(
      event, call.clock.environment(of: call.node, notesSources: false), &result)
    return result.slots.map(node.takeMessage)
  }

  private func disk(_ values: [String: Int]) -> Disk {
    values.sorted { $0.key < $1.key }.reduce(into: Disk()) { $0.set(persisted[$1.value], under: $1.key) }
  }

  private func action(_ effect: Effect, sent: [Int]) throws -> HandlerReport.Action {
    switch effect {
    case .send(let message, let receiver): .send(id: sent[Int(message)], to: Int(receiver))
    case .setTimer(let name, let delay): .setTimer(name: world.names.text(name), delay: delay)
    case .cancelTimer(let name): .cancelTimer(name: world.names.text(name))
    case .persist(let key, let value):
      .persist(key: world.names.text(key), value: try id(of: result.values[Int(value)]))
    case .reply(let index):
      .reply(body: result.replies[Int(index)].body, token: result.replies[Int(index)].token)
    case .output(let index): .output(body: Array(result.outputs[Int(index)]))
    }
  }

  private func id(of stored: StoredValue) throws -> Int {
    let type: Any.Type = if case .live(let value) = stored { Swift.type(of: value) } else { Never.self }
    let id = encodings.id(of: Tagged(tag: ObjectIdentifier(type), value: try stored.bytes()))
    if id == persisted.count { persisted.append(stored) }
    return id
  }

  private func checkInvariants(_ call: InvariantCall) throws -> Int? {
    for index in nodes.indices {
      try restore(call.states[index], of: index + 1)
      world.pose(index, disk: disk(call.disks[index]), uptime: call.uptimes[index])
    }
    // `lab` takes a program for hung unless the count of calls advances.
    world.willCall?(1, calls)
    return try world.monitor?.memory(after: call, in: world)
  }
}
