/// A node that the adversary can take over. Until then it runs your code, and reports each message that it sends.
public struct Corruptible<Honest: Node>: Node {
  /// The messages are the honest node's.
  public typealias Message = Honest.Message
  /// A client's request, or a command of the adversary.
  public typealias Request = AdversaryRequest<Honest.Request, Honest.Message>
  /// The replies are the honest node's.
  public typealias Reply = Honest.Reply
  /// The honest node's outputs and messages.
  public typealias Output = Observation<Honest.Output, Honest.Message>

  /// Your node, which receives no more events once this one is faulty.
  public private(set) var node: Honest
  private var isFaulty: Bool = false

  /// Creates an honest node.
  public init(id: NodeID, members: [NodeID]) { node = Honest(id: id, members: members) }

  init(_ node: Honest) { self.node = node }

  /// The honest node's status.
  public var status: Honest.Status { node.status }

  /// Starts the honest node.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    run(&context) { $0.start(from: disk, &$1) }
  }

  /// Passes a message on. The adversary has seen it already, when it was sent.
  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    run(&context) { $0.receive(message, from: sender, &$1) }
  }

  /// Passes a timer on.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    run(&context) { $0.timerFired(timer, &$1) }
  }

  /// Passes a client's request on, or obeys the adversary.
  public mutating func handle(_ request: Request, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .client(let request): run(&context) { $0.handle(request, replyTo: token, &$1) }
    case .corrupt: isFaulty = true
    case .send(let message, let receivers): context.send(message, to: receivers)
    }
  }

  private mutating func run(
    _ context: inout Context<Self>, _ handler: (inout Honest, inout Context<Honest>) -> Void
  ) {
    guard !isFaulty else { return }
    var sent: [Message] = []
    let result = context.run(
      &node,
      translating: { message in
        if sent.last != message { sent.append(message) }
        return message
      }, handler)
    for (reply, token) in result.replies { context.reply(reply, to: token) }
    for output in result.outputs { context.output(.output(output)) }
    for message in sent { context.output(.sent(message)) }
  }
}

/// What a `Corruptible` node is asked.
public enum AdversaryRequest<Request: WireValue, Message: NodeMessage>: WireValue {
  /// An ordinary request.
  case client(Request)
  /// From now on the node is faulty, and does only what the adversary says.
  case corrupt
  /// A faulty node sends this.
  case send(Message, to: [NodeID])

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    switch self {
    case .client(let request):
      writer.byte(0)
      request.write(to: &writer)
    case .corrupt: writer.byte(1)
    case .send(let message, let receivers):
      writer.byte(2)
      writer.coded(message)
      writer.coded(receivers)
    }
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) {
    switch try reader.byte() {
    case 0: self = .client(try Request(from: &reader))
    case 1: self = .corrupt
    default: self = .send(try reader.coded(), to: try reader.coded())
    }
  }
}

/// What the checkers and the adversary see of a correct node.
public enum Observation<Output: WireValue, Message: NodeMessage>: WireValue {
  case output(Output)
  case sent(Message)

  /// The first byte of `.sent` on the wire.
  public static var sentTag: UInt8 { 1 }

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    switch self {
    case .output(let output):
      writer.byte(0)
      output.write(to: &writer)
    case .sent(let message):
      writer.byte(Self.sentTag)
      writer.coded(message)
    }
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) {
    self = try reader.byte() == Self.sentTag ? .sent(try reader.coded()) : .output(try Output(from: &reader))
  }
}
