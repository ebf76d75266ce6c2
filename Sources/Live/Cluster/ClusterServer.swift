import Foundation
import HTTPSupport
import Kafka
import Localization
import NIOCore
import Synchronization

/// Serves a live cluster: a port for each node, the page, and the socket on which it takes orders.
public final class ClusterServer: Sendable {
  private let cluster: LiveCluster
  private let web = WebServer()
  private let host: String
  public let firstPort: Int
  private let proxyOrigin: String?
  /// Tells this cluster from others that were served here.
  private let run = String(UInt64.random(in: .min ... .max), radix: 16)
  /// What the cluster's own page must show to change it.
  private let token = (0..<2).map { _ in String(UInt64.random(in: .min ... .max), radix: 16) }.joined()
  /// Those of each node's port.
  private let listeners = Mutex<[Int: [WebListener]]>([:])
  private let orders = Mutex<WebListener?>(nil)
  private let kafka = Mutex<WebListener?>(nil)

  /// - Parameters:
  ///   - host: The address of this machine at which others may ask.
  ///   - proxyOrigin: The origin of a proxy through which the owner's browser opens the page.
  public init(_ cluster: LiveCluster, host: String, firstPort: Int, proxyOrigin: String? = nil) {
    self.cluster = cluster
    self.host = host
    self.firstPort = firstPort
    self.proxyOrigin = proxyOrigin
  }

  /// Opens every port, or none.
  public func open(kafkaPort: Int? = nil) throws {
    do {
      for node in cluster.nodes { try openPort(of: node) }
      if let kafkaPort { try openKafkaPort(kafkaPort) }
      let path = try ControlSocket.path(port: firstPort)
      let listener = try web.listen(on: .socket(path: path)) { [self] in await answerOwner($0) }
      chmod(path, 0o600)
      orders.withLock { $0 = listener }
    } catch {
      close()
      throw error
    }
    cluster.listen { [self] node in follow(node) }
  }

  /// Closes everything.
  public func close() {
    cluster.listen { _ in }
    for listener in listeners.withLock({ Array($0.values.joined()) }) { listener.close() }
    listeners.withLock { $0 = [:] }
    kafka.withLock { $0.take() }?.close()
    if let listener = orders.withLock({ $0.take() }) {
      listener.close()
      if let path = try? ControlSocket.path(port: firstPort) { unlink(path) }
    }
  }

  private func openKafkaPort(_ port: Int) throws {
    guard let log = cluster.plan.service.makeKafkaLog?(cluster) else { return }
    do {
      let listener = try KafkaServer.listen(port: port, log: log)
      kafka.withLock { $0 = listener }
    } catch {
      throw ControlRefusal(
        "cannot listen on port \(port) (\(error)): stop what uses it, or choose another port with --kafka-port"
      )
    }
  }

  private func port(of node: LiveNode) -> Int { firstPort + node.number - 1 }

  private func openPort(of node: LiveNode) throws {
    let port = port(of: node)
    let visitor = Visitor(port: port, proxyOrigin: proxyOrigin)
    func listen(at host: String) throws -> WebListener {
      try web.listen(on: .port(host: host, port)) { [self] request in
        if let objection = visitor.objection(to: request) { return .problem(.forbidden, objection) }
        return await answer(request, at: node)
      }
    }
    var open: [WebListener] = []
    do { open.append(try listen(at: host)) } catch {
      throw ControlRefusal(
        "cannot listen on port \(port) (\(error)): stop what uses it, or choose other ports with --port")
    }
    // Who sits at this machine asks "localhost", and so does lab chaos. Where all addresses are wanted, that one is open.
    if host != "127.0.0.1", let own = try? listen(at: "127.0.0.1") { open.append(own) }
    listeners.withLock { [open] in $0[node.number] = open }
  }

