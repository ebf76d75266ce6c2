import HTTPSupport
import NIOCore

/// Serves part of Kafka's wire protocol, with the HTTP server's limits on size and connections (cluster-api.md).
package enum KafkaServer {
  /// The protocol has no authentication here, so it is served on loopback only.
  package static let host: String = "127.0.0.1"

  /// Accepts connections until the listener is closed. With port 0, the system chooses one.
  package static func listen(port: Int, log: any KafkaLog) throws -> WebListener {
    let broker = KafkaBroker(log: log)
    return try WebListener(on: .port(host: host, port)) { channel in
      try channel.pipeline.syncOperations.addHandler(KafkaConnection(broker: broker, on: channel.eventLoop))
    }
  }
}

/// One connection: splits its bytes into requests, and answers them in order.
private final class KafkaConnection: ChannelDuplexHandler {
  typealias InboundIn = ByteBuffer
  typealias OutboundIn = ByteBuffer

  /// Kafka's own default. Clients keep unused connections open, and report it as an error if one is closed.
  private static let idleTimeout: TimeAmount = .minutes(10)
  /// A request's header has at least its key, version, correlation id and the length of the client's name.
  private static let minRequestBytes: Int = 10

  private let broker: KafkaBroker
  private let executor: EventLoopExecutor
  private var received: ByteBuffer = ByteBuffer()
  private var isAnswering: Bool = false
  private var isInputClosed: Bool = false
  private var answering: Task<Void, Never>?
  private var deadline: Scheduled<Void>?

  init(broker: KafkaBroker, on loop: any EventLoop) {
    self.broker = broker
    executor = EventLoopExecutor(loop)
  }

  func handlerAdded(context: ChannelHandlerContext) { close(context, after: WebServer.requestTimeout) }
  func handlerRemoved(context: ChannelHandlerContext) {
    deadline?.cancel()
    answering?.cancel()
  }
  func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

  /// Nothing is read during a request, so a client that sends many cannot fill the memory.
  func read(context: ChannelHandlerContext) { if !isAnswering { context.read() } }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if received.readableBytes == 0, !isAnswering { close(context, after: WebServer.requestTimeout) }
    received.writeImmutableBuffer(unwrapInboundIn(data))
    answerNext(context)
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    guard event as? ChannelEvent == .inputClosed else { return }
    isInputClosed = true
    answerNext(context)
  }

  private func answerNext(_ context: ChannelHandlerContext) {
    guard !isAnswering else { return }
    if let length = received.getInteger(at: received.readerIndex, as: Int32.self),
      !(Self.minRequestBytes...WebServer.maxRequestBytes).contains(Int(length))
    {
      return context.close(promise: nil)
    }
    guard let frame = received.readLengthPrefixedSlice(as: Int32.self) else {
      return isInputClosed ? context.close(promise: nil) : context.read()
    }
    received.discardReadBytes()
    isAnswering = true
    deadline?.cancel()
    let promise = context.eventLoop.makePromise(of: KafkaResponse.self)
    promise.futureResult.assumeIsolated().whenSuccess { [self] in send($0, context) }
    answering = Task(executorPreference: executor) { [broker, port = context.localAddress?.port ?? 0] in
      promise.succeed(await KafkaRequest.answer(frame, from: broker, port: port))
    }
  }

  private func send(_ response: KafkaResponse, _ context: ChannelHandlerContext) {
    guard context.channel.isActive else { return }
    var frame = KafkaWriter()
    var staysOpen = true
    switch response {
    case .send(let body): frame.bytes(body)
    case .nothing: break
    case .close(let body):
      if let body { frame.bytes(body) }
      staysOpen = false
    }
    // A client that does not read its response is dropped.
    close(context, after: WebServer.requestTimeout)
    context.writeAndFlush(NIOAny(frame.buffer)).assumeIsolated().whenComplete { [self, staysOpen] _ in
      guard staysOpen, context.channel.isActive else { return context.close(promise: nil) }
      isAnswering = false
      if received.readableBytes == 0 { close(context, after: Self.idleTimeout) }
      answerNext(context)
    }
  }

  private func close(_ context: ChannelHandlerContext, after time: TimeAmount) {
    deadline?.cancel()
    deadline = context.eventLoop.scheduleTask(in: time) { [channel = context.channel] in
      channel.close(promise: nil)
    }
  }
}
