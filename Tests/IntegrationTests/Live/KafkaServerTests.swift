import HTTPSupport
import Kafka
import LabKit
import Synchronization
import Testing

/// The listener on raw bytes. `LiveShopTests` has real clients.
struct KafkaServerTests {
  let log = MemoryLog()

  /// Requests about a group and about producer ids. The join is the first member's, so it waits for no other.
  private func coordinatorRequests(group: String) -> [[UInt8]] {
    let member = joined(text(group), number(-1, 4), text(""))
    let namedBytes = joined(number(1, 4), text("range"), sized([1, 2, 3]))
    return [
      request(8, version: 3, member, number(-1, 8), partition, number(1, 8), text("note")),
      request(10, version: 1, text(group), [0]),
      request(
        11, version: 2, text(group), number(1_000, 4), number(1_000, 4), text(""), text("consumer"),
        namedBytes),
      request(12, version: 1, member), request(13, version: 1, text(group), text("m")),
      request(14, version: 1, member, namedBytes), request(15, version: 1, number(1, 4), text(group)),
      request(22, version: 1, number(-1, 2), number(0, 4)),
    ]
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
    for frame in coordinatorRequests(group: "valid") {
      bystander.write(frame)
      try #require(try bystander.response()?.starts(with: number(0, 4)) == true)
    }
    var random = RandomStream(seed: 45)
    for round in 0..<2_000 {
      let frames = valid + coordinatorRequests(group: "\(round) \(round) \(round)")
      let (connection, frame) = (try Connection(to: listener), random.element(of: frames))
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
