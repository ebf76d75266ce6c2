import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Producers and consumers of a log. They leave a history of each topic and each group, and judge it by the Checkers.
final class LogClients: OldWorkload {
  enum Kind {
    case append(Int)
    case poll(Partition, from: Int, limit: Int)
    case join(ConsumerGroup, member: String)
    case leave
    case commit(ConsumerGroup, Int)
    case fetch(ConsumerGroup)
    case retain(Partition, Int)

    var name: String {
      switch self {
      case .append: "append"
      case .poll: "poll"
      case .join: "join"
      case .leave: "leave"
      case .commit: "commit"
      case .fetch: "fetch-offsets"
      case .retain: "retain"
      }
    }
  }

  typealias Details = (kind: Kind, body: LogRequest, topic: String, actor: Int?)
  typealias Open = OldSentRequest<Details>

  /// A producer, or a member of a group.
  private struct Actor {
    let topic: String
    /// nil: a producer.
    let member: String?
    var generation: Int?
    var joinedMilliseconds = Int.min
    var partitions: [Int] = []
    /// Where it reads on, by partition, as far as it knows.
    var positions: [Int: Int] = [:]
  }

  let pool: OldClientPool<Details>
  let behaviour: LogBehaviour
  private(set) var topics: [String: TopicHistory] = [:]
  private(set) var groups: [ConsumerGroup: GroupHistory] = [:]
  /// The members that have sent a join, answered or not.
  private(set) var applicants: [ConsumerGroup: Set<String>] = [:]
  private var actors: [Actor] = []
  /// The latest request that a scenario made directly.
  private var lastSent: Open?
  /// The latest request that was answered with `.unknown`.
  private var lastUnknown: Open?
  private var values = 0
  /// The answers to requests that were waited for.
  private var answers: [Int: LogReply] = [:]
  /// How many appends were acknowledged.
  private(set) var acknowledged = 0

  init(_ trial: Trial, _ behaviour: LogBehaviour = LogBehaviour()) {
    let behaviour = behaviour.shaped(by: Swarm(trial))
    self.behaviour = behaviour
    for (index, topic) in behaviour.topics.enumerated() {
      let firstMember = behaviour.namesMembersByTopic ? 10 * index + 1 : 1
      topics[topic] = TopicHistory()
      actors += (0..<behaviour.producers).map { _ in Actor(topic: topic, member: nil) }
      actors += (0..<behaviour.members).map { Actor(topic: topic, member: "m\($0 + firstMember)") }
    }
    pool = OldClientPool(trial, clients: actors.count, timeoutMilliseconds: LogBounds.answerMilliseconds)
    // Histories hold answers in the order in which they were given.
    pool.ordersByReplyTime = true
    trial.register(self)
  }

  static func group(of topic: String) -> ConsumerGroup { ConsumerGroup("billing", of: topic) }

  func anyPartition(of topic: String) -> Partition {
    Partition(topic, trial.choices.next(in: 0...LogBounds.partitions - 1))
  }

  /// A random broker, which may be down.
  var anyBroker: Int { trial.choices.next(in: trial.nodes) }

  private var anyNode: Int? {
    let up = trial.nodes.filter { trial.isUp[$0] }
    return up.isEmpty ? nil : trial.choices.element(of: up)
  }

  // MARK: At random

  /// Lets the clients work until so many more appends were acknowledged.
  func work(untilAcknowledged count: Int, withinMilliseconds limit: Int = 15_000) throws {
    let goal = acknowledged + count
    let isDone = try trial.driveClients(until: { acknowledged >= goal }, withinMilliseconds: limit) {
      try step(within: $0 - trial.nowMilliseconds)
    }
    guard !isDone else { return }
    throw Violation(
      .appendsSucceed,
      seen: """
        Only \(count - goal + acknowledged) of \(count) appends succeeded in \(limit / 1_000) s without \
        faults.
        """,
      subjects: lastUnknown?.body.subjects ?? [], nodes: lastUnknown.map { [NodeID($0.node)] } ?? [])
  }

  /// Lets the clients work until a condition holds, or for so long; whether it does.
  func work(until condition: () throws -> Bool, withinMilliseconds limit: Int) throws -> Bool {
    try trial.driveClients(until: condition, withinMilliseconds: trial.waiting(limit)) {
      // The condition may rest on the time.
      try step(within: trial.moment(before: $0))
    }
  }

