import Cluster
import Glibc
import LabKit
import NIOCore
import Synchronization
import Testing

/// The listener on raw bytes. `LiveShopTests` has real clients.
struct KafkaServerTests {
  private final class MemoryLog: KafkaLog {
    let (topics, partitionCount, groups) = (["t"], 1, [String]())
    let stored = Mutex([KafkaRecord(key: nil, value: "first")])

    func offsets(of topic: String, partition: Int) -> Range<Int>? { stored.withLock { $0.indices } }
    func records(of topic: String, partition: Int, from offset: Int) -> [KafkaRecord]? {
      stored.withLock { Array($0[offset...]) }
    }
    func committedOffsets(of group: String, in topic: String) -> [Int: Int]? { [:] }

    func append(_ record: KafkaRecord, to topic: String, partition: Int) -> (partition: Int, offset: Int)? {
      stored.withLock {
        $0.append(KafkaRecord(offset: $0.count, key: record.key, value: record.value))
        return (0, $0.count - 1)
      }
    }
  }

  private final class Connection {
    private let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)

    init(to listener: WebListener) throws {
      var timeout = timeval(tv_sec: 25, tv_usec: 0)
      setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &timeout, socklen_t(MemoryLayout<timeval>.size))
      let address = try SocketAddress(ipAddress: "127.0.0.1", port: listener.port ?? 0)
      let status = address.withSockAddr { connect(descriptor, $0, socklen_t($1)) }
      try #require(status == 0)
    }

    deinit { close(descriptor) }

    func write(_ bytes: [UInt8], isLast: Bool = false) {
      _ = send(descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL))
      if isLast { shutdown(descriptor, Int32(SHUT_WR)) }
    }

    /// The next response after its correlation id, or nil if the listener has closed the connection.
    func response() throws -> [UInt8]? {
      guard let length = try read(4) else { return nil }
      return try read(length.reduce(0) { $0 << 8 | Int($1) }).map { Array($0.dropFirst(4)) }
    }

    private func read(_ count: Int) throws -> [UInt8]? {
      var bytes = [UInt8](repeating: 0, count: count)
      var (received, failure) = (-1, EINTR)
      while received < 0, failure == EINTR {
        (received, failure) = (recv(descriptor, &bytes, count, Int32(MSG_WAITALL)), errno)
      }
      try #require(
        received >= 0 || failure == ECONNRESET, "the listener neither answered nor closed the connection")
      return received == count ? bytes : nil
    }
  }

  private let log = MemoryLog()

  private func number(_ value: Int, _ size: Int) -> [UInt8] {
    (0..<size).reversed().map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
  }

  private func request(_ key: Int, version: Int, _ body: [UInt8]...) -> [UInt8] {
    let content =
      [number(key, 2), number(version, 2), number(7, 4), number(-1, 2)].joined() + Array(body.joined())
    return number(content.count, 4) + content
  }

  /// An array of topic "t" with partition 0.
  private var partition: [UInt8] { [0, 0, 0, 1, 0, 1, 116, 0, 0, 0, 1, 0, 0, 0, 0] }
  private var fetch: [UInt8] {
    request(
      1, version: 4, number(0, 8), number(0, 4), number(999, 4), [0], partition, number(0, 8), number(999, 4))
  }

  /// A request to produce the batch that a fetch returns.
  private func produce(over connection: Connection) throws -> [UInt8] {
    connection.write(fetch)
    let batch = try #require(try connection.response()).dropFirst(4 + partition.count + 22)
    return request(0, version: 3, number(-1, 2), number(1, 2), number(0, 4), partition, Array(batch))
  }

  @Test func `A truncated, oversized or random frame closes that connection only`() throws {
    let listener = try KafkaServer.listen(port: 0, log: log)
    defer { listener.close() }
    let bystander = try Connection(to: listener)
    let valid = [
      fetch, try produce(over: bystander), request(3, version: 1, number(-1, 4)),
      request(9, version: 1, number(0, 2), partition),
    ]
    var random = RandomStream(seed: 45)
    for round in 0..<600 {
      let (connection, frame) = (try Connection(to: listener), random.element(of: valid))
      let noise = (0..<random.next(in: 10...80)).map { _ in UInt8(random.next(in: 0...255)) }
      switch round % 4 {
      case 0: connection.write(Array(frame.prefix(random.next(in: 1...frame.count - 1))), isLast: true)
      case 1: connection.write(number(random.next(in: (1 << 20) + 1...(1 << 32) - 1), 4) + noise)
      case 2:
        connection.write(number(noise.count, 4) + noise)
        if let refusal = try connection.response() { #expect(refusal.starts(with: [0, 35])) }
      default:
        // A damaged request may still be a valid one.
        var damaged = frame
        for byte in noise.prefix(2) { damaged[random.next(in: 4...frame.count - 1)] = byte }
        connection.write(damaged, isLast: true)
        _ = try connection.response()
      }
      #expect(try connection.response() == nil, "round \(round)")
    }
    bystander.write(request(18, version: 0))
    #expect(try bystander.response()?.starts(with: [0, 0]) == true)
    #expect(log.stored.withLock { $0.allSatisfy { $0.value == "first" } })
  }

  @Test func `Requests sent together are answered in order, and errors have Kafka's codes`() throws {
    let listener = try KafkaServer.listen(port: 0, log: log)
    defer { listener.close() }
    let connection = try Connection(to: listener)
    let produce = try produce(over: connection)
    connection.write(
      Array([request(18, version: 3), produce.dropLast() + [9], produce, request(999, version: 0)].joined()))
    #expect(try connection.response()?.starts(with: [0, 35]) == true)
    #expect(try connection.response()?.starts(with: partition + [0, 2]) == true)
    #expect(try connection.response()?.starts(with: partition + [0, 0] + number(1, 8)) == true)
    #expect(try connection.response()?.starts(with: [0, 35]) == true)
    #expect(try connection.response() == nil)
  }
}
