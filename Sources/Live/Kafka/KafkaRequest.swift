import NIOCore

/// The requests that the listener knows, by their API keys.
enum KafkaAPI: Int, CaseIterable {
  case produce = 0
  case fetch = 1
  case listOffsets = 2
  case metadata = 3
  case offsetCommit = 8
  case offsetFetch = 9
  case findCoordinator = 10
  case joinGroup = 11
  case heartbeat = 12
  case leaveGroup = 13
  case syncGroup = 14
  case describeGroups = 15
  case listGroups = 16
  case apiVersions = 18
  case createTopics = 19
  case deleteTopics = 20
  case initProducerID = 22

  /// The versions that the listener can read and respond to. None of them has tagged fields.
  var versions: ClosedRange<Int> {
    switch self {
    case .produce: 3...7
    case .fetch: 4...6
    case .listOffsets, .offsetFetch: 1...3
    case .metadata, .createTopics: 0...4
    case .offsetCommit: 2...4
    case .joinGroup, .deleteTopics: 0...3
    case .findCoordinator, .heartbeat, .leaveGroup, .syncGroup, .describeGroups, .listGroups, .apiVersions:
      0...2
    case .initProducerID: 0...1
    }
  }

  /// Whether clients are told of it. The others are only ever refused, in a response that a client can read.
  var isSupported: Bool { self != .createTopics && self != .deleteTopics }
}

/// What a connection does after a request.
enum KafkaResponse: Sendable {
  case send(ByteBuffer)
  /// A producer with `acks=0` expects no response.
  case nothing
  case close(after: ByteBuffer?)
}

/// One request while it is read and answered.
struct KafkaRequest {
  let broker: KafkaBroker
  /// The address that clients are told to connect to.
  let port: Int
  let version: Int
  /// The client's name for itself.
  let client: String
  var input: KafkaReader
  var output: KafkaWriter = KafkaWriter()

  var log: any KafkaLog { broker.log }

  /// Answers a request, given without its length.
  static func answer(_ frame: ByteBuffer, from broker: KafkaBroker, port: Int) async -> KafkaResponse {
    do {
      var input = KafkaReader(frame)
      let (api, version, correlation) = (
        KafkaAPI(rawValue: try input.integer(Int16.self)), try input.integer(Int16.self),
        try input.integer(Int32.self)
      )
      let client = try input.string()
      var request = KafkaRequest(broker: broker, port: port, version: version, client: client, input: input)
      request.output.int32(correlation)
      return try await request.answer(api)
    } catch { return .close(after: nil) }
  }

  private mutating func answer(_ api: KafkaAPI?) async throws -> KafkaResponse {
    guard let api, api.versions.contains(version) else {
      listVersions(error: .unsupportedVersion)
      // After ApiVersions a client tries an older version. Of any other response we do not know the layout.
      return api == .apiVersions ? .send(output.buffer) : .close(after: output.buffer)
    }
    switch api {
    case .produce: guard try await produce() else { return .nothing }
    case .fetch: try await fetch()
    case .listOffsets: try await listOffsets()
    case .offsetFetch: try await fetchCommittedOffsets()
    case .metadata: try describeTopics()
    case .findCoordinator: try findCoordinator()
    case .listGroups: listGroups()
    case .apiVersions: listVersions(error: nil)
    case .offsetCommit: try commitOffsets()
    case .joinGroup: try await joinGroup()
    case .syncGroup: try await syncGroup()
    case .heartbeat: try heartbeat()
    case .leaveGroup: try leaveGroup()
    case .describeGroups: try describeGroups()
    case .createTopics: try refuseCreation()
    case .deleteTopics: try refuseDeletion()
    case .initProducerID: try initProducerID()
    }
    return .send(output.buffer)
  }

  func exists(_ topic: String, _ partition: Int) -> Bool {
    log.topics.contains(topic) && (0..<log.partitionCount).contains(partition)
  }
}
