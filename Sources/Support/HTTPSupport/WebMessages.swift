import Foundation
import Localization
import NIOCore
import NIOHTTP1

/// A request as it came over HTTP, whole.
public struct WebRequest: Sendable {
  public let method: HTTPMethod
  /// Beginning with a slash, percent-encoded, without what follows a question mark.
  public let path: String
  public let query: [String: String]
  /// The question mark and what follows it, as they came; empty if there is none.
  private let question: String
  public let headers: HTTPHeaders
  public let body: [UInt8]
  /// The IP address that it came from; nil on a Unix socket.
  package let peer: String?

  package init(_ head: HTTPRequestHead, body: [UInt8], peer: String? = nil) {
    self.peer = peer
    method = head.method
    let parts = head.uri.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
    path = String(parts[0])
    question = parts.count > 1 ? "?\(parts[1])" : ""
    var query: [String: String] = [:]
    for pair in parts.count > 1 ? parts[1].split(separator: "&") : [] {
      let words = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      query[String(words[0])] = words.count > 1 ? String(words[1]) : ""
    }
    self.query = query
    headers = head.headers
    self.body = body
  }

  /// The same request for another path.
  package init(_ request: WebRequest, path: String) {
    (method, query, headers, body) = (request.method, request.query, request.headers, request.body)
    (question, peer) = (request.question, request.peer)
    self.path = path
  }

  /// The path with all that is asked: what somebody is sent on with.
  package var target: String { path + question }

  /// A part of the path without its percent signs; nil if they stand for no text.
  package func decoded(_ part: Substring) -> String? { part.removingPercentEncoding }
}

/// What is answered.
public struct WebResponse: Sendable {
  package var status: HTTPResponseStatus
  package var headers: HTTPHeaders
  package var body: [UInt8] = []
  /// The node to ask the same instead.
  package var redirect: Int?

  package init(_ status: HTTPResponseStatus, _ type: String, _ body: [UInt8]) {
    self.status = status
    headers = ["Content-Type": type, "Cache-Control": "no-store", "X-Content-Type-Options": "nosniff"]
    self.body = body
  }

  package static let done = WebResponse(.noContent, "text/plain; charset=utf-8", [])

  package static func text(_ text: String) -> WebResponse {
    WebResponse(.ok, "text/plain; charset=utf-8", Array(text.utf8))
  }

  package static func json(
    _ value: some Encodable, _ status: HTTPResponseStatus = .ok, texts: Text.Encoding = .english
  ) -> WebResponse {
    let encoder = JSONEncoder(texts: texts)
    let data = (try? encoder.encode(value)) ?? Data("null".utf8)
    return WebResponse(status, "application/json", Array(data) + [UInt8(ascii: "\n")])
  }

  /// An error in words that say what was expected, and what to do.
  package static func problem(_ status: HTTPResponseStatus, _ words: String, retry: Bool = false)
    -> WebResponse
  {
    var response = json(["error": words], status)
    if retry { response.headers.add(name: "Retry-After", value: "1") }
    return response
  }

  package static func notAllowed(_ methods: String) -> WebResponse {
    var response = problem(.methodNotAllowed, "the allowed methods are \(methods)")
    response.headers.add(name: "Allow", value: methods)
    return response
  }

  package static func redirect(to node: Int, _ words: String) -> WebResponse {
    var response = problem(.temporaryRedirect, words)
    response.redirect = node
    return response
  }
}
