import NIOHTTP1

/// Whether a request may have come from where it says.
///
/// A page of another site can make a browser send requests to this machine. It cannot make it name another host than the one it
/// asked (`Host`), nor hide where it comes from (`Origin`), nor read the token that the cluster's own page holds.
package struct Visitor {
  let port: Int
  /// The origin of a proxy that passes on its user's requests with their headers, such as `https://lab.example.edu`.
  let proxyOrigin: String?

  package init(port: Int, proxyOrigin: String? = nil) {
    self.port = port
    self.proxyOrigin = proxyOrigin
  }

  /// Why a request is refused; nil if it is not.
  package func objection(to request: WebRequest) -> String? {
    let host = request.headers["Host"].first ?? ""
    let isProxied = proxyOrigin?.hasSuffix("://\(host)") == true
    guard isProxied || Self.isAddress(Self.name(in: host)) else {
      return "the Host header must name the address that the request went to, such as localhost:\(port)"
    }
    guard let origin = request.headers["Origin"].first else { return nil }
    let ownOrigin = isProxied ? proxyOrigin : "http://\(host)"
    return origin == ownOrigin ? nil : "requests of other sites' pages are refused (Origin: \(origin))"
  }

  /// Without its port.
  private static func name(in host: String) -> Substring {
    if host.hasPrefix("[") { return host.prefix { $0 != "]" }.dropFirst() }
    return host.prefix { $0 != ":" }
  }

  /// Names can be made to mean this machine by anybody who owns one; addresses cannot.
  private static func isAddress(_ name: Substring) -> Bool {
    if name.lowercased() == "localhost" { return true }
    if name.contains(":") { return name.allSatisfy { $0.isHexDigit || $0 == ":" || $0 == "." } }
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
  }
}
