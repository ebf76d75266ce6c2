import Glibc
import HTTPSupport
import Kafka
import NIOCore
import Synchronization
import Testing

/// A log in memory, and a client that shares no code with the listener.
extension KafkaServerTests {
  final class MemoryLog: KafkaLog {
    enum Fault { case down, lostRequest, lostReply, slow }

    let (topics, partitionCount, groups) = (["t"], 1, [String]())
    let stored = Mutex([KafkaRecord(key: nil, value: "first")])
    /// What happens to the next appends.
    let faults = Mutex<[Fault?]>([])

    var produced: [String] { stored.withLock { $0.dropFirst().map(\.value) } }

    func offsets(of topic: String, partition: Int) -> Range<Int>? { stored.withLock { $0.indices } }
    func records(of topic: String, partition: Int, from offset: Int) -> [KafkaRecord]? {
      stored.withLock { Array($0[offset...]) }
    }
    func committedOffsets(of group: String, in topic: String) -> [Int: Int]? { [:] }

    func append(_ record: KafkaRecord, to topic: String, partition: Int) async -> KafkaAppend {
      let fault = faults.withLock { $0.isEmpty ? nil : $0.removeFirst() }
      if fault == .down { return .notStored }
      if fault == .lostRequest { return .unknown { .notStored } }
      if fault == .slow { try? await Task.sleep(for: .milliseconds(200)) }
      let outcome = stored.withLock {
        $0.append(KafkaRecord(offset: $0.count, key: record.key, value: record.value))
        return KafkaAppend.stored(partition: 0, offset: $0.count - 1)
      }
      return fault == .lostReply ? .unknown { .unknown { outcome } } : outcome
    }
  }

  final class Connection {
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

  func number(_ value: Int, _ size: Int) -> [UInt8] {
    (0..<size).reversed().map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
  }

  func request(_ key: Int, version: Int, _ body: [UInt8]...) -> [UInt8] {
    let content =
      [number(key, 2), number(version, 2), number(7, 4), number(-1, 2)].joined() + Array(body.joined())
    return number(content.count, 4) + content
  }

  /// An array of topic "t" with partition 0.
  var partition: [UInt8] { [0, 0, 0, 1, 0, 1, 116, 0, 0, 0, 1, 0, 0, 0, 0] }
  var fetch: [UInt8] {
    request(
      1, version: 4, number(0, 8), number(0, 4), number(999, 4), [0], partition, number(0, 8), number(999, 4))
  }

  func text(_ text: String) -> [UInt8] { number(text.utf8.count, 2) + text.utf8 }
  func sized(_ bytes: [UInt8]) -> [UInt8] { number(bytes.count, 4) + bytes }
  func joined(_ parts: [UInt8]...) -> [UInt8] { Array(parts.joined()) }

  /// A request to produce one record per letter.
  func produce(_ letters: String, producer: Int = 1, epoch: Int = 0, sequence: Int) -> [UInt8] {
    produce(
      records: letters.utf8.flatMap { [14, 0, 0, 0, 1, 2, $0, 0] }, count: letters.count, attributes: 0,
      stamp: joined(number(producer, 8), number(epoch, 2), number(sequence, 4)))
  }

  func produce(
    records: [UInt8], count: Int, attributes: Int, stamp: [UInt8] = Array(repeating: 255, count: 14)
  ) -> [UInt8] {
    let body = joined(
      number(attributes, 2), number(count - 1, 4), number(0, 16), stamp, number(count, 4), records)
    var crc = UInt32.max
    for byte in body {
      crc ^= UInt32(byte)
      for _ in 0..<8 { crc = crc >> 1 ^ (crc & 1) * 0x82F6_3B78 }
    }
    let batch = number(0, 8) + sized(joined(number(-1, 4), [2], number(Int(~crc), 4), body))
    return request(0, version: 3, number(-1, 2), number(-1, 2), number(0, 4), partition, sized(batch))
  }

  /// The next response to a produce request, such as "offset 1" or "error 45".
  func outcome(on connection: Connection) throws -> String {
    var response = ByteBuffer(bytes: try #require(try connection.response()).dropFirst(partition.count))
    let fields = response.readMultipleIntegers(as: (Int16, Int64).self)
    let (error, offset) = try #require(fields)
    return error == 0 ? "offset \(offset)" : "error \(error)"
  }

  /// Starts a listener, and sends it produce requests, each over a new connection.
  func outcomes(of requests: [[UInt8]]) throws -> [String] {
    let listener = try KafkaServer.listen(port: 0, log: log)
    defer { listener.close() }
    return try requests.map { request in
      let connection = try Connection(to: listener)
      connection.write(request)
      return try outcome(on: connection)
    }
  }
}