  func begin(_ number: Int) {
    guard let node = anyNode else { return }
    pool.rest(number, milliseconds: behaviour.restMilliseconds)
    if actors[number].member == nil { produce(number, node) } else { consume(number, node) }
  }

  private func produce(_ number: Int, _ node: Int) {
    let topic = actors[number].topic
    let choice = trial.choices.next(in: 0...999_999)
    let key = trial.choices.next(in: 1...behaviour.keys)
    let partition = anyPartition(of: topic)
    let last = trial.choices.next(in: 0...behaviour.maxRetained)
    guard trial.takesRequest(about: ["client \(number)", "key \(key)"]) else { return }
    if choice < behaviour.retentionsPartsPerMillion {
      openRetention(partition, last: last, node, number)
    } else if choice < 800_000 {
      openAppend(topic, key: "customer\(key)", node, number)
    } else if behaviour.pollsAnywhere {
      let limit = trial.choices.element(of: [1, 2, 7, 1_000])
      openPoll(partition, from: trial.choices.next(in: 0...30), limit: limit, node, number)
    } else {
      openPoll(partition, from: 0, limit: 1_000, node, number)
    }
  }

  private func consume(_ number: Int, _ node: Int) {
    guard let member = actors[number].member else { return }
    let group = Self.group(of: actors[number].topic)
    let isAbsent = trial.choices.chance(partsPerMillion: behaviour.absencePartsPerMillion)
    let (absence, leaves) = (
      trial.choices.next(in: 200...4_000), trial.choices.chance(partsPerMillion: 500_000)
    )
    let choice = trial.choices.next(in: 0...9)
    let isForeign = trial.choices.chance(partsPerMillion: behaviour.foreignPartsPerMillion)
    let foreign = trial.choices.next(in: 0...LogBounds.partitions - 1)
    guard trial.takesRequest(about: ["client \(number)"]) else { return }
    if isAbsent {
      pool.restsUntil[number] = trial.nowMilliseconds + absence
      if leaves { send(.leave(group, member: member), .leave, group.topic, node, number) }
      return
    }
    let positions = actors[number].positions
    guard let generation = actors[number].generation,
      trial.nowMilliseconds - actors[number].joinedMilliseconds < 300
    else {
      send(.join(group, member: member), .join(group, member: member), group.topic, node, number)
      return
    }
    if choice == 0 || positions.count < actors[number].partitions.count {
      send(.committed(group), .fetch(group), group.topic, node, number)
    } else if choice <= 3 || positions.isEmpty {
      var offsets = positions
      if isForeign { offsets[foreign] = offsets[foreign] ?? 1 }
      openCommit(group, member, generation, offsets, node, number)
    } else {
      let (partition, from) = positions.sorted { $0.key < $1.key }[choice % positions.count]
      openPoll(Partition(group.topic, partition), from: from, limit: 1 + choice, node, number)
    }
  }

  /// Lets time pass and hears what is answered meanwhile.
  func advance(milliseconds: Int) throws {
    try trial.advance(milliseconds: milliseconds)
    try hear()
  }

  // MARK: Demands

  /// Whether messages are still late. A request may take longer then, and is made again if its outcome is unknown.
  var isPatient = false

  /// Demands that a request is answered in time by what it asks for.
  @discardableResult
  func demand(_ words: @autoclosure () -> Text, _ ask: () -> Int) throws -> LogReply {
    let start = trial.nowMilliseconds
    let limit = isPatient ? 15_000 : LogBounds.successMilliseconds
    var reply = try perform(ask)
    while isPatient, reply == .unknown, trial.nowMilliseconds - start < limit {
      try advance(milliseconds: 100)
      reply = try perform(ask)
    }
    let elapsed = trial.nowMilliseconds - start
    if let reply, reply != .unknown, elapsed <= limit { return reply }
    throw Violation(
      .requestSucceedsInTime,
      seen: "All nodes are reachable, so a request must succeed within \(limit) ms. "
        + (reply == nil || reply == .unknown
          ? "The request (\(words())) did not succeed." : "The request (\(words())) took \(elapsed) ms."),
      subjects: lastSent?.body.subjects ?? [], nodes: lastSent.map { [NodeID($0.node)] } ?? [])
  }

