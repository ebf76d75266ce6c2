import CourseFolder
import Foundation
import HTTPSupport
import Localization
import NIOHTTP1
import TerminalOutput
import WorkshopAPI

extension WebRequest {
  /// No message but an archive or shared work is longer.
  private static let maxMessageBytes: Int = 16_384
  private static let translators: [String: Translator] = CourseLanguage.allCases.map(\.rawValue)
    .reduce(into: [:]) { $0[$1] = Language.translator(for: $1) }

  /// Tokens travel in a header, because URLs are logged, and a browser would send a cookie to other ports too.
  var token: String? {
    headers["Authorization"].first.flatMap { $0.hasPrefix("Bearer ") ? String($0.dropFirst(7)) : nil }
  }

  /// The sender's address. A reverse proxy on this machine appends it to `X-Forwarded-For`.
  var address: String {
    guard let peer, peer.hasPrefix("127.") || peer == "::1" else { return peer ?? "" }
    return headers[canonicalForm: "X-Forwarded-For"].last.map(String.init) ?? peer
  }

  /// The translator of the language that the query names; nil for English.
  var translator: Translator? { query["language"].flatMap { Self.translators[$0] } }

  func requireSameProtocol() throws(Refusal) {
    let version = headers[WorkshopProtocol.header].first.flatMap { Int($0) } ?? 0
    guard version == WorkshopProtocol.version else {
      throw version < WorkshopProtocol.version ? .oldClient : .oldServer
    }
  }

  func decoded<Message: Decodable>(_ type: Message.Type, maxBytes: Int = maxMessageBytes) throws(Refusal)
    -> Message
  {
    guard body.count <= maxBytes, let message = try? JSONDecoder().decode(type, from: Data(body))
    else {
      throw .malformed
    }
    return message
  }

  func parameter(_ name: String) throws(Refusal) -> String {
    guard let value = query[name]?.removingPercentEncoding else { throw .malformed }
    return value
  }
}

extension WebResponse {
  init(_ refusal: Refusal) {
    self = .json(refusal.body, HTTPResponseStatus(statusCode: refusal.status), texts: .templates)
  }
}

extension String {
  /// A participant's name or question, without line breaks or characters that steer a terminal or the direction of writing.
  func asOneLine() throws(Refusal) -> String {
    guard unicodeScalars.count <= WorkshopProtocol.maxTextLength else { throw .textTooLong }
    return Screen.harmless(split(whereSeparator: \.isWhitespace).joined(separator: " "))
      .precomposedStringWithCanonicalMapping
  }
}
