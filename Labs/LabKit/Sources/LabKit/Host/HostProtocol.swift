/// What `lab` asks of a hosted process. The first byte of a frame.
public enum HostRequest: UInt8, Sendable {
  case makeWorld = 1
  case run = 2
  case makeNode = 10
  case event = 11
}

/// What a hosted process answers. The first byte of a frame.
public enum HostAnswer: UInt8, Sendable {
  case hello = 1
  case batch = 2
  case trouble = 3
  case result = 11
  case notImplemented = 250
}

/// The version of the frames between `lab` and a hosted process. It rises with every incompatible change.
public let hostProtocolVersion = 9

/// A message as bytes: what a world knows of it when its nodes run in processes of their own.
public struct EncodedMessage: NodeMessage {
  public let kind: String
  public let bytes: [UInt8]
}

/// How a world reaches the processes of its nodes. Nodes are counted from 1.
public struct RemoteProcesses {
  /// Makes a node's process ready, before each of its starts.
  public var boot: (_ node: Int) throws -> Void
  /// Hands a frame to a node's process, and returns its answer, which is let go of before the next exchange.
  public var exchange: (_ node: Int, _ frame: [UInt8]) throws -> ArraySlice<UInt8>
  /// What a node is given for its random choices, made from what the world drew for them.
  public var randomSeed: (UInt64) -> UInt64

  public init(
    boot: @escaping (_ node: Int) throws -> Void,
    exchange: @escaping (_ node: Int, _ frame: [UInt8]) throws -> ArraySlice<UInt8>,
    randomSeed: @escaping (UInt64) -> UInt64 = { $0 }
  ) {
    self.boot = boot
    self.exchange = exchange
    self.randomSeed = randomSeed
  }
}

/// A node in a process of its own: every handler is one exchange of frames.
final class RemoteNode {
  private let take: (_ slot: Int32, _ isLast: Bool) throws -> [UInt8]
  private let store: (EncodedMessage, _ isDescribed: Bool) throws -> Int32
  private let names: NameTable
  private let node: Int
  private let processes: RemoteProcesses
  @exclusivity(unchecked) private var writer = WireWriter()
  @exclusivity(unchecked) private var recorder: ClaimRecorder

  convenience init(
    node: Int, messages: MessageStore<EncodedMessage>, names: NameTable,
    processes: RemoteProcesses
  ) {
    self.init(
      node: node, names: names, processes: processes, take: { messages.message($0, isLast: $1).bytes },
      store: { message, _ in messages.store(message, names) })
  }

  init(
    node: Int, names: NameTable, processes: RemoteProcesses, take: @escaping (Int32, Bool) throws -> [UInt8],
    store: @escaping (EncodedMessage, Bool) throws -> Int32
  ) {
    self.node = node
    self.processes = processes
    self.take = take
    self.store = store
    self.names = names
    recorder = ClaimRecorder(node: node)
  }

  var box: NodeBox { NodeBox(owner: self) { try self.perform($0, $1, &$2) } }

  private func perform(
    _ event: NodeEvent, _ environment: HandlerEnvironment, _ result: inout HandlerResult
  ) throws {
    if case .start = event { try processes.boot(node) }
    writer.bytes.removeAll(keepingCapacity: true)
    writer.byte(HostRequest.event.rawValue)
    writer.word(UInt64(bitPattern: Int64(environment.uptimeMicroseconds)))
    writer.word(UInt64(bitPattern: Int64(environment.wallMicroseconds)))
    writer.word(processes.randomSeed(environment.randomSeed))
    switch event {
    case .start(let disk):
      writer.byte(1)
      writer.unsigned(UInt64(disk.values.count))
      for (key, value) in zip(disk.names, disk.values) {
        writer.text(key)
        writer.raw(try value.bytes())
      }
    case .message(let slot, let isLast, let sender):
      writer.byte(2)
      writer.integer(sender)
      writer.raw(try take(slot, isLast))
    case .timer(let name):
      writer.byte(3)
      writer.text(names.text(name))
    case .request(let body, let token):
      writer.byte(4)
      writer.integer(token.client)
      writer.integer(token.operation)
      writer.raw(body)
    }
    try read(processes.exchange(node, writer.bytes), isDescribed: environment.notesSources, into: &result)
    try recorder.note(result.claims.bytes)
    result.status = recorder.status
  }