  /// The answer, or nil if the node fell before it gave one.
  func perform(_ ask: () -> Int) throws -> LogReply? {
    let request = ask()
    try wait { $0.number == request }
    return answers.removeValue(forKey: request)
  }

  @discardableResult
  func append(_ topic: String, key: String, value: String? = nil, through node: Int) throws -> (
    Partition, offset: Int
  ) {
    let reply = try demand("append through n\(node)") { openAppend(topic, key: key, value: value, node, nil) }
    guard case .appended(let partition, let offset) = reply else {
      throw LabError("unexpected reply: \(reply)")
    }
    return (partition, offset)
  }

  /// Demands that an append is answered at once: nodes that do not agree on who keeps a key pass it on and on.
  func place(_ key: String, through node: Int) throws {
    let request = openAppend("orders", key: key, node)
    _ = try trial.advance(
      until: { trial.replies[request] != nil }, withinMilliseconds: LogBounds.placingMilliseconds)
    try hear()
    guard answers.removeValue(forKey: request) == nil else { return }
    throw Violation(
      .allNodesAgreeOnThePartitionOwner,
      seen: """
        n\(node) did not answer an append with key \(key) within \(LogBounds.placingMilliseconds) ms, \
        although no node is down. Check whether the nodes disagree on the owner and forward the request \
        in a loop.
        """,
      subjects: [Subject(.key, key)], nodes: [NodeID(node)])
  }

  func poll(_ partition: Partition, from: Int, limit: Int = 1_000, through node: Int) throws -> (
    records: [LogRecord], next: Int
  ) {
    let reply = try demand("poll of \(partition) through n\(node)") {
      openPoll(partition, from: from, limit: limit, node, nil)
    }
    guard case .records(let records, let next) = reply else { throw LabError("unexpected reply: \(reply)") }
    return (records, next)
  }

  func join(_ group: ConsumerGroup, _ member: String, through node: Int) throws -> (
    generation: Int, partitions: [Int]
  ) {
    let reply = try demand("join of \(member) through n\(node)") {
      send(.join(group, member: member), .join(group, member: member), group.topic, node, nil)
    }
    guard case .assigned(let generation, let partitions) = reply else {
      throw LabError("unexpected reply: \(reply)")
    }
    return (generation, partitions)
  }

  func leave(_ group: ConsumerGroup, _ member: String, through node: Int) throws {
    try demand("leave of \(member) through n\(node)") {
      send(.leave(group, member: member), .leave, group.topic, node, nil)
    }
  }

  func commit(
    _ group: ConsumerGroup, _ member: String, generation: Int, _ offsets: [Int: Int], through node: Int
  ) throws -> LogReply {
    try demand("commit of \(member) through n\(node)") {
      openCommit(group, member, generation, offsets, node, nil)
    }
  }

  func committed(_ group: ConsumerGroup, through node: Int) throws -> [Int: Int] {
    let reply = try demand("offset fetch for \(group) through n\(node)") {
      send(.committed(group), .fetch(group), group.topic, node, nil)
    }
    guard case .offsets(let offsets) = reply else { throw LabError("unexpected reply: \(reply)") }
    return offsets
  }

  func retain(_ partition: Partition, last: Int, through node: Int) throws -> Int {
    let reply = try demand("retention of \(partition) through n\(node)") {
      openRetention(partition, last: last, node, nil)
    }
    guard case .retained(let offset) = reply else { throw LabError("unexpected reply: \(reply)") }
    return offset
  }

  // MARK: Asking

  @discardableResult
  func openAppend(_ topic: String, key: String, value: String? = nil, _ node: Int, _ actor: Int? = nil) -> Int
  {
    values += 1
    let value = value ?? "v\(values)"
    let place = topics[topic, default: TopicHistory()].appends.count
    topics[topic]?.appends.append(TopicHistory.Append(key: key, value: value, call: trial.nextInstant))
    return send(.append(topic: topic, key: key, value: value), .append(place), topic, node, actor)
  }

