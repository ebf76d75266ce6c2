/// Requests about the cluster, which is one broker that leads every partition.
extension KafkaRequest {
  private static let brokerID: Int = 1

  mutating func listVersions(error: KafkaError?) {
    output.error(error)
    output.array(KafkaAPI.allCases.filter(\.isSupported)) { output, api in
      for number in [api.rawValue, api.versions.lowerBound, api.versions.upperBound] { output.int16(number) }
    }
    if error == nil, version >= 1 { output.throttleTime() }
  }

  mutating func describeTopics() throws {
    let named = try input.array { try $0.string() }
    // Version 0 has no null, and asks for all topics with an empty array.
    let topics = version == 0 && named == [] ? log.topics : named ?? log.topics
    if version >= 3 { output.throttleTime() }
    output.int32(1)
    writeBroker()
    // The rack, the cluster's id and the controller.
    if version >= 1 { output.string(nil) }
    if version >= 2 { output.string("lab") }
    if version >= 1 { output.int32(Self.brokerID) }
    output.array(topics) { [log, version] output, topic in
      let exists = log.topics.contains(topic)
      output.error(exists ? nil : .unknownTopicOrPartition)
      output.string(topic)
      // Whether the topic is internal.
      if version >= 1 { output.int8(0) }
      output.array(0..<(exists ? log.partitionCount : 0)) { output, partition in
        output.error(nil)
        output.int32(partition)
        output.int32(Self.brokerID)
        // The replicas, and those in sync.
        for _ in 1...2 { output.array([Self.brokerID]) { $0.int32($1) } }
      }
    }
  }

  mutating func findCoordinator() throws {
    try input.string()
    let isForGroup = try version == 0 || input.integer(Int8.self) == 0
    if version >= 1 { output.throttleTime() }
    // Clients report this error at once, whereas librdkafka retries after most others.
    output.error(isForGroup ? nil : .transactionalIDAuthorizationFailed)
    if version >= 1 {
      output.string(isForGroup ? nil : "The course's log has no transactions: remove transactional.id.")
    }
    writeBroker()
  }

  private mutating func writeBroker() {
    output.int32(Self.brokerID)
    output.string(KafkaServer.host)
    output.int32(port)
  }
}
