import Checkers
import LabKit
import Runner
import Workloads

/// Producers and consumers of a log.
final class LogClients: ClientWorkload {
  /// A producer, or a member of a group.
  private struct Client {
    let topic: String
    /// Nil for a producer.
    let member: String?
    var generation: Int?
    var joinedMilliseconds: Int = .min
    var partitions: [Int] = []
    /// By partition, the next offset to read, as far as the client knows it.
    var positions: [Int: Int] = [:]
  }

  let pool: ClientPool<LogOperation>
  let checker: LogChecker
  let behaviour: LogBehaviour
  let closingChecks: Set<ClosingCheck>
  /// The percentage of records that may be duplicates when the faults have ended.
  var maxDuplicatePercent: Int = 100
  /// Whether messages may still be delayed. A script's request may then take longer, and is repeated after `.unknown`.
  var expectsDelays: Bool = false
  private var clients: [Client] = []
  private var valueCount: Int = 0
  private var acknowledgedAppends: Int = 0

  init(_ trial: Trial, _ usual: LogBehaviour = LogBehaviour(), closingWith checks: Set<ClosingCheck> = []) {
    closingChecks = checks
    let behaviour = usual.shaped(by: Swarm(trial))
    self.behaviour = behaviour
    for (index, topic) in behaviour.topics.enumerated() {
      let firstMember = behaviour.namesMembersByTopic ? 10 * index + 1 : 1
      clients += (0..<behaviour.producers).map { _ in Client(topic: topic, member: nil) }
      clients += (0..<behaviour.members).map { Client(topic: topic, member: "m\($0 + firstMember)") }
    }
    // Histories hold replies in the order in which they were given.
    pool = ClientPool(
      trial, clients: clients.count, timeoutMilliseconds: LogBounds.answerMilliseconds, order: .byReplyTime)
    checker = LogChecker(trial, topics: behaviour.topics)
  }

  static func group(of topic: String) -> ConsumerGroup { ConsumerGroup("billing", of: topic) }

  /// A random broker, which may be down.
  var anyBroker: Int { trial.choices.next(in: trial.nodes) }

  /// An append of a value that no other record has.
  func newRecord(in topic: String, key: String) -> LogRequest {
    valueCount += 1
    return .append(topic: topic, key: key, value: "v\(valueCount)")
  }

  /// Sends a client's request, or a script's.
  @discardableResult
  func send(_ request: LogRequest, to node: Int, by client: Int? = nil) -> ClientOperation<LogOperation> {
    trial.note(operation: request.operationName)
    return pool.begin(checker.record(request), sending: request, to: node, by: client)
  }

  // MARK: Clients

  func takeTurn(_ client: Int) {
    let up = trial.upNodes
    guard !up.isEmpty else { return }
    let node = trial.choices.element(of: up)
    pool.rest(client, milliseconds: behaviour.restMilliseconds)
    let request =
      if let member = clients[client].member { nextRequest(of: member, client) } else {
        nextRequest(ofProducer: client)
      }
    if let request { send(request, to: node, by: client) }
  }

  private func nextRequest(ofProducer client: Int) -> LogRequest? {
    let topic = clients[client].topic
    let choice = trial.choices.next(in: 0...999_999)
    let key = trial.choices.next(in: 1...behaviour.keys)
    let partition = Partition(topic, trial.choices.next(in: 0...LogBounds.partitions - 1))
    let retained = trial.choices.next(in: 0...behaviour.maxRetained)
    guard trial.takesRequest(about: ["client \(client)", "key \(key)"]) else { return nil }
    if choice < behaviour.retentionsPartsPerMillion { return .retain(partition, last: retained) }
    if choice < 800_000 { return newRecord(in: topic, key: "customer\(key)") }
    guard behaviour.pollsAnywhere else { return .poll(partition, from: 0, limit: 1_000) }
    let limit = trial.choices.element(of: [1, 2, 7, 1_000])
    return .poll(partition, from: trial.choices.next(in: 0...30), limit: limit)
  }

  private func nextRequest(of member: String, _ client: Int) -> LogRequest? {
    let state = clients[client]
    let group = Self.group(of: state.topic)
    let isAbsent = trial.choices.chance(partsPerMillion: behaviour.absencePartsPerMillion)
    let absence = trial.choices.next(in: 200...4_000)
    let leaves = trial.choices.chance(partsPerMillion: 500_000)
    let choice = trial.choices.next(in: 0...9)
    let isForeign = trial.choices.chance(partsPerMillion: behaviour.foreignPartsPerMillion)
    let foreign = trial.choices.next(in: 0...LogBounds.partitions - 1)
    guard trial.takesRequest(about: ["client \(client)"]) else { return nil }
    if isAbsent {
      pool.restsUntil[client] = trial.nowMilliseconds + absence
      return leaves ? .leave(group, member: member) : nil
    }
    guard let generation = state.generation, trial.nowMilliseconds - state.joinedMilliseconds < 300 else {
      return .join(group, member: member)
    }
    if choice == 0 || state.positions.count < state.partitions.count { return .committed(group) }
    if choice <= 3 || state.positions.isEmpty {
      var offsets = state.positions
      if isForeign { offsets[foreign] = offsets[foreign] ?? 1 }
      return .commit(group, member: member, generation: generation, offsets: offsets)
    }
    let position = state.positions.sorted { $0.key < $1.key }[choice % state.positions.count]
    return .poll(Partition(group.topic, position.key), from: position.value, limit: 1 + choice)
  }

  func receive(_ reply: LogReply, to attempt: Attempt<LogOperation>) -> AfterReply {
    if case .appended = reply { acknowledgedAppends += 1 }
    guard let client = attempt.operation.client else { return .close }
    switch (reply, attempt.details.request) {
    case (.records(_, let next), .poll(let partition, _, _))
    where clients[client].positions[partition.number] != nil:
      clients[client].positions[partition.number] = next
    case (.assigned(let generation, let partitions), _):
      if clients[client].generation != generation { clients[client].positions = [:] }
      clients[client].partitions = partitions
      clients[client].generation = generation
      clients[client].joinedMilliseconds = trial.nowMilliseconds
    case (.left, _): clients[client].generation = nil
    case (.offsets(let offsets), _):
      for partition in clients[client].partitions where clients[client].positions[partition] == nil {
        clients[client].positions[partition] = offsets[partition] ?? 0
      }
    default: break
    }
    return .close
  }

  // MARK: Goals

  /// Appends must succeed again. Then everything is read through every node, and the histories are checked.
  func requireGoals() throws {
    let count = 10
    let before = acknowledgedAppends
    let limit = 15_000
    _ = try work(until: { acknowledgedAppends >= before + count }, withinMilliseconds: limit)
    try checker.requireAppends(count, acknowledged: acknowledgedAppends - before, withinMilliseconds: limit)
    try drain()
    for topic in behaviour.topics {
      for number in 0..<LogBounds.partitions {
        for node in trial.nodes { try poll(Partition(topic, number), from: 0, through: node) }
      }
      for node in trial.nodes where behaviour.members > 0 {
        try fetchOffsets(of: Self.group(of: topic), through: node)
      }
    }
    try checker.checkHistories(maxDuplicatePercent: maxDuplicatePercent)
  }
}

extension LogRequest {
  fileprivate var operationName: String {
    switch self {
    case .append: "append"
    case .poll: "poll"
    case .join: "join"
    case .leave: "leave"
    case .commit: "commit"
    case .committed: "fetch-offsets"
    case .retain: "retain"
    }
  }
}