  @discardableResult
  func openPoll(_ partition: Partition, from: Int, limit: Int, _ node: Int, _ actor: Int?) -> Int {
    send(
      .poll(partition, from: from, limit: limit), .poll(partition, from: from, limit: limit),
      partition.topic, node, actor)
  }

  @discardableResult
  private func openCommit(
    _ group: ConsumerGroup, _ member: String, _ generation: Int, _ offsets: [Int: Int], _ node: Int,
    _ actor: Int?
  ) -> Int {
    let place = groups[group, default: GroupHistory()].commits.count
    groups[group, default: GroupHistory()].commits.append(
      GroupHistory.Commit(member: member, generation: generation, offsets: offsets, call: trial.nextInstant))
    return send(
      .commit(group, member: member, generation: generation, offsets: offsets), .commit(group, place),
      group.topic, node, actor)
  }

  @discardableResult
  func openRetention(_ partition: Partition, last: Int, _ node: Int, _ actor: Int?) -> Int {
    let place = topics[partition.topic, default: TopicHistory()].retentions.count
    topics[partition.topic]?.retentions.append(
      TopicHistory.Retention(partition: partition.number, last: last, call: trial.nextInstant))
    return send(
      .retain(partition, last: last), .retain(partition, place), partition.topic, node, actor)
  }

  @discardableResult
  private func send(
    _ body: LogRequest, _ kind: Kind, _ topic: String, _ node: Int, _ actor: Int?
  ) -> Int {
    trial.note(operation: kind.name)
    if case .join(let group, let member) = kind { applicants[group, default: []].insert(member) }
    let request = pool.send(body, to: node, by: actor, (kind, body, topic, actor))
    if actor == nil { lastSent = request }
    return request.number
  }

  // MARK: Hearing

  func take(_ reply: LogReply, at time: Int, to asked: Open) throws {
    if asked.actor == nil { answers[asked.number] = reply }
    if reply == .unknown { lastUnknown = asked } else { try record(reply, at: time, to: asked) }
    if trial.judgesAfterAnswer() { try judge() }
  }

  func lose(_ asked: Open) {}

  func timeOut(_ asked: Open) throws {
    try trial.always {
      throw Violation(
        .brokerAnswersInTime,
        seen: """
          n\(asked.node) did not answer the request \"\(ServiceWords.words(asked.body))\" within \
          \(LogBounds.answerMilliseconds) ms, although it did not crash.
          """,
        subjects: asked.body.subjects, nodes: [NodeID(asked.node)],
        witnesses: [.event(node: NodeID(asked.node), microseconds: asked.callMicroseconds)])
    }
  }

  private func record(_ reply: LogReply, at time: Int, to asked: Open) throws {
    switch (reply, asked.kind) {
    case (.appended(let partition, let offset), .append(let place)) where partition.topic == asked.topic:
      acknowledged += 1
      topics[asked.topic]?.appends[place].acknowledged = (partition.number, offset, time)
    case (.records(let records, let next), .poll(let partition, let from, let limit)):
      topics[asked.topic]?.polls.append(
        TopicHistory.Poll(
          partition: partition.number, from: from, limit: limit, call: asked.callMicroseconds, time: time,
          found: records.map { TopicHistory.Found(offset: $0.offset, key: $0.key, value: $0.value) },
          next: next))
      if let actor = asked.actor, actors[actor].positions.keys.contains(partition.number) {
        actors[actor].positions[partition.number] = next
      }
    case (.assigned(let generation, let partitions), .join(let group, let member)):
      groups[group, default: GroupHistory()].joins.append(
        GroupHistory.Join(
          member: member, call: asked.callMicroseconds, time: time, generation: generation,
          partitions: partitions, witness: asked.witness))
      guard let actor = asked.actor else { return }
      if actors[actor].generation != generation { actors[actor].positions = [:] }
      actors[actor].partitions = partitions
      actors[actor].generation = generation
      actors[actor].joinedMilliseconds = trial.nowMilliseconds
    case (.left, .leave): if let actor = asked.actor { actors[actor].generation = nil }
    case (.committed, .commit(let group, let place)):
      groups[group]?.commits[place].end = .committed
      groups[group]?.commits[place].witness = asked.witness
      groups[group]?.commits[place].time = time
    case (.refused(let generation), .commit(let group, let place)):
      groups[group]?.commits[place].end = .refused(generation: generation)
      groups[group]?.commits[place].witness = asked.witness
      groups[group]?.commits[place].time = time
    case (.offsets(let offsets), .fetch(let group)):
      groups[group, default: GroupHistory()].fetches.append(
        GroupHistory.Fetch(call: asked.callMicroseconds, time: time, offsets: offsets, witness: asked.witness)
      )
      guard let actor = asked.actor else { return }
      for partition in actors[actor].partitions where actors[actor].positions[partition] == nil {
        actors[actor].positions[partition] = offsets[partition] ?? 0
      }
    case (.retained(let offset), .retain(_, let place)):
      topics[asked.topic]?.retentions[place].answered = (offset, time)
    default:
      throw Violation(
        .answerFitsTheRequest,
        seen: """
          n\(asked.node) answered the request \"\(ServiceWords.words(asked.body))\" with \(reply.words), \
          which is not a valid reply to it.
          """,
        subjects: asked.body.subjects, nodes: [NodeID(asked.node)])
    }
  }

