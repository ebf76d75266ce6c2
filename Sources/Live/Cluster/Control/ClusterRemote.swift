import CourseFiles
import Foundation
import HTTPSupport
import Localization
import NIOCore
import NIOPosix

/// A running cluster, as its owner reaches it from another process.
public struct ClusterRemote: Sendable {
  /// The cluster's first port.
  public let port: Int
  private let client: WebClient

  /// Finds the cluster whose first port this is, or the only one there is.
  public init(port wanted: Int?) throws(ControlRefusal) {
    let ports = wanted.map { [$0] } ?? ControlSocket.ports()
    var found: [(port: Int, client: WebClient)] = []
    for port in ports {
      guard let path = try? ControlSocket.path(port: port) else { continue }
      let loop = MultiThreadedEventLoopGroup.singleton.next()
      // A cluster that was killed leaves a socket that nobody answers.
      if let client = try? WebClient.connect(socket: path, on: loop).wait() { found.append((port, client)) }
    }
    guard let first = found.first else {
      let week = CourseFiles.firstWeek
      throw ControlRefusal(
        wanted.map { "no cluster of yours runs at port \($0). Type: lab cluster up \(week)" }
          ?? "no cluster of yours runs. Type: lab cluster up \(week)")
    }
    guard found.count == 1 else {
      let ports = found.dropFirst().reduce(Text(describing: first.port)) { "\($0) and \($1.port)" }
      throw ControlRefusal("clusters run at ports \(ports): say which one with --port")
    }
    (port, client) = first
  }

  /// How the cluster is, with everything it remembers.
  public func state(afterEvent event: Int = 0) throws -> ClusterState {
    try JSONDecoder().decode(
      ClusterState.self, from: Data(ask("/_lab/state?texts=templates&events=\(event)")))
  }

  /// What a node has printed last.
  public func printed(by node: Int) throws -> String {
    String(decoding: try ask("/_lab/printed/\(node)"), as: UTF8.self)
  }

  /// Has something done, and returns what was done, in words.
  @discardableResult public func order(_ request: ControlRequest) throws -> Text {
    let answer = try ask("/_lab/control?texts=templates", body: JSONEncoder().encode(request))
    return try JSONDecoder().decode([String: Text].self, from: Data(answer))["text"] ?? ""
  }

  /// As `state` and `order`, for tasks, which must not hold up their thread.
  package func currentState(afterEvent event: Int = 0) async throws -> ClusterState {
    let answer = try await begin("/_lab/state?texts=templates&events=\(event)").get()
    return try JSONDecoder().decode(ClusterState.self, from: Data(body(of: answer)))
  }

  func bringAbout(_ request: ControlRequest) async throws {
    _ = try body(of: await begin("/_lab/control", JSONEncoder().encode(request)).get())
  }

  private func begin(_ path: String, _ body: Data? = nil) -> EventLoopFuture<WebClient.Answer> {
    client.ask(body == nil ? .GET : .POST, path, body: body.map { [UInt8]($0) } ?? [])
  }

  private func ask(_ path: String, body: Data? = nil) throws -> [UInt8] {
    let answer: WebClient.Answer
    do { answer = try begin(path, body).wait() } catch {
      throw ControlRefusal("the cluster at port \(port) has gone")
    }
    return try self.body(of: answer)
  }

  private func body(of answer: WebClient.Answer) throws(ControlRefusal) -> [UInt8] {
    guard answer.status == 200 else {
      let words = try? JSONDecoder().decode([String: Text].self, from: Data(answer.body))
      throw ControlRefusal(words?["error"] ?? "the cluster answered \(answer.status)")
    }
    return answer.body
  }
}
