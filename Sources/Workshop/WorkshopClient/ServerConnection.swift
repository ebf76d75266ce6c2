import Foundation
import Localization
import Platform
import TerminalOutput
import WorkshopAPI

/// Why a request to the workshop's server failed.
package struct ServerProblem: Error, TextConvertible {
  /// What is wrong, and what to do.
  package var text: Text
  /// Whether the same request may succeed later.
  package let isTemporary: Bool
}

/// Sends requests through `curl`, which speaks HTTPS and verifies certificates.
struct ServerConnection {
  enum Body {
    case none
    case message(any Encodable)
    case file(URL, type: String)
  }

  private static let maxResponseBytes: Int = 100_000_000
  /// Exit codes of curl.
  private static let certificateFailure: Int32 = 60
  private static let unreadableCertificates: Int32 = 77

  let address: ServerAddress
  var token: String?
  var timeoutSeconds: Int = 30

  func response<Message: Decodable>(
    _ type: Message.Type, to route: Route, _ query: KeyValuePairs<String, String> = [:], body: Body = .none
  ) throws -> Message {
    let content = try send(route, query, body: body)
    guard let message = try? JSONDecoder().decode(type, from: content) else { throw notAServer }
    return message
  }

  /// Returns the body of a successful response.
  @discardableResult func send(
    _ route: Route, _ query: KeyValuePairs<String, String> = [:], body: Body = .none
  ) throws
    -> Data
  {
    let (status, content) = try exchange(options(for: route, query, body))
    if (200..<300).contains(status) { return content }
    let isTemporary = status >= 500 || status == 429
    guard let refusal = try? JSONDecoder().decode(Refusal.Body.self, from: content) else {
      guard isTemporary else { throw notAServer }
      throw ServerProblem(
        text:
          "the server behind \(address.url) is down (status \(status)). Tell your instructor, and try again",
        isTemporary: true)
    }
    throw ServerProblem(
      text: Screen.harmless(refusal.message ?? Text(verbatim: refusal.error)), isTemporary: isTemporary)
  }

  /// Whether any web server answers at the address. Throws if its certificate cannot be verified.
  func isAnswered() throws -> Bool {
    do { _ = try exchange(options(for: .home, [:], .none)) } catch let problem as ServerProblem
      where problem.isTemporary
    { return false }
    return true
  }

  private var notAServer: ServerProblem {
    ServerProblem(
      text:
        "\(address.url) does not answer like lab serve. Check the address, and whether it begins with https://",
      isTemporary: false)
  }

  private func unreachable(_ reason: String) -> ServerProblem {
    ServerProblem(
      text: "cannot reach \(address.url) (\(reason)). Check the address and your network, and try again",
      isTemporary: true)
  }

  private func options(for route: Route, _ query: KeyValuePairs<String, String>, _ body: Body) throws -> [(
    String, String
  )] {
    let parameters = query.map {
      "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: .urlUnreserved) ?? "")"
    }
    var options = [
      ("url", address.url + route.path + (query.isEmpty ? "" : "?" + parameters.joined(separator: "&"))),
      ("request", route.method), ("header", "\(WorkshopProtocol.header): \(WorkshopProtocol.version)"),
      ("header", "Expect:"), ("max-time", "\(timeoutSeconds)"), ("max-filesize", "\(Self.maxResponseBytes)"),
      ("write-out", "%{http_code}"),
    ]
    if let token { options.append(("header", ["Authorization:", "Bearer", token].joined(separator: " "))) }
    if address.isLoopback { options.append(("noproxy", "*")) }
    switch body {
    case .none: break
    case .message(let message):
      let json = String(decoding: try JSONEncoder().encode(message), as: UTF8.self)
      options += [("header", "Content-Type: application/json"), ("data-raw", json)]
    case .file(let file, let type):
      options += [
        ("header", ["Content-Type:", type].joined(separator: " ")), ("data-binary", "@" + file.path),
      ]
    }
    return options
  }

  /// The options go to curl's standard input, because other users can read a command line.
  private func exchange(_ options: [(String, String)]) throws -> (status: Int, body: Data) {
    guard let curl = Tool.find("curl") else {
      throw ServerProblem(
        text: "lab needs curl to reach the server. Install it: sudo apt install curl", isTemporary: false)
    }
    let escapes: [Unicode.Scalar: String] = ["\\": "\\\\", "\"": "\\\"", "\n": "\\n", "\r": "\\r"]
    let configuration = options.map { name, value in
      "\(name) = \"\(value.unicodeScalars.map { escapes[$0] ?? String($0) }.joined())\"\n"
    }
    let files = try [Data(configuration.joined().utf8), Data(), Data()].map {
      FileHandle(fileDescriptor: try OpenFile(content: $0).descriptor, closeOnDealloc: true)
    }
    let ending = try Subprocess(
      [curl.path, "--disable", "--silent", "--show-error", "--globoff", "--http1.1", "--config", "-"],
      input: files[0].fileDescriptor, output: files[1].fileDescriptor, errors: files[2].fileDescriptor
    ).wait()
    let printed = try files.dropFirst().map { file in
      try file.seek(toOffset: 0)
      return try file.readToEnd() ?? Data()
    }
    guard ending != .exited(Self.certificateFailure) else {
      throw ServerProblem(
        text:
          "the certificate of \(address.url) is not trusted. If your instructor gave you a certificate file, set CURL_CA_BUNDLE to its path",
        isTemporary: false)
    }
    if ending == .exited(Self.unreadableCertificates),
      let file = ProcessInfo.processInfo.environment["CURL_CA_BUNDLE"]
    {
      throw ServerProblem(
        text: "CURL_CA_BUNDLE is \(file), which is not a readable certificate file. Correct or unset it",
        isTemporary: false)
    }
    guard ending == .exited(0), let status = Int(String(decoding: printed[0].suffix(3), as: UTF8.self)) else {
      let line = String(decoding: printed[1], as: UTF8.self).prefix { !$0.isNewline }
      throw unreachable(Screen.harmless(String(line.trimmingPrefix(#/curl: \(\d+\) /#))))
    }
    return (status, printed[0].dropLast(3))
  }
}

extension CharacterSet {
  fileprivate static let urlUnreserved: CharacterSet = CharacterSet(
    charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~")
}
