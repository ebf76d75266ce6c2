import Foundation
import NIOCore
import NIOHTTP1

/// Serves HTTP on ports and on Unix sockets.
///
/// A slow or broken client harms nobody: heads, bodies, connections and waits have limits (cluster-api.md, "Access").
package struct WebServer: Sendable {
  /// Answers a request; nil closes the connection without a word.
  package typealias Responder = @Sendable (WebRequest) async -> WebResponse?

  package enum Place: Sendable, Equatable {
    case port(host: String, Int)
    case socket(path: String)
  }

  package static let maxRequestBytes = 1 << 20
  /// How long a request may take to arrive, and a connection to lie idle.
  package static let requestTimeout = TimeAmount.seconds(30)

  private let timeout: TimeAmount
  private let onOversized: @Sendable (WebRequest) -> Void

  /// Creates a server whose requests may take so long to arrive, or else `requestTimeout`.
  ///
  /// - Parameter onOversized: Gets each request that is refused for its size, without its body. It must not block.
  package init(timeoutSeconds: Int? = nil, onOversized: @escaping @Sendable (WebRequest) -> Void = { _ in }) {
    self.onOversized = onOversized
    timeout = timeoutSeconds.map { .seconds(Int64($0)) } ?? Self.requestTimeout
  }

  /// Takes connections from now on.
  package func listen(on place: Place, answer: @escaping Responder) throws -> WebListener {
    try WebListener(on: place) { [timeout, onOversized] channel in
      let pipeline = channel.pipeline.syncOperations
      try pipeline.configureHTTPServerPipeline(withErrorHandling: true)
      try pipeline.addHandler(
        WebConnection(answer: answer, onOversized: onOversized, timeout: timeout, on: channel.eventLoop))
    }
  }
}

/// One connection: puts requests together, has them answered one after the other.
private final class WebConnection: ChannelInboundHandler {
  typealias InboundIn = HTTPServerRequestPart
  typealias OutboundOut = HTTPServerResponsePart

  private let answer: WebServer.Responder
  private let timeout: TimeAmount
  private let onOversized: @Sendable (WebRequest) -> Void
  private let executor: EventLoopExecutor
  private var head: HTTPRequestHead?
  private var body: [UInt8] = []
  private var isRefused = false
  private var isAnswering = false
  /// Whether the client has said all that it will.
  private var hasHeardAll = false
  private var deadline: Scheduled<Void>?

  init(
    answer: @escaping WebServer.Responder, onOversized: @escaping @Sendable (WebRequest) -> Void,
    timeout: TimeAmount, on loop: any EventLoop
  ) {
    self.onOversized = onOversized
    self.answer = answer
    self.timeout = timeout
    executor = EventLoopExecutor(loop)
  }

  func handlerAdded(context: ChannelHandlerContext) { awaitRequest(context) }
  func handlerRemoved(context: ChannelHandlerContext) { deadline?.cancel() }

  private func awaitRequest(_ context: ChannelHandlerContext) {
    deadline?.cancel()
    let channel = context.channel
    deadline = context.eventLoop.scheduleTask(in: timeout) { channel.close(promise: nil) }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    switch unwrapInboundIn(data) {
    case .head(let head):
      self.head = head
      body.removeAll()
    case .body(let part):
      guard !isRefused else { return }
      guard body.count + part.readableBytes <= WebServer.maxRequestBytes else {
        isRefused = true
        if let head { onOversized(WebRequest(head, body: [], peer: context.remoteAddress?.ipAddress)) }
        let response = WebResponse.problem(
          .payloadTooLarge, "a request has at most \(WebServer.maxRequestBytes) bytes of body")
        return write(response, keepsAlive: false, isHead: false, context)
      }
      body.append(contentsOf: part.readableBytesView)
    case .end:
      guard let head, !isRefused else { return }
      deadline?.cancel()
      isAnswering = true
      respond(to: WebRequest(head, body: body, peer: context.remoteAddress?.ipAddress), head, context)
    }
  }

  private func respond(to request: WebRequest, _ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
    let here = NIOLoopBound((self, context), eventLoop: context.eventLoop)
    let promise = context.eventLoop.makePromise(of: WebResponse?.self)
    Task(executorPreference: executor) { [answer] in promise.succeed(await answer(request)) }
    promise.futureResult.whenSuccess { response in
      let (connection, context) = here.value
      guard context.channel.isActive else { return }
      guard let response else { return context.close(promise: nil) }
      connection.write(response, keepsAlive: head.isKeepAlive, isHead: head.method == .HEAD, context)
    }
  }

  private func write(
    _ response: WebResponse, keepsAlive: Bool, isHead: Bool, _ context: ChannelHandlerContext
  ) {
    isAnswering = false
    let keepsAlive = keepsAlive && !hasHeardAll
    var headers = response.headers
    if response.status != .noContent { headers.add(name: "Content-Length", value: "\(response.body.count)") }
    if !keepsAlive { headers.add(name: "Connection", value: "close") }
    let head = HTTPResponseHead(version: .http1_1, status: response.status, headers: headers)
    context.write(wrapOutboundOut(.head(head)), promise: nil)
    if !isHead, !response.body.isEmpty {
      context.write(
        wrapOutboundOut(.body(.byteBuffer(context.channel.allocator.buffer(bytes: response.body)))),
        promise: nil)
    }
    let written = context.writeAndFlush(wrapOutboundOut(.end(nil)))
    guard keepsAlive else {
      let channel = context.channel
      return written.whenComplete { _ in channel.close(promise: nil) }
    }
    awaitRequest(context)
  }

  /// Who has said all closes its direction, and may still wait for an answer.
  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if case ChannelEvent.inputClosed? = event as? ChannelEvent {
      hasHeardAll = true
      if !isAnswering { context.close(promise: nil) }
    }
    context.fireUserInboundEventTriggered(event)
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
}