  // MARK: The end

  /// Faults end; requests succeed again; all that there is is read through every node, and the histories are judged.
  func closeInCalm(mostRepeatsPercent: Int = 100) throws {
    try trial.handOverIfPlanned()
    try trial.always {
      try endFaults()
      try work(untilAcknowledged: 10)
      try drain()
      for topic in behaviour.topics {
        for number in 0..<LogBounds.partitions {
          for node in trial.nodes { _ = try poll(Partition(topic, number), from: 0, through: node) }
        }
        for node in trial.nodes where behaviour.members > 0 {
          _ = try committed(Self.group(of: topic), through: node)
        }
      }
      try judge(mostRepeatsPercent: mostRepeatsPercent)
    }
  }

  /// Judges what the clients were told so far.
  func judge(mostRepeatsPercent: Int = 100) throws {
    for name in Set(topics.keys).union(groups.keys.map(\.topic)).sorted() {
      let history = topics[name] ?? TopicHistory()
      let consumers = groups.filter { $0.key.topic == name }
      // A cut that should not have been is the cause of what is missed after it: it is told first.
      let pasts = Dictionary(
        uniqueKeysWithValues: consumers.map { ($0.key.name, $0.value.withoutFencedCommits) })
      try trial.require(RetentionRules().check(history, named: name, groups: pasts))
      try trial.require(
        PartitionedLog(mostRepeatsPercent: mostRepeatsPercent)
          .check(history, named: name, groups: Array(pasts.values)))
      // A reused offset also looks like a deleted record, so this comes after the checks of offsets.
      try trial.require(RetentionRules().checkDeletions(history, named: name))
      for (group, past) in consumers.sorted(by: { $0.key.name < $1.key.name }) {
        try trial.require(ConsumerGroups(partitions: LogBounds.partitions).check(past, named: group.name))
      }
    }
  }

  // MARK: Faults

  private var strikes: [Int] = []

  /// Lets a node fall in the midst of a handler that asks for such an effect, after any number of its effects.
  func strike(_ node: Int, at event: Watch.Event = .persisted, occurrence: Int) {
    strikes.append(trial.strike(node, at: event, occurrence: occurrence))
  }

  /// Lets a node fall where it has said or written something and has more to write. Then a group's offsets are asked for,
  /// before another commit makes up for one that was lost.
  func strikeHalfway(andFetch group: ConsumerGroup) throws {
    strikes += trial.nodes.map(trial.strikeHalfway)
    _ = try work(until: { trial.nodes.contains { !trial.isUp[$0] } }, withinMilliseconds: 300)
    try endFaults()
    _ = try perform { send(.committed(group), .fetch(group), group.topic, 1, nil) }
  }

  /// No more faults: every node runs, and they reach each other.
  func endFaults() throws {
    try trial.endFaults { try trial.endCrashes(planned: strikes) }
    strikes = []
  }
}

extension LogReply {
  /// The same words in every run, which those of a dictionary are not.
  fileprivate var words: String {
    guard case .offsets(let offsets) = self else { return "\(self)" }
    let pairs = offsets.sorted { $0.key < $1.key }.map { "\($0): \($1)" }
    return "offsets(\(pairs.joined(separator: ", ")))"
  }
}
