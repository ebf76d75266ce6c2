import HTTPSupport
import Kafka
import Synchronization
import Testing

extension KafkaServerTests {
  @Test func `A retry of one of the last five batches is stored once, and gets its original offset`() throws {
    let batches = ["ab", "cd", "ef", "gh", "ij", "kl"].enumerated().map { produce($1, sequence: 2 * $0) }
    let offsets = [1, 3, 5, 7, 9, 11].map { "offset \($0)" }
    #expect(try outcomes(of: batches + batches) == offsets + ["error 45"] + offsets.dropFirst())
    #expect(log.produced.joined() == "abcdefghijkl")
  }

  @Test func `Gaps, old epochs and unknown producers are refused`() throws {
    let steps = [
      (produce("x", sequence: 3), "error 59"), (produce("a", sequence: 0), "offset 1"),
      (produce("x", sequence: 2), "error 45"), (produce("xx", sequence: 0), "error 45"),
      (produce("x", epoch: 1, sequence: 1), "error 45"), (produce("b", epoch: 1, sequence: 0), "offset 2"),
      (produce("x", sequence: 1), "error 47"), (produce("c", producer: 2, sequence: 0), "offset 3"),
    ]
    #expect(try outcomes(of: steps.map(\.0)) == steps.map(\.1))
  }

  @Test(arguments: [MemoryLog.Fault.down, .lostRequest, .lostReply])
  func `A retry completes a partly stored batch, before the next batch`(fault: MemoryLog.Fault) throws {
    log.faults.withLock { $0 = [nil, fault] }
    let (first, second) = (produce("abc", sequence: 0), produce("d", sequence: 3))
    #expect(
      try outcomes(of: [first, second, first, first, second]) == [
        "error 7", "error 7", fault == .lostReply ? "error 7" : "offset 1", "offset 1", "offset 4",
      ])
    #expect(log.produced.joined() == "abcd")
  }

  @Test func `A retry waits for a first try that is still in flight`() throws {
    let listener = try KafkaServer.listen(port: 0, log: log)
    defer { listener.close() }
    log.faults.withLock { $0 = [nil, .slow] }
    let connections = try (0..<3).map { _ in try Connection(to: listener) }
    for connection in connections { connection.write(produce("abc", sequence: 0)) }
    #expect(try connections.map(outcome) == ["offset 1", "offset 1", "offset 1"])
    #expect(log.produced.joined() == "abc")
  }

  @Test func `Producer ids differ after a restart, and a transactional producer gets none`() throws {
    let responses = try [number(-1, 2), number(-1, 2), text("transaction")].map { name in
      let listener = try KafkaServer.listen(port: 0, log: log)
      defer { listener.close() }
      let connection = try Connection(to: listener)
      connection.write(request(22, version: 1, name, number(0, 4)))
      return try #require(try connection.response())
    }
    #expect(responses.map { $0[5] } == [0, 0, 53])
    #expect(responses[0] != responses[1])
  }
}
