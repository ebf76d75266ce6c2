import Glibc
import Testing

/// Ports of loopback for programs that cannot let the system choose.
enum Ports {
  /// The first of ten free ports. No other test gets them until this process ends.
  static func reserve() throws -> Int {
    // These are below the ports that the system gives to connections.
    let first = stride(from: 20_000, to: 32_000, by: 10).first { port in
      // A UDP socket stays bound as the reservation. It leaves the TCP port free, and also holds against other checkouts and users.
      boundSocket(port, kind: SOCK_DGRAM) != nil && (port..<port + 10).allSatisfy(isFree)
    }
    return try #require(first, "no ports are free")
  }

  private static func isFree(_ port: Int) -> Bool {
    guard let descriptor = boundSocket(port, kind: SOCK_STREAM) else { return false }
    close(descriptor)
    return true
  }

  private static func boundSocket(_ port: Int, kind: __socket_type) -> Int32? {
    let descriptor = socket(AF_INET, Int32(kind.rawValue | SOCK_CLOEXEC.rawValue), 0)
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_port = UInt16(port).bigEndian
    address.sin_addr.s_addr = inet_addr("127.0.0.1")
    let status = withUnsafeBytes(of: address) {
      bind(descriptor, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t($0.count))
    }
    if status == 0 { return descriptor }
    close(descriptor)
    return nil
  }
}
