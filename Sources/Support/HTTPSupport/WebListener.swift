import NIOCore
import NIOPosix
import Synchronization

/// Accepts a limited number of connections on a port or a Unix socket, until it is closed.
package final class WebListener: Sendable {
  private let channel: any Channel
  private let connections: Connections = Connections()

  /// Starts listening. `configure` adds the protocol's handlers to each connection.
  package init(on place: WebServer.Place, configure: @escaping @Sendable (any Channel) throws -> Void) throws
  {
    let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
      .serverChannelOption(.backlog, value: 256)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      // A client may close its direction after the request, and still wait for the response.
      .childChannelOption(.allowRemoteHalfClosure, value: true)
      .childChannelInitializer { [connections] channel in
        channel.eventLoop.makeCompletedFuture {
          guard connections.add(channel) else { throw ChannelError.ioOnClosedChannel }
          try configure(channel)
        }
      }
    channel =
      switch place {
      case .port(let host, let port): try bootstrap.bind(host: host, port: port).wait()
      case .socket(let path):
        try bootstrap.bind(unixDomainSocketPath: path, cleanupExistingSocketFile: true).wait()
      }
  }

  /// The port, which the system may have chosen.
  package var port: Int? { channel.localAddress?.port }

  /// Refuses new connections, and closes the open ones.
  package func close() {
    try? channel.close().wait()
    connections.closeAll()
  }
}

/// The open connections of one listener.
private final class Connections: Sendable {
  private static let limit: Int = 512
  private let channels: Mutex<[ObjectIdentifier: any Channel]> = Mutex([:])

  /// Returns false if there is no room for one more.
  func add(_ channel: any Channel) -> Bool {
    let isAdded = channels.withLock { channels in
      guard channels.count < Self.limit else { return false }
      channels[ObjectIdentifier(channel)] = channel
      return true
    }
    if isAdded {
      channel.closeFuture.whenComplete { [self] _ in
        _ = channels.withLock { $0.removeValue(forKey: ObjectIdentifier(channel)) }
      }
    }
    return isAdded
  }

  func closeAll() {
    for channel in channels.withLock({ Array($0.values) }) { channel.close(promise: nil) }
  }
}