  private func read(_ frame: ArraySlice<UInt8>, isDescribed: Bool, into result: inout HandlerResult) throws {
    var reader = WireReader(frame)
    guard try reader.byte() == HostAnswer.result.rawValue else {
      throw WireError.malformed(what: "a reply that is not a result", offset: 0)
    }
    for _ in 0..<(try reader.count()) {
      let message = EncodedMessage(kind: try reader.text(), bytes: try reader.array())
      result.slots.append(try store(message, isDescribed))
    }
    for _ in 0..<(try reader.count()) {
      switch try reader.byte() {
      case 1:
        let message = try reader.integer()
        guard result.slots.indices.contains(message) else {
          throw WireError.malformed(what: "a send of message \(message)", offset: reader.offset)
        }
        result.effects.append(
          .send(message: Int32(message), to: Int32(truncatingIfNeeded: try reader.integer())))
      case 2:
        let name = names.number(of: try reader.text())
        // A context sends none below zero. What another sends must not overflow the clock.
        result.effects.append(.setTimer(name, delayMicroseconds: max(0, try reader.integer())))
      case 3: result.effects.append(.cancelTimer(names.number(of: try reader.text())))
      case 4:
        let key = names.number(of: try reader.text())
        result.values.append(.encoded(try reader.array()))
        result.effects.append(.persist(key: key, value: Int32(result.values.count - 1)))
      case 5:
        let token = Token(client: try reader.integer(), operation: try reader.integer())
        result.replies.append((try reader.array(), token))
        result.effects.append(.reply(Int32(result.replies.count - 1)))
      case 6:
        result.outputs.append(try reader.raw())
        result.effects.append(.output(Int32(result.outputs.count - 1)))
      default: throw WireError.malformed(what: "an unknown effect", offset: reader.offset)
      }
    }
    result.claims.bytes.append(contentsOf: try reader.raw())
  }
}

extension ClaimRecorder {
  /// Checks claims that come from a process that nobody trusts, and brings the status up to date: they may hold its own
  /// node's statuses and logs, and nothing else.
  mutating func note(_ claims: [UInt8]) throws(WireError) {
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

extension World where Message == EncodedMessage {
  /// A world whose nodes run in processes of their own, but for those that the course provides.
  convenience init(apart configuration: WorldConfiguration, given: [AnyGivenNode], processes: RemoteProcesses)
  {
    let messages = MessageStore<EncodedMessage>()
    let names = NameTable()
    self.init(
      core: WorldCore(configuration, messages: messages, names: names) { id, members in
        guard given.indices.contains(id.number - 1) else {
          return RemoteNode(node: id.number, messages: messages, names: names, processes: processes).box
        }
        // What the course provides is here, behind the same frames.
        let node = given[id.number - 1].hosted(id, members)
        var answer = WireWriter()
        let here = RemoteProcesses { _ in
        } exchange: { _, frame in
          var reader = WireReader(frame)
          _ = try reader.byte()
          answer.bytes.removeAll(keepingCapacity: true)
          try node.answer(&reader, into: &answer)
          return answer.bytes[...]
        }
        return RemoteNode(node: id.number, messages: messages, names: names, processes: here).box
      })
  }

  /// The frame that makes a node's process ready for a run.
  public static func frameToMakeNode(_ id: Int, _ configuration: WorldConfiguration) -> [UInt8] {
    var writer = WireWriter()
    writer.byte(HostRequest.makeNode.rawValue)
    configuration.write(to: &writer)
    writer.integer(id)
    return writer.bytes
  }
}
