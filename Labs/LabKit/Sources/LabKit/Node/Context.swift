/// How a handler acts on the world while it runs. What it asks for happens after it has returned, in the same order.
public struct Context<N: Node>: ~Copyable {
  /// This node.
  public let id: NodeID
  @usableFromInline var environment: HandlerEnvironment
  @usableFromInline var random: RandomStream
  @usableFromInline let names: NameTable
  /// What the handler asked for, in order.
  @usableFromInline var effects: [Effect] = []
  /// Where the handler asked for each effect, if that is wanted.
  @usableFromInline var sources: [EffectSource] = []
  @usableFromInline var messages: [N.Message] = []
  @usableFromInline var values: [StoredValue] = []
  @usableFromInline var outputs: [N.Output] = []
  @usableFromInline var replies: [(reply: N.Reply, token: Token)] = []

  /// Nothing is asked for yet.
  @inlinable init(id: NodeID, _ environment: HandlerEnvironment, names: NameTable) {
    self.id = id
    self.environment = environment
    random = RandomStream(seed: environment.randomSeed)
    self.names = names
  }

  /// Another handler begins. What the one before has asked for was taken out, and the room for it is used again.
  @inlinable mutating func begin(_ environment: HandlerEnvironment) {
    self.environment = environment
    random = RandomStream(seed: environment.randomSeed)
  }

  /// Time since this process started, by its own monotonic clock. Timers follow this clock.
  public var uptime: Duration { .microseconds(environment.uptimeMicroseconds) }
  /// The node's wall clock: time since 1970. It may be wrong, and it may jump.
  public var wall: Duration { .microseconds(environment.wallMicroseconds) }

  // Every effect is told where in the student's code it was asked for, so that a failing run can be shown beside its lines.
  @inlinable mutating func ask(_ effect: Effect, _ file: StaticString, _ line: Int) {
    effects.append(effect)
    if environment.notesSources { sources.append(EffectSource(file: file, line: line)) }
  }

  /// Sends a message. It may arrive late, twice, out of order or never.
  @inlinable public mutating func send(
    _ message: N.Message, to receiver: NodeID, file: StaticString = #fileID, line: Int = #line
  ) {
    messages.append(message)
    ask(
      .send(message: Int32(messages.count - 1), to: Int32(truncatingIfNeeded: receiver.number)), file, line)
  }

  /// Sends one message to several nodes.
  @inlinable public mutating func send(
    _ message: N.Message, to receivers: some Sequence<NodeID>, file: StaticString = #fileID,
    line: Int = #line
  ) {
    messages.append(message)
    let position = Int32(messages.count - 1)
    for receiver in receivers {
      ask(.send(message: position, to: Int32(truncatingIfNeeded: receiver.number)), file, line)
    }
  }

  /// Lets a timer run out after a time on the node's monotonic clock. A timer of this name that still runs is moved.
  @inlinable public mutating func setTimer(
    _ name: TimerName, after delay: Duration, file: StaticString = #fileID, line: Int = #line
  ) {
    ask(
      .setTimer(names.number(of: name.text), delayMicroseconds: max(0, wholeMicroseconds(of: delay))),
      file, line)
  }

  /// Stops a timer. Its `timerFired` will not come, unless it is set again.
  @inlinable public mutating func cancelTimer(
    _ name: TimerName, file: StaticString = #fileID, line: Int = #line
  ) {
    ask(.cancelTimer(names.number(of: name.text)), file, line)
  }

  /// Replaces the durable value under `key`, atomically, before the next effect takes place.
  @inlinable public mutating func persist<Value: Codable & Sendable>(
    _ value: Value, under key: String, file: StaticString = #fileID, line: Int = #line
  ) {
    values.append(.live(value))
    ask(.persist(key: names.number(of: key), value: Int32(values.count - 1)), file, line)
  }

  /// Answers a client.
  @inlinable public mutating func reply(
    _ reply: N.Reply, to token: Token, file: StaticString = #fileID, line: Int = #line
  ) {
    replies.append((reply, token))
    ask(.reply(Int32(replies.count - 1)), file, line)
  }

  /// Announces something to whoever watches this node.
  @inlinable public mutating func output(
    _ output: N.Output, file: StaticString = #fileID, line: Int = #line
  ) {
    outputs.append(output)
    ask(.output(Int32(outputs.count - 1)), file, line)
  }

  /// A number of `range`, each as likely. The node's only source of chance.
  @inlinable public mutating func random(in range: ClosedRange<Int>) -> Int { random.next(in: range) }

  /// Runs a handler of a part, another node that this one is made of.
  ///
  /// The part's messages, timers and persisted values become this node's, in their order; `translate` wraps a message.
  /// Its outputs and replies are returned: what becomes of them is for this node to say.
  @inlinable public mutating func run<Part: Node>(
    _ part: inout Part, translating translate: (Part.Message) -> N.Message,
    _ handler: (inout Part, inout Context<Part>) -> Void
  ) -> PartResult<Part> {
    var inner = Context<Part>(id: id, environment, names: names)
    inner.random = RandomStream(seed: random.next())
    let (firstEffect, firstMessage) = (effects.count, Int32(messages.count))
    swapLists(with: &inner)
    handler(&part, &inner)
    swapLists(with: &inner)
    for message in inner.messages { messages.append(translate(message)) }
    adoptEffects(from: firstEffect, firstMessage: firstMessage)
    return PartResult(outputs: inner.outputs, replies: inner.replies)
  }

  /// A part writes on in those lists of its node that are the same for every type of node: they have room already.
  @inlinable mutating func swapLists<Part: Node>(with other: inout Context<Part>) {
    swap(&effects, &other.effects)
    swap(&sources, &other.sources)
    swap(&values, &other.values)
  }

  /// Makes the effects that a part has added this node's own, but for its replies and outputs.
  @inlinable mutating func adoptEffects(from first: Int, firstMessage: Int32) {
    var end = first
    for position in first..<effects.count {
      switch effects[position] {
      case .reply, .output: continue
      case .send(let message, let receiver):
        effects[end] = .send(message: firstMessage + message, to: receiver)
      case .setTimer, .cancelTimer, .persist: effects[end] = effects[position]
      }
      if environment.notesSources { sources[end] = sources[position] }
      end += 1
    }
    effects.removeLast(effects.count - end)
    if environment.notesSources { sources.removeLast(sources.count - end) }
  }
}

/// A time in whole microseconds, rounded towards zero.
@usableFromInline func wholeMicroseconds(of duration: Duration) -> Int {
  #if compiler(>=6.2)
    // Ordinary times fit a word, and its division is many times faster than that of 128 bits.
    if let attoseconds = UInt64(exactly: duration.attoseconds) { return Int(attoseconds / 1_000_000_000_000) }
  #endif
  let parts = duration.components
  return Int(parts.seconds) &* 1_000_000 &+ Int(parts.attoseconds / 1_000_000_000_000)
}

/// What a part's handler announced and answered.
public struct PartResult<Part: Node>: Sendable {
  public let outputs: [Part.Output]
  public let replies: [(reply: Part.Reply, token: Token)]

  @usableFromInline init(outputs: [Part.Output], replies: [(reply: Part.Reply, token: Token)]) {
    self.outputs = outputs
    self.replies = replies
  }
}
