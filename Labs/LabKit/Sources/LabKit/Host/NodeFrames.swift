/// What a node's process is asked to handle (node-protocol.md, "From lab").
@_spi(Checker) public enum FrameEvent: Sendable {
  /// The node starts, and finds these values on its disk.
  case start([(key: String, value: [UInt8])])
  case message(sender: Int, body: [UInt8])
  case timer(String)
  case request(Token, body: [UInt8])

  /// Appends the event's frame.
  public func write(
    uptimeMicroseconds: Int, wallMicroseconds: Int, randomSeed: UInt64, to writer: inout WireWriter
  ) {
    writer.byte(HostRequest.event.rawValue)
    writer.word(UInt64(bitPattern: Int64(uptimeMicroseconds)))
    writer.word(UInt64(bitPattern: Int64(wallMicroseconds)))
    writer.word(randomSeed)
    switch self {
    case .start(let disk):
      writer.byte(1)
      writer.unsigned(UInt64(disk.count))
      for (key, value) in disk {
        writer.text(key)
        writer.raw(value)
      }
    case .message(let sender, let body):
      writer.byte(2)
      writer.integer(sender)
      writer.raw(body)
    case .timer(let name):
      writer.byte(3)
      writer.text(name)
    case .request(let token, let body):
      writer.byte(4)
      writer.integer(token.client)
      writer.integer(token.operation)
      writer.raw(body)
    }
  }
}

/// An effect in the result frame of a node's process.
@_spi(Checker) public enum FrameEffect: Sendable, Equatable {
  /// `message` is an index into the frame's messages.
  case send(message: Int, to: Int)
  case setTimer(String, delayMicroseconds: Int)
  case cancelTimer(String)
  case persist(key: String, value: [UInt8])
  case reply(Token, body: [UInt8])
  case output(ArraySlice<UInt8>)

  fileprivate init(from reader: inout WireReader, messageCount: Int) throws(WireError) {
    switch try reader.byte() {
    case 1:
      let message = try reader.integer()
      guard (0..<messageCount).contains(message) else {
        throw .malformed(what: "a send of message \(message)", offset: reader.offset)
      }
      self = .send(message: message, to: try reader.integer())
    // A context sends no delay below zero. One from another library must not overflow the clock.
    case 2: self = .setTimer(try reader.text(), delayMicroseconds: max(0, try reader.integer()))
    case 3: self = .cancelTimer(try reader.text())
    case 4: self = .persist(key: try reader.text(), value: try reader.array())
    case 5:
      let token = Token(client: try reader.integer(), operation: try reader.integer())
      self = .reply(token, body: try reader.array())
    case 6: self = .output(try reader.raw())
    default: throw .malformed(what: "an unknown effect", offset: reader.offset)
    }
  }
}

/// Reads what a node's process answers to an event. The process is not trusted.
@_spi(Checker) public enum ResultFrame {
  /// Passes on the frame's messages and then its effects, in order, and returns its claims.
  @inline(__always) public static func read(
    _ frame: ArraySlice<UInt8>, message: (EncodedMessage) throws -> Void, effect: (FrameEffect) -> Void
  ) throws -> ArraySlice<UInt8> {
    var reader = WireReader(frame)
    guard try reader.byte() == HostAnswer.result.rawValue else {
      throw WireError.malformed(what: "a reply that is not a result", offset: 0)
    }
    let messageCount = try reader.count()
    for _ in 0..<messageCount {
      try message(EncodedMessage(kind: try reader.text(), bytes: try reader.array()))
    }
    for _ in 0..<(try reader.count()) { effect(try FrameEffect(from: &reader, messageCount: messageCount)) }
    return try reader.raw()
  }

  /// Updates a node's status from its claims, which may hold its own statuses and logs, and nothing else.
  public static func apply(claims: ArraySlice<UInt8>, of node: Int, to status: inout SIMD8<Int64>)
    throws(WireError)
  {
    var reader = WireReader(claims)
    while !reader.isAtEnd {
      let tag = try reader.byte()
      let claimant = try reader.byte()
      guard Int(claimant) == node else {
        throw .malformed(what: "n\(node) makes a claim for node \(claimant)", offset: reader.offset)
      }
      switch tag {
      case TraceTag.log.rawValue:
        _ = try reader.integer()
        for _ in 0..<(try reader.count()) {
          _ = try reader.integer()
          _ = try reader.unsigned()
        }
      case TraceTag.status.rawValue: try status.readChanges(&reader)
      default: throw .malformed(what: "a claim of kind \(tag)", offset: reader.offset)
      }
    }
  }
}
