/// The messages under way, by slot, without their type: how many copies of each are still to arrive, and its kind.
@usableFromInline class MessageSlots {
  @exclusivity(unchecked) private(set) var kinds: [Int32] = []
  @exclusivity(unchecked) private var uses: [Int32] = []
  @exclusivity(unchecked) private var free: [Int32] = []
  /// The copies of all messages that have neither arrived nor been lost.
  @exclusivity(unchecked) private(set) var copiesInFlight: Int = 0
  /// The count of uses that marks a free slot.
  private static var unused: Int32 { -1 }
  /// If set, the kind of every message in a run that is not drawn.
  @exclusivity(unchecked) @usableFromInline final var commonKind: Int32?

  @usableFromInline init() {}

  /// A slot for a message of a kind that nobody waits for yet.
  @usableFromInline final func newSlot(kind: Int32) -> Int32 {
    if let slot = free.popLast() {
      kinds[Int(slot)] = kind
      uses[Int(slot)] = 0
      return slot
    }
    kinds.append(kind)
    uses.append(0)
    return Int32(kinds.count - 1)
  }

  final func kind(_ slot: Int32) -> Int32 { kinds[Int(slot)] }

  final func retain(_ slot: Int32) {
    precondition(uses[Int(slot)] != Self.unused)
    uses[Int(slot)] += 1
    copiesInFlight += 1
  }

  /// Counts an arrival. True if it was the last: the slot is free, and what lies in it may be taken out.
  final func consume(_ slot: Int32) -> Bool {
    precondition(uses[Int(slot)] > 0)
    uses[Int(slot)] -= 1
    copiesInFlight -= 1
    guard uses[Int(slot)] == 0 else { return false }
    freeEmptied(slot)
    return true
  }

  /// Frees a slot whose message was taken out.
  final func freeEmptied(_ slot: Int32) {
    // A slot is freed once, and only when no copy of its message is in flight.
    precondition(uses[Int(slot)] == 0)
    uses[Int(slot)] = Self.unused
    free.append(slot)
  }

  /// Counts an arrival that nobody looks at.
  final func release(_ slot: Int32) {
    if consume(slot) { discard(slot) }
  }

  /// Frees a slot that nobody waits for.
  final func releaseIfUnused(_ slot: Int32) {
    precondition(uses[Int(slot)] != Self.unused)
    guard uses[Int(slot)] == 0 else { return }
    freeEmptied(slot)
    discard(slot)
  }

  @usableFromInline func discard(_ slot: Int32) { fatalError("message slots without messages") }
  /// The message in a slot, for reflection.
  @usableFromInline func value(_ slot: Int32) -> Any { fatalError("message slots without messages") }
  /// The message as it travels between two processes.
  @usableFromInline func bytes(_ slot: Int32) throws -> [UInt8] {
    fatalError("message slots without messages")
  }
}

/// The messages under way, by slot.
@usableFromInline final class MessageStore<Message: NodeMessage>: MessageSlots {
  @exclusivity(unchecked) @usableFromInline var messages: [Message?] = []
  /// The messages that came as bytes last, in no order, and beside them their bytes.
  @exclusivity(unchecked) @usableFromInline var latest: [Message] = []
  @exclusivity(unchecked) @usableFromInline var latestBytes: [[UInt8]] = []
  @exclusivity(unchecked) @usableFromInline var oldest = 0

  @inlinable override init() { super.init() }

  /// With `inWords`, its kind says also what it says.
  @inlinable func store(_ message: consuming Message, _ names: NameTable, inWords: Bool = false) -> Int32 {
    let kind =
      if let commonKind, !inWords { commonKind } else {
        names.number(of: inWords ? message.words : message.kind)
      }
    return store(message, kind: kind)
  }

  @inlinable func store(_ message: consuming Message, kind: Int32) -> Int32 {
    let slot = newSlot(kind: kind)
    if Int(slot) == messages.count {
      messages.append(message)
    } else {
      messages[Int(slot)] = message
    }
    return slot
  }

  /// The message in a slot, taken out of it if nobody else waits for it.
  @inlinable func message(_ slot: Int32, isLast: Bool) -> Message {
    guard let message = isLast ? messages[Int(slot)].take() : messages[Int(slot)] else {
      fatalError("no message in slot \(slot)")
    }
    return message
  }

  @inlinable override func discard(_ slot: Int32) { messages[Int(slot)] = nil }

  @inlinable override func value(_ slot: Int32) -> Any { message(slot, isLast: false) }

  @inlinable override func bytes(_ slot: Int32) throws -> [UInt8] {
    let message = message(slot, isLast: false)
    return try (message as? EncodedMessage)?.bytes ?? WireCodec.encode(message)
  }

  /// What a node in a process of its own does with messages.
  @inlinable var exchange: MessageExchange {
    MessageExchange(
      take: { try $1.encode(self.message($0, isLast: true), remembering: $2, into: &$3) },
      store: { try self.store(encoded: $0, by: $1) })
  }

  /// Stores a message that has arrived. Its kind mattered when it was sent: here nobody asks for it.
  @inlinable func store(encoded bytes: ArraySlice<UInt8>, by coder: WireCoder) throws -> Int32 {
    // A leader's followers answer alike, and so the same bytes come again and again.
    for position in latestBytes.indices where latestBytes[position][...] == bytes {
      return store(latest[position], kind: 0)
    }
    let kept: [UInt8] = bytes.withUnsafeBufferPointer(Array.init)
    let message = try coder.decode(Message.self, from: kept)
    if latest.count < 4 {
      latest.append(message)
      latestBytes.append(kept)
    } else {
      latest[oldest] = message
      latestBytes[oldest] = kept
      oldest = (oldest + 1) % latest.count
    }
    return store(message, kind: 0)
  }
}

/// Messages of a type that is erased, as bytes. They are closures for the same reason as those of a `NodeBox`.
@usableFromInline struct MessageExchange {
  /// Takes a message out of its slot, and adds it to a frame.
  let take: (Int32, WireCoder, WireMemory, inout WireWriter) throws -> Void
  /// Puts a message into a new slot.
  let store: (ArraySlice<UInt8>, WireCoder) throws -> Int32

  @usableFromInline init(
    take: @escaping (Int32, WireCoder, WireMemory, inout WireWriter) throws -> Void,
    store: @escaping (ArraySlice<UInt8>, WireCoder) throws -> Int32
  ) {
    self.take = take
    self.store = store
  }
}
