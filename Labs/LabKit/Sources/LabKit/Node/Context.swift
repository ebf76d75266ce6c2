/// A handler's way to send, set timers, persist and reply. These effects happen after it returns, in the order of its calls.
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
    if effects.count > maxEffectsPerHandler { refuseFurtherEffects(file, line) }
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

  /// Starts a timer, which fires once after `delay` on the node's monotonic clock.
  ///
  /// If a timer with this name is running, this resets it. So a timer that is set more often than its delay never fires.
  @inlinable public mutating func setTimer(
    _ name: TimerName, after delay: Duration, file: StaticString = #fileID, line: Int = #line
  ) {
    ask(
      .setTimer(names.number(of: name.text), delayMicroseconds: max(0, wholeMicroseconds(of: delay))),
      file, line)
  }

  /// Cancels a timer, so that it does not fire unless it is set again.
  @inlinable public mutating func cancelTimer(
    _ name: TimerName, file: StaticString = #fileID, line: Int = #line
  ) {
    ask(.cancelTimer(names.number(of: name.text)), file, line)
  }

  /// Replaces the durable value under `key`, atomically, before the next effect takes place. `start` can read it after a crash.
  @inlinable public mutating func persist<Value: Codable & Sendable>(
    _ value: Value, under key: String, file: StaticString = #fileID, line: Int = #line
  ) {
    values.append(.live(value))
    ask(.persist(key: names.number(of: key), value: Int32(values.count - 1)), file, line)
  }

  /// Replies to the client request that came with `token`, in this handler or a later one.
  @inlinable public mutating func reply(
    _ reply: N.Reply, to token: Token, file: StaticString = #fileID, line: Int = #line
  ) {
    replies.append((reply, token))
    ask(.reply(Int32(replies.count - 1)), file, line)
  }

  /// Reports an event to the tests, such as a committed entry. No other node receives it.
  @inlinable public mutating func output(
    _ output: N.Output, file: StaticString = #fileID, line: Int = #line
  ) {
    outputs.append(output)
    ask(.output(Int32(outputs.count - 1)), file, line)
  }

  /// A uniformly random number in `range`. Use this instead of `Int.random(in:)`, so that a seed repeats its run.
  @inlinable public mutating func random(in range: ClosedRange<Int>) -> Int { random.next(in: range) }

  /// Runs a handler of a part: another node that is a field of this one.
  ///
  /// The part's messages, timers and persisted values become this node's, in their order; `translate` wraps a message.
  /// Its outputs and replies are returned, and this node decides what to do with them.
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

/// No handler needs more, and an endless loop would fill the memory before it reached the time limit.
@inlinable var maxEffectsPerHandler: Int { 100_000 }

@usableFromInline func refuseFurtherEffects(_ file: StaticString, _ line: Int) -> Never {
  HostMessage.tooManyEffects(maxEffectsPerHandler).trap(file: file, line: UInt(line))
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

/// The outputs and replies of a part's handler.
public struct PartResult<Part: Node>: Sendable {
  public let outputs: [Part.Output]
  public let replies: [(reply: Part.Reply, token: Token)]

  @usableFromInline init(outputs: [Part.Output], replies: [(reply: Part.Reply, token: Token)]) {
    self.outputs = outputs
    self.replies = replies
  }
}
