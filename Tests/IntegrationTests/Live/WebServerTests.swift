import Checkers
import Cluster
import Foundation
import Glibc
import HTTPSupport
import LabKit
import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization
import Testing

@Suite("The cluster's HTTP", .serialized, .timeLimit(.minutes(30)))
struct WebServerTests {
  private let server = WebServer()

  private func listen() throws -> WebListener {
    try server.listen(on: .port(host: "127.0.0.1", 0)) { request in
      .text("\(request.method) \(request.path) \(request.body.count)")
    }
  }

  /// Sends bytes as they are; returns what came back until the other side closed, or for so long.
  private func send(_ bytes: [UInt8], to port: Int, seconds: Int = 60) -> String {
    let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
    defer { close(descriptor) }
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_port = in_port_t(port).bigEndian
    address.sin_addr.s_addr = inet_addr("127.0.0.1")
    let isConnected = withUnsafePointer(to: &address) {
      $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
        connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
      }
    }
    guard isConnected else { return "refused" }
    var limit = timeval(tv_sec: seconds, tv_usec: 0)
    setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
    _ = Glibc.send(descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL))
    shutdown(descriptor, Int32(SHUT_WR))
    var answer: [UInt8] = []
    var buffer = [UInt8](repeating: 0, count: 4_096)
    while case let count = read(descriptor, &buffer, buffer.count), count > 0 { answer += buffer[..<count] }
    return String(decoding: answer, as: UTF8.self)
  }

  /// Only root may set `SO_DEBUG`, which has the same number as `TCP_NODELAY`.
  @Test func `A connection sends without delay, and needs no option that only root may set`() throws {
    let options = Mutex<[Bool]>([])
    let listener = try WebListener(on: .port(host: "127.0.0.1", 0)) { channel in
      let socket = try #require(channel.syncOptions)
      let values = try [
        socket.getOption(.tcpOption(.tcp_nodelay)),
        socket.getOption(.socketOption(.init(rawValue: SO_DEBUG))),
      ]
      options.withLock { $0 = values.map { $0 != 0 } }
      throw ChannelError.eof
    }
    defer { listener.close() }
    _ = send([], to: try #require(listener.port))
    #expect(options.withLock { $0 } == [true, false])
  }

  @Test("requests in one connection are answered in their order")
  func pipelining() throws {
    let listener = try listen()
    defer { listener.close() }
    let port = try #require(listener.port)
    let answer = send(
      Array(
        "GET /a HTTP/1.1\r\nHost: x\r\n\r\nPOST /b HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\nConnection: close\r\n\r\nabc"
          .utf8), to: port)
    let first = try #require(answer.range(of: "GET /a 0"))
    let second = try #require(answer.range(of: "POST /b 3"))
    #expect(first.upperBound < second.lowerBound)
  }

  @Test("bodies and heads that are too large are refused, and nobody else notices")
  func limits() throws {
    let listener = try listen()
    defer { listener.close() }
    let port = try #require(listener.port)
    let body =
      Array("PUT /x HTTP/1.1\r\nHost: x\r\nContent-Length: 2000000\r\n\r\n".utf8)
      + Array(repeating: 65, count: 2_000_000)
    // A body that goes on may meet a closed connection: then there is no answer to read.
    let refusal = send(body, to: port)
    #expect(refusal.isEmpty || refusal.hasPrefix("HTTP/1.1 413"))
    let head =
      Array("GET /x HTTP/1.1\r\nLong: ".utf8) + Array(repeating: 65, count: 200_000) + Array("\r\n\r\n".utf8)
    #expect(!send(head, to: port).contains("200 OK"))
    #expect(send(Array("GET /ok HTTP/1.0\r\n\r\n".utf8), to: port).contains("GET /ok 0"))
  }

  @Test("2,000 broken requests do no harm")
  func fuzz() throws {
    let listener = try listen()
    defer { listener.close() }
    let port = try #require(listener.port)
    var choices = RandomStream(seed: 2_026)
    let good = Array(
      "PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\nConnection: close\r\n\r\nhello".utf8)
    for _ in 0..<2_000 {
      var bytes = good
      for _ in 0...choices.next(in: 0...4) {
        let place = choices.next(in: 0...bytes.count - 1)
        switch choices.next(in: 0...2) {
        case 0: bytes[place] = UInt8(choices.next(in: 0...255))
        case 1: bytes.remove(at: place)
        default: bytes.insert(contentsOf: Array("\r\n: ".utf8), at: place)
        }
      }
      _ = send(bytes, to: port, seconds: 20)
    }
    #expect(send(good, to: port).contains("PUT /kv/x 5"))
  }

  @Test("connections beyond the limit are closed; when others have gone there is room again")
  func crowd() throws {
    let listener = try listen()
    defer { listener.close() }
    let port = try #require(listener.port)
    var held: [Int32] = []
    for _ in 0..<600 {
      let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
      var address = sockaddr_in()
      address.sin_family = sa_family_t(AF_INET)
      address.sin_port = in_port_t(port).bigEndian
      address.sin_addr.s_addr = inet_addr("127.0.0.1")
      withUnsafePointer(to: &address) {
        $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
          _ = connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
        }
      }
      held.append(descriptor)
    }
    usleep(300_000)
    let request = Array("GET /late HTTP/1.0\r\n\r\n".utf8)
    #expect(!send(request, to: port, seconds: 2).contains("GET /late"))
    for descriptor in held { close(descriptor) }
    var answer = ""
    for _ in 0..<200 where !answer.contains("GET /late") {
      usleep(50_000)
      answer = send(request, to: port)
    }
    #expect(answer.contains("GET /late"))
  }

  @Test(
    "only who names this machine's address is answered, and no other site's page",
    arguments: [
      (["Host": "localhost:8080"], true), (["Host": "127.0.0.1:8080"], true), (["Host": "[::1]:8080"], true),
      ([:], false), (["Host": "evil.example:8080"], false),
      (["Host": "localhost:8080", "Origin": "http://localhost:8080"], true),
      (["Host": "localhost:8080", "Origin": "http://evil.example"], false),
      (["Host": "localhost:8080", "Origin": "null"], false),
      (["Host": "localhost:8080", "Origin": "http://localhost:3000"], false),
    ] as [([String: String], Bool)])
  func visitors(headers: [String: String], isWelcome: Bool) {
    let head = HTTPRequestHead(
      version: .http1_1, method: .PUT, uri: "/kv/x", headers: HTTPHeaders(headers.map { ($0.key, $0.value) }))
    #expect((Visitor(port: 8_080).objection(to: WebRequest(head, body: [])) == nil) == isWelcome)
  }

  @Test(
    arguments: [
      (["Host": "lab.example"], true), (["Host": "lab.example", "Origin": "https://lab.example"], true),
      (["Host": "localhost:8080"], true), (["Host": "other.example"], false), (["Host": "example"], false),
      (["Host": "lab.example", "Origin": "http://lab.example"], false),
      (["Host": "lab.example", "Origin": "https://other.example"], false), ([:], false),
    ] as [([String: String], Bool)])
  func `A proxy's own pages are answered too`(headers: [String: String], isWelcome: Bool) {
    let head = HTTPRequestHead(
      version: .http1_1, method: .PUT, uri: "/kv/x", headers: HTTPHeaders(headers.map { ($0.key, $0.value) }))
    let visitor = Visitor(port: 8_080, proxyOrigin: "https://lab.example")
    #expect((visitor.objection(to: WebRequest(head, body: [])) == nil) == isWelcome)
  }

  @Test("a history is judged beside the event loops, which serve others meanwhile")
  func judgement() throws {
    let ledger = ClientLedger<KeyValueInput, KeyValueOutput> { _ in
      .undecided(reason: MultiThreadedEventLoopGroup.currentEventLoop == nil ? "beside" : "on a loop")
    } describe: { input, _ in
      ("\(input)", "")
    }
    _ = ledger.begin(.get("x"), at: 1)
    let listener = try server.listen(on: .port(host: "127.0.0.1", 0)) { _ in
      .text(await ledger.summary(since: 0, holds: "").text.english)
    }
    defer { listener.close() }
    let answer = send(Array("GET / HTTP/1.0\r\n\r\n".utf8), to: try #require(listener.port))
    #expect(answer.hasSuffix("\r\n\r\nbeside"), "\(answer)")
  }

  @Test("who is sent on to another node takes the whole question along")
  func target() {
    for uri in ["/kv/x", "/topics/orders/0?from=5&all", "/?", "/a?b?c"] {
      let head = HTTPRequestHead(version: .http1_1, method: .GET, uri: uri)
      #expect(WebRequest(head, body: []).target == uri)
    }
  }
}
