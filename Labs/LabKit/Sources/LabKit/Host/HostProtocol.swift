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
    try framed(event).write(
      uptimeMicroseconds: environment.uptimeMicroseconds, wallMicroseconds: environment.wallMicroseconds,
      randomSeed: processes.randomSeed(environment.randomSeed), to: &writer)
    let claims = try ResultFrame.read(
      processes.exchange(node, writer.bytes),
      message: { result.slots.append(try store($0, environment.notesSources)) },
      effect: { add($0, to: &result) })
    result.claims.bytes.append(contentsOf: claims)
    try ResultFrame.apply(claims: claims, of: node, to: &recorder.status)
    result.status = recorder.status
  }

  private func framed(_ event: NodeEvent) throws -> FrameEvent {
    switch event {
    case .start(let disk): .start(try zip(disk.names, disk.values).map { ($0, try $1.bytes()) })
    case .message(let slot, let isLast, let sender): .message(sender: sender, body: try take(slot, isLast))
    case .timer(let name): .timer(names.text(name))
    case .request(let body, let token): .request(token, body: body)
    }
  }

  private func add(_ effect: FrameEffect, to result: inout HandlerResult) {
    switch effect {
    case .send(let message, let receiver):
      result.effects.append(.send(message: Int32(message), to: Int32(truncatingIfNeeded: receiver)))
    case .setTimer(let name, let delay):
      result.effects.append(.setTimer(names.number(of: name), delayMicroseconds: delay))
    case .cancelTimer(let name): result.effects.append(.cancelTimer(names.number(of: name)))
    case .persist(let key, let value):
      result.values.append(.encoded(value))
      result.effects.append(.persist(key: names.number(of: key), value: Int32(result.values.count - 1)))
    case .reply(let token, let body):
      result.replies.append((body, token))
      result.effects.append(.reply(Int32(result.replies.count - 1)))
    case .output(let body):
      result.outputs.append(body)
      result.effects.append(.output(Int32(result.outputs.count - 1)))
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