  /// A dead node's port refuses connections. The first one stays, for the page is there.
  private func follow(_ node: LiveNode) {
    guard node.number > 1 else { return }
    let isDown = node.state.process == .down
    let open = listeners.withLock { $0[node.number] }
    if isDown, let open {
      listeners.withLock { $0[node.number] = nil }
      for listener in open { listener.close() }
    } else if !isDown, open == nil {
      do { try openPort(of: node) } catch { cluster.chronicle.note(.trouble, "\(error)", node: node.number) }
    }
  }

  // MARK: Requests

  private func answer(_ request: WebRequest, at node: LiveNode) async -> WebResponse? {
    if node.number == 1 {
      if request.path == "/" {
        return request.method == .GET
          ? ClusterPage.response(token: token, title: cluster.plan.title) : .notAllowed("GET")
      }
      if request.path.hasPrefix("/_lab/") {
        guard request.method == .GET || request.headers["X-Lab-Token"].first == token else {
          return .problem(
            .forbidden, "changes need the token that the cluster's page holds; commands need none")
        }
        return await answerOwner(request)
      }
    }
    return await ask(node, request) { [self] other, path in
      "http://\(request.headers["Host"].first?.withPort(firstPort + other - 1) ?? "")\(path)"
    }
  }

  /// Answers what came over the socket, or from the page.
  private func answerOwner(_ request: WebRequest) async -> WebResponse? {
    let encodings: [String: Text.Encoding] = ["templates": .templates, "localized": .localized]
    let texts = request.query["texts"].flatMap { encodings[$0] } ?? .english
    switch request.path {
    case "/_lab/state":
      guard request.method == .GET else { return .notAllowed("GET") }
      return .json(
        await cluster.state(
          afterEvent: Int(request.query["events"] ?? "") ?? 0,
          afterMessage: Int(request.query["messages"] ?? "") ?? 0,
          run: run, port: port), texts: texts)
    case "/_lab/control":
      guard request.method == .POST else { return .notAllowed("POST") }
      do {
        let order = try JSONDecoder().decode(ControlRequest.self, from: Data(request.body))
        return .json(["text": try cluster.carryOut(order)], texts: texts)
      } catch let refusal as ControlRefusal {
        return .json(["error": refusal.text], .badRequest, texts: texts)
      } catch {
        return .problem(.badRequest, "the body is not a known action. See: lab read cluster-api")
      }
    case let path where path.hasPrefix("/_lab/printed/"):
      guard let node = node(path.dropFirst("/_lab/printed/".count)) else { return noSuchNode }
      return .text(cluster.chronicle.printed(by: node.number))
    case let path where path.hasPrefix("/_lab/nodes/"):
      let rest = path.dropFirst("/_lab/nodes/".count)
      guard let node = node(rest.prefix { $0 != "/" }) else { return noSuchNode }
      let inner = WebRequest(request, path: String(rest.drop { $0 != "/" }))
      return await ask(node, inner) { other, path in "/_lab/nodes/\(other)\(path)" }
        ?? .problem(.badGateway, "n\(node.number) is down: its port refuses connections")
    default:
      return .problem(.notFound, "there is /_lab/state, /_lab/control and /_lab/nodes/N, not \(request.path)")
    }
  }

  private func node(_ text: some StringProtocol) -> LiveNode? {
    Int(text).flatMap(cluster.node(numbered:))
  }

  private var noSuchNode: WebResponse { .problem(.notFound, "nodes are 1 to \(cluster.nodes.count)") }

  /// What a node answers; nil if it is down.
  private func ask(
    _ node: LiveNode, _ request: WebRequest, address: (_ node: Int, _ path: String) -> String
  ) async -> WebResponse? {
    guard node.state.process != .down else { return nil }
    var response = await cluster.plan.service.answer(request, at: node.number, in: cluster)
    if let other = response.redirect {
      response.headers.add(name: "Location", value: address(other, request.target))
    }
    return response
  }
}

extension String {
  /// "localhost:8081" for "localhost:8080".
  fileprivate func withPort(_ port: Int) -> String {
    let end =
      hasPrefix("[")
      ? firstIndex(of: "]").map { index(after: $0) } ?? endIndex : firstIndex(of: ":") ?? endIndex
    return "\(self[..<end]):\(port)"
  }
}
