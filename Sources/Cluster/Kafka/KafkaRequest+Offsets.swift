/// Requests for the ends of partitions, and for what groups have committed.
extension KafkaRequest {
  private typealias Offset = (error: KafkaError?, offset: Int)

  /// The timestamps that stand for the ends of a partition.
  private static let (latest, earliest): (Int, Int) = (-1, -2)

  mutating func listOffsets() async throws {
    // The replica's id, and the isolation level.
    try input.bytes(version >= 2 ? 5 : 4)
    let topics = try input.topics { try $0.integer(Int64.self) } ?? []
    let results = await topics.results { topic, partition, timestamp -> Offset in
      guard exists(topic, partition) else { return (.unknownTopicOrPartition, -1) }
      guard timestamp == Self.latest || timestamp == Self.earliest else {
        return (.unsupportedForMessageFormat, -1)
      }
      guard let offsets = await log.offsets(of: topic, partition: partition) else {
        return (.notLeaderOrFollower, -1)
      }
      return (nil, timestamp == Self.latest ? offsets.upperBound : offsets.lowerBound)
    }
    if version >= 2 { output.throttleTime() }
    output.topics(results) { output, result in
      output.error(result.error)
      // The record's timestamp.
      output.int64(-1)
      output.int64(result.offset)
    }
  }

  mutating func fetchCommittedOffsets() async throws {
    let group = try input.string()
    let named = try input.topics { _ in () }
    let all = log.topics.map { KafkaTopic(name: $0, partitions: (0..<log.partitionCount).map { ($0, ()) }) }
    var results = await (named ?? all).results { topic, partition, _ -> Offset in
      guard exists(topic, partition) else { return (.unknownTopicOrPartition, -1) }
      guard let offsets = await log.committedOffsets(of: group, in: topic) else {
        return (.coordinatorLoadInProgress, -1)
      }
      return (nil, offsets[partition] ?? -1)
    }
    let isUnavailable = results.contains {
      $0.partitions.contains { $0.details.error == .coordinatorLoadInProgress }
    }
    if named == nil {
      results = results.map {
        KafkaTopic(name: $0.name, partitions: $0.partitions.filter { $0.details.offset >= 0 })
      }
    }
    if version >= 3 { output.throttleTime() }
    output.topics(results) { output, result in
      output.int64(result.offset)
      // The commit's metadata.
      output.string("")
      output.error(result.error)
    }
    if version >= 2 { output.error(isUnavailable ? .coordinatorLoadInProgress : nil) }
  }
}
