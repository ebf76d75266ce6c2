import LabKit

/// Something that happens to a node.
enum NodeEvent: Sendable {
  /// It starts, and finds this on its disk.
  case start([(key: String, value: [UInt8])])
  case message(sender: Int, body: [UInt8])
  case timer(String)
  case request(Token, body: [UInt8])

  /// The event as a node's process reads it (node-protocol.md, "From lab").
  func frame(uptimeMicroseconds: Int, wallMicroseconds: Int, randomSeed: UInt64) -> [UInt8] {
    var writer = WireWriter()
    writer.byte(HostRequest.event.rawValue)
    for word in [UInt64(uptimeMicroseconds), UInt64(wallMicroseconds), randomSeed] {
      withUnsafeBytes(of: word.littleEndian) { writer.bytes.append(contentsOf: $0) }
    }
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
    return writer.bytes
  }
}

/// Something that a node's handler asked for.
enum NodeEffect: Sendable, Equatable {
  case send(kind: String, body: [UInt8], to: Int)
  case setTimer(String, delayMicroseconds: Int)
  case cancelTimer(String)
  case persist(key: String, value: [UInt8])
  case reply(Token, body: [UInt8])
  case output([UInt8])
}

/// What came of one handler: its effects in their order, and what the node claims about itself now.
struct NodeResult {
  private(set) var effects: [NodeEffect] = []

  /// Reads a result frame, and brings `fields`, the node's eight claims, up to date.
  init(frame: ArraySlice<UInt8>, fields: inout [Int]) throws(WireError) {
    var reader = WireReader(frame)
    guard try reader.byte() == HostAnswer.result.rawValue else {
      throw .malformed(what: "a reply that is not a result", offset: 0)
    }
    var messages: [(kind: String, body: [UInt8])] = []
    for _ in 0..<(try reader.count()) { messages.append((try reader.text(), try reader.array())) }
    for _ in 0..<(try reader.count()) { effects.append(try Self.effect(from: &reader, messages)) }
    var claims = WireReader(try reader.raw())
    while !claims.isAtEnd { try Self.read(claim: &claims, into: &fields) }
  }

  private static func effect(
    from reader: inout WireReader, _ messages: [(kind: String, body: [UInt8])]
  ) throws(WireError) -> NodeEffect {
    switch try reader.byte() {
    case 1:
      let position = try reader.integer()
      guard messages.indices.contains(position) else {
        throw .malformed(what: "a send of message \(position)", offset: reader.offset)
      }
      let message = messages[position]
      return .send(kind: message.kind, body: message.body, to: try reader.integer())
    case 2: return .setTimer(try reader.text(), delayMicroseconds: try reader.integer())
    case 3: return .cancelTimer(try reader.text())
    case 4: return .persist(key: try reader.text(), value: try reader.array())
    case 5:
      let token = Token(client: try reader.integer(), operation: try reader.integer())
      return .reply(token, body: try reader.array())
    case 6: return .output(try reader.array())
    default: throw .malformed(what: "an unknown effect", offset: reader.offset)
    }
  }

  /// A status or a log. What the log holds is not looked at here.
  private static func read(claim reader: inout WireReader, into fields: inout [Int]) throws(WireError) {
    let tag = try reader.byte()
    _ = try reader.byte()
    switch tag {
    case TraceTag.status.rawValue:
      let mask = try reader.byte()
      for field in fields.indices where mask & (1 << UInt8(field)) != 0 {
        fields[field] = try reader.integer()
      }
    case TraceTag.log.rawValue:
      _ = try reader.integer()
      for _ in 0..<(try reader.count()) {
        _ = try reader.integer()
        _ = try reader.unsigned()
      }
    default: throw .malformed(what: "a claim of kind \(tag)", offset: reader.offset)
    }
  }
}
