import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix

/// Asks a server over one connection, one request after the other.
public final class WebClient: Sendable {
  public struct Answer: Sendable {
    public let status: Int
    public let headers: HTTPHeaders
    public let body: [UInt8]
  }

  /// A request, and who waits for its answer.
  private struct Exchange: Sendable {
    let parts: [HTTPClientRequestPart]
    let answer: EventLoopPromise<Answer>
  }

  private let channel: any Channel

  private init(channel: any Channel) { self.channel = channel }

  /// Connects to a port of this machine.
  public static func connect(port: Int, on loop: any EventLoop) -> EventLoopFuture<WebClient> {
    bootstrap(loop).connect(host: "127.0.0.1", port: port).map(WebClient.init)
  }

  /// Connects to a Unix socket.
  public static func connect(socket path: String, on loop: any EventLoop) -> EventLoopFuture<WebClient> {
    bootstrap(loop).connect(unixDomainSocketPath: path).map(WebClient.init)
  }

  private static func bootstrap(_ loop: any EventLoop) -> ClientBootstrap {
    ClientBootstrap(group: loop).connectTimeout(.seconds(5)).channelInitializer { channel in
      channel.eventLoop.makeCompletedFuture {
        try channel.pipeline.syncOperations.addHTTPClientHandlers()
        try channel.pipeline.syncOperations.addHandler(Answers())
      }
    }
  }

  /// Sends a request; the answer fails if the connection ends before it has come.
  public func ask(
    _ method: HTTPMethod, _ path: String, headers: HTTPHeaders = [:], body: [UInt8] = []
  ) -> EventLoopFuture<Answer> {
    var head = HTTPRequestHead(version: .http1_1, method: method, uri: path, headers: headers)
    if !head.headers.contains(name: "Host") { head.headers.add(name: "Host", value: "localhost") }
    head.headers.add(name: "Content-Length", value: "\(body.count)")
    let answer = channel.eventLoop.makePromise(of: Answer.self)
    let parts: [HTTPClientRequestPart] = [
      .head(head), .body(.byteBuffer(channel.allocator.buffer(bytes: body))), .end(nil),
    ]
    channel.writeAndFlush(Exchange(parts: parts, answer: answer)).cascadeFailure(to: answer)
    return answer.futureResult
  }

  public func close() { channel.close(promise: nil) }

  /// Puts answers together, and hands each to who waits for it.
  private final class Answers: ChannelDuplexHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundIn = Exchange
    typealias OutboundOut = HTTPClientRequestPart

    private var waiting: [EventLoopPromise<Answer>] = []
    private var head: HTTPResponseHead?
    private var body: [UInt8] = []

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
      let exchange = unwrapOutboundIn(data)
      waiting.append(exchange.answer)
      for part in exchange.parts.dropLast() { context.write(wrapOutboundOut(part), promise: nil) }
      if let last = exchange.parts.last { context.write(wrapOutboundOut(last), promise: promise) }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      switch unwrapInboundIn(data) {
      case .head(let head):
        self.head = head
        body = []
      case .body(let part): body.append(contentsOf: part.readableBytesView)
      case .end:
        guard let head, !waiting.isEmpty else { return }
        waiting.removeFirst().succeed(
          Answer(status: Int(head.status.code), headers: head.headers, body: body))
      }
    }

    func channelInactive(context: ChannelHandlerContext) { fail(ChannelError.eof) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
      fail(error)
      context.close(promise: nil)
    }

    private func fail(_ error: any Error) {
      for answer in waiting { answer.fail(error) }
      waiting = []
    }
  }
}
