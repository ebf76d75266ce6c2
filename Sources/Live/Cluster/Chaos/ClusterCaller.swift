import HTTPSupport
import NIOCore
import NIOHTTP1
import NIOPosix

/// A client's connections to a cluster's nodes.
package struct ClusterCaller {
  package enum Outcome {
    case answered(WebClient.Answer)
    /// The node did not take the request in, for it is down.
    case refused
    /// The connection ended before the answer: nobody can tell what became of the request.
    case lost
  }

  private let firstPort: Int
  private let patience: TimeAmount
  private let loop = MultiThreadedEventLoopGroup.singleton.next()
  private var connections: [Int: WebClient] = [:]

  /// - Parameter patienceMilliseconds: Who has no answer by then ends the connection.
  package init(firstPort: Int, patienceMilliseconds: Int = 10_000) {
    self.firstPort = firstPort
    patience = .milliseconds(Int64(patienceMilliseconds))
  }

  package mutating func ask(
    _ node: Int, _ method: HTTPMethod, _ path: String, headers: HTTPHeaders = [:], body: String = ""
  ) async -> Outcome {
    let isFresh = connections[node] == nil
    let client: WebClient
    if let open = connections[node] {
      client = open
    } else {
      guard let made = try? await WebClient.connect(port: firstPort + node - 1, on: loop).get() else {
        return .refused
      }
      client = made
      connections[node] = made
    }
    let limit = loop.scheduleTask(in: patience) { client.close() }
    defer { limit.cancel() }
    do {
      return .answered(try await client.ask(method, path, headers: headers, body: Array(body.utf8)).get())
    } catch {
      client.close()
      connections[node] = nil
      // A connection that ended while it lay idle has taken nothing in.
      if !isFresh, case ChannelError.ioOnClosedChannel = error { return .refused }
      return .lost
    }
  }

  /// The node that an answer sends its client to.
  package func node(in redirect: WebClient.Answer) -> Int? {
    redirect.headers["Location"].first?.firstMatch(of: /:([0-9]+)\//).flatMap { Int($0.1) }
      .map { $0 - firstPort + 1 }
  }

  package func close() { for client in connections.values { client.close() } }
}
