/// Two types of node in one world: the members are servers, and all other nodes are clients.
public struct ClientServer<Client: Node, Server: Node>: Node
where
  Client.Message == Server.Message, Client.Request == Server.Request, Client.Reply == Server.Reply,
  Client.Output == Server.Output, Client.Status == Server.Status
{
  /// What both types send.
  public typealias Message = Server.Message
  /// What both types reply.
  public typealias Reply = Server.Reply
  /// What both types output.
  public typealias Output = Server.Output

  /// The node, if it is a client.
  public private(set) var client: Client?
  /// The node, if it is a server.
  public private(set) var server: Server?

  /// Creates a server or a client.
  public init(id: NodeID, members: [NodeID]) {
    if members.contains(id) {
      server = Server(id: id, members: members)
    } else {
      client = Client(id: id, members: members)
    }
  }

  /// The status of the one that it is.
  public var status: Server.Status {
    guard let status = server?.status ?? client?.status else { preconditionFailure() }
    return status
  }

  /// Passes the event on.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    Self.run(&client, &context) { $0.start(from: disk, &$1) }
    Self.run(&server, &context) { $0.start(from: disk, &$1) }
  }

  /// Passes the event on.
  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    Self.run(&client, &context) { $0.receive(message, from: sender, &$1) }
    Self.run(&server, &context) { $0.receive(message, from: sender, &$1) }
  }

  /// Passes the event on.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    Self.run(&client, &context) { $0.timerFired(timer, &$1) }
    Self.run(&server, &context) { $0.timerFired(timer, &$1) }
  }

  /// Passes the event on.
  public mutating func handle(_ request: Server.Request, replyTo token: Token, _ context: inout Context<Self>)
  {
    Self.run(&client, &context) { $0.handle(request, replyTo: token, &$1) }
    Self.run(&server, &context) { $0.handle(request, replyTo: token, &$1) }
  }

  private static func run<Part: Node>(
    _ part: inout Part?, _ context: inout Context<Self>, _ handler: (inout Part, inout Context<Part>) -> Void
  ) where Part.Message == Message, Part.Reply == Reply, Part.Output == Output {
    guard var node = part.take() else { return }
    let result = context.run(&node, translating: { $0 }, handler)
    part = node
    for output in result.outputs { context.output(output) }
    for (reply, token) in result.replies { context.reply(reply, to: token) }
  }
}
