import HTTPSupport
import NIOCore

/// Requests that write and read records.
extension KafkaRequest {
  private struct Fetched {
    var error: KafkaError?
    var offsets: Range<Int> = -1 ..< -1
    var records: [KafkaRecord] = []
  }

  private static let maxWaitMilliseconds: Int = 10_000
  private static let pollInterval: Duration = .milliseconds(100)

  /// As in Kafka, a producer without transactions always gets a new id with epoch 0, and raises the epoch by itself.
  mutating func initProducerID() throws {
    let isTransactional = try !input.string().isEmpty
    output.throttleTime()
    output.error(isTransactional ? .transactionalIDAuthorizationFailed : nil)
    // A counter would repeat the ids of producers that outlive a restart of the cluster.
    output.int64(isTransactional ? -1 : .random(in: 0 ..< .max))
    output.int16(isTransactional ? -1 : 0)
  }

  /// Returns whether the producer waits for the response.
  mutating func produce() async throws -> Bool {
    // Between the transaction's id and the timeout.
    let (_, acks, _) = (try input.string(), try input.integer(Int16.self), try input.bytes(4))
    let topics = try input.topics { try $0.bytes() } ?? []
    let results = await topics.results { topic, partition, bytes in await append(bytes, to: topic, partition)
    }
    output.topics(results) { [version] output, result in
      output.error(result.error)
      output.int64(result.offset)
      // The time of the append, and the partition's first offset, are unknown.
      for _ in 1...(version >= 5 ? 2 : 1) { output.int64(-1) }
    }
    output.throttleTime()
    return acks != 0
  }

  private func append(_ bytes: ByteBuffer, to topic: String, _ partition: Int) async -> (
    error: KafkaError?, offset: Int
  ) {
    guard exists(topic, partition) else { return (.unknownTopicOrPartition, -1) }
    do {
      return (
        nil, try await broker.appender.append(RecordBatch.decode(bytes), to: topic, partition: partition)
      )
    } catch { return (error, -1) }
  }

  mutating func fetch() async throws {
    try input.bytes(4)
    let (wait, minBytes, maxBytes) = (
      try input.integer(Int32.self), try input.integer(Int32.self), try input.integer(Int32.self)
    )
    // The isolation level makes no difference without transactions.
    try input.bytes(1)
    let topics =
      try input.topics { [version] partition in
        let offset = try partition.integer(Int64.self)
        if version >= 5 { try partition.bytes(8) }
        return (offset: offset, maxBytes: try partition.integer(Int32.self))
      } ?? []
    let deadline = ContinuousClock.now + .milliseconds(minBytes > 0 ? min(wait, Self.maxWaitMilliseconds) : 0)
    var results = await read(topics, maxBytes: maxBytes)
    while ContinuousClock.now < deadline,
      !results.contains(where: { $0.partitions.contains { !$0.details.records.isEmpty } })
    {
      try await Task.sleep(for: Self.pollInterval)
      results = await read(topics, maxBytes: maxBytes)
    }
    output.throttleTime()
    output.topics(results) { [version] output, result in
      output.error(result.error)
      // The high watermark, which is also the last stable offset.
      for _ in 1...2 { output.int64(result.offsets.upperBound) }
      if version >= 5 { output.int64(result.offsets.lowerBound) }
      // There are no aborted transactions.
      output.int32(0)
      output.bytes(RecordBatch.encode(result.records))
    }
  }

  /// As in Kafka, the first record is returned even if it exceeds a limit, so that the consumer makes progress.
  private func read(_ topics: [KafkaTopic<(offset: Int, maxBytes: Int)>], maxBytes: Int) async -> [KafkaTopic<
    Fetched
  >] {
    let overhead = 80
    var total = 0
    return await topics.results { topic, partition, wanted in
      guard exists(topic, partition) else { return Fetched(error: .unknownTopicOrPartition) }
      guard let offsets = await log.offsets(of: topic, partition: partition) else {
        return Fetched(error: .notLeaderOrFollower)
      }
      guard offsets.contains(wanted.offset) else {
        return Fetched(error: wanted.offset == offsets.upperBound ? nil : .offsetOutOfRange, offsets: offsets)
      }
      let limit = min(total + wanted.maxBytes, maxBytes, WebServer.maxRequestBytes)
      var result = Fetched(offsets: offsets)
      for record in await log.records(of: topic, partition: partition, from: wanted.offset) ?? []
      where offsets.contains(record.offset) {
        let size = overhead + record.value.utf8.count + (record.key?.utf8.count ?? 0)
        guard total == 0 || total + size <= limit else { break }
        total += size
        result.records.append(record)
      }
      return result
    }
  }
}
