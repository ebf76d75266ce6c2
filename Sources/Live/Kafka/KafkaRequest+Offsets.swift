/// Requests for the ends of partitions, and for what groups have committed.
extension KafkaRequest {
  private typealias Offset = (error: KafkaError?, offset: Int)

  private static let maxCommitMetadataBytes: Int = 4 << 10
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

  mutating func commitOffsets() throws {
    let (name, generation, member) = try groupMember()
    // The retention time.
    try input.bytes(8)
    let topics = try input.topics { (offset: try $0.integer(Int64.self), metadata: try $0.string()) } ?? []
    let results = topics.map { topic in
      let errors = topic.partitions.map { partition, commit -> (Int, KafkaError?) in
        guard exists(topic.name, partition) else { return (partition, .unknownTopicOrPartition) }
        // kcat commits after it has shown a service's lag. Storing that would make the service skip those records, and
        // refusing it makes kcat abort.
        if log.groups.contains(name) { return (partition, nil) }
        let result = broker.groups.update(name) { group in
          guard commit.metadata.utf8.count <= Self.maxCommitMetadataBytes else {
            throw KafkaError.offsetMetadataTooLarge
          }
          try group.membership.authorizeCommit(by: member, generation: generation)
          group.commits[topic.name, default: [:]][partition] = commit
        }
        return (partition, result.error)
      }
      return KafkaTopic(name: topic.name, partitions: errors)
    }
    if version >= 3 { output.throttleTime() }
    output.topics(results) { $0.error($1) }
  }

  mutating func fetchCommittedOffsets() async throws {
    let group = try input.string()
    let named = try input.topics { _ in () }
    let all = log.topics.map { KafkaTopic(name: $0, partitions: (0..<log.partitionCount).map { ($0, ()) }) }
    let commits = broker.groups.all[group]?.commits
    var results = await (named ?? all).results {
      topic, partition, _ -> (error: KafkaError?, offset: Int, metadata: String) in
      guard exists(topic, partition) else { return (.unknownTopicOrPartition, -1, "") }
      if let commit = commits?[topic]?[partition] { return (nil, commit.offset, commit.metadata) }
      guard log.groups.contains(group) else { return (nil, -1, "") }
      guard let offsets = await log.committedOffsets(of: group, in: topic) else {
        return (.coordinatorLoadInProgress, -1, "")
      }
      return (nil, offsets[partition] ?? -1, "")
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
      output.string(result.metadata)
      output.error(result.error)
    }
    if version >= 2 { output.error(isUnavailable ? .coordinatorLoadInProgress : nil) }
  }
}
