import Foundation
import Localization
import Platform

/// Where a workshop's server is, as `lab join` was given it.
package struct ServerAddress: Codable, Sendable, Equatable {
  /// The address without a slash at its end. It may have a path, if a reverse proxy adds one.
  package let url: String

  /// Reads an address as people type or paste it.
  package init(_ text: String, defaultScheme: String = "http") throws(UsageError) {
    let typed = text.trimmingCharacters(in: .whitespacesAndNewlines.union(["<", ">", "\"", "'"]))
    guard var parts = URLComponents(string: typed.contains("://") ? typed : defaultScheme + "://" + typed),
      let scheme = parts.scheme?.lowercased(), ["http", "https"].contains(scheme),
      parts.host?.isEmpty == false,
      parts.user == nil, (1...65_535).contains(parts.port ?? 80)
    else {
      throw UsageError("\"\(text)\" is not a server's address. It looks like this: https://lab.example.edu")
    }
    (parts.scheme, parts.query, parts.fragment) = (scheme, nil, nil)
    parts.path = parts.path.replacing(/\/(?:board|projector)?\/*$/, with: "")
    url = parts.string ?? typed
  }

  /// Reads an address. Without a scheme it is HTTPS, except for a server on this machine that does not speak that.
  package static func preferringHTTPS(_ text: String) throws -> ServerAddress {
    let plain = try ServerAddress(text)
    let secure = try ServerAddress(text, defaultScheme: "https")
    if try secure == plain || ServerConnection(address: secure, timeoutSeconds: 10).isAnswered() {
      return secure
    }
    guard plain.isLoopback else {
      throw ServerProblem(
        text:
          "cannot reach \(secure.url). Check the address and your network. If your instructor gave you \(plain.url), type all of that",
        isTemporary: true)
    }
    return plain
  }

  /// Whether the server is on this machine.
  package var isLoopback: Bool {
    url.prefixMatch(of: /https?:\/\/(?:localhost|127(?:\.\d+){3}|\[::1\])(?:[:\/]|$)/.ignoresCase()) != nil
  }

  /// Whether others on the network can read what is sent.
  package var isUnencrypted: Bool { url.hasPrefix("http:") && !isLoopback }
}
