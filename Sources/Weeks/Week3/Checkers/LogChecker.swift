import Checkers
import LabKit
import Runner
import Workloads

/// A request to a log, and where its history has it.
struct LogOperation {
  let request: LogRequest
  /// Its index among its topic's appends or retentions, or among its group's commits; 0 for other requests.
  let index: Int
}

/// Keeps a history of each topic and each group of a log, and checks them.
final class LogChecker: ReplyChecker, ServiceChecker {
  let trial: Trial
  private(set) var topics: [String: TopicHistory] = [:]
  private(set) var groups: [ConsumerGroup: GroupHistory] = [:]
  /// The members that have sent a join, answered or not.
  private(set) var applicants: [ConsumerGroup: Set<String>] = [:]
  /// The latest attempt that was answered with `.unknown`.
  private(set) var lastUnknown: Attempt<LogOperation>?
  /// The partitions that were unavailable while each broker was down.
  var spread = PartitionSpread()

  init(_ trial: Trial, topics names: [String]) {
    self.trial = trial
    for name in names { topics[name] = TopicHistory() }
  }

  /// Records a request that is sent now.
  func record(_ request: LogRequest) -> LogOperation {
    let call = trial.nextInstant
    var count = 1
    switch request {
    case .append(let topic, let key, let value):
      topics[topic]?.appends.append(TopicHistory.Append(key: key, value: value, call: call))
      count = topics[topic]?.appends.count ?? 1
    case .retain(let partition, let last):
      topics[partition.topic]?.retentions.append(
        TopicHistory.Retention(partition: partition.number, last: last, call: call))
      count = topics[partition.topic]?.retentions.count ?? 1
    case .commit(let group, let member, let generation, let offsets):
      groups[group, default: GroupHistory()].commits.append(
        GroupHistory.Commit(member: member, generation: generation, offsets: offsets, call: call))
      count = groups[group]?.commits.count ?? 1
    case .join(let group, let member): applicants[group, default: []].insert(member)
    case .poll, .leave, .committed: break
    }
    return LogOperation(request: request, index: count - 1)
  }

  func check(_ reply: LogReply, to attempt: Attempt<LogOperation>) throws {
    try blaming(in: attempt.request) {
      if reply == .unknown { lastUnknown = attempt } else { try record(reply, to: attempt) }
      if trial.judgesAfterAnswer() { try checkHistories() }
    }
  }

  func check(overdue attempt: Attempt<LogOperation>) throws {
    let request = attempt.details.request
    try trial.always {
      throw violation(
        .brokerAnswersInTime,
        """
        n\(attempt.node) did not answer the request \"\(ServiceWords.words(request))\" within \
        \(LogBounds.answerMilliseconds) ms, although it did not crash.
        """, about: request.subjects, in: attempt.request, witnesses: [attempt.request.arrival])
    }
  }

  private func record(_ reply: LogReply, to attempt: Attempt<LogOperation>) throws {
    let request = attempt.details.request
    let index = attempt.details.index
    let call = attempt.request.callMicroseconds
    let time = attempt.replyMicroseconds
    let witness = attempt.request.witness
    switch (reply, request) {
    case (.appended(let partition, let offset), .append(let topic, _, _)) where partition.topic == topic:
      topics[topic]?.appends[index].acknowledged = (partition.number, offset, time)
    case (.records(let records, let next), .poll(let partition, let from, let limit)):
      let found = records.map { TopicHistory.Found(offset: $0.offset, key: $0.key, value: $0.value) }
      topics[partition.topic]?.polls.append(
        TopicHistory.Poll(
          partition: partition.number, from: from, limit: limit, call: call, time: time, found: found,
          next: next))
    case (.assigned(let generation, let partitions), .join(let group, let member)):
      groups[group, default: GroupHistory()].joins.append(
        GroupHistory.Join(
          member: member, call: call, time: time, generation: generation, partitions: partitions,
          witness: witness))
    case (.left, .leave): break
    case (.committed, .commit(let group, _, _, _)): endCommit(in: group, .committed, attempt)
    case (.refused(let generation), .commit(let group, _, _, _)):
      endCommit(in: group, .refused(generation: generation), attempt)
    case (.offsets(let offsets), .committed(let group)):
      groups[group, default: GroupHistory()].fetches.append(
        GroupHistory.Fetch(call: call, time: time, offsets: offsets, witness: witness))
    case (.retained(let offset), .retain(let partition, _)):
      topics[partition.topic]?.retentions[index].answered = (offset, time)
    default:
      throw invalidReply(
        Text(verbatim: ServiceWords.spelledOut(reply)), to: ServiceWords.words(request), at: attempt.node,
        about: request.subjects)
    }
  }

  private func endCommit(
    in group: ConsumerGroup, _ end: GroupHistory.Commit.End, _ attempt: Attempt<LogOperation>
  ) {
    groups[group]?.commits[attempt.details.index].end = end
    groups[group]?.commits[attempt.details.index].witness = attempt.request.witness
    groups[group]?.commits[attempt.details.index].time = attempt.replyMicroseconds
  }

  /// Checks what the clients were told so far.
  func checkHistories(maxDuplicatePercent: Int = 100) throws {
    for name in Set(topics.keys).union(groups.keys.map(\.topic)).sorted() {
      let history = topics[name] ?? TopicHistory()
      let consumers = groups.filter { $0.key.topic == name }
      let pasts = Dictionary(
        uniqueKeysWithValues: consumers.map { ($0.key.name, $0.value.withoutFencedCommits) })
      // A wrong deletion explains the records that are missed after it, so it is reported first.
      try require(RetentionRules().check(history, named: name, groups: pasts))
      try require(
        PartitionedLog(mostRepeatsPercent: maxDuplicatePercent).check(
          history, named: name, groups: Array(pasts.values)))
      // A reused offset also looks like a deleted record, so this comes after the checks of offsets.
      try require(RetentionRules().checkDeletions(history, named: name))
      for (group, past) in consumers.sorted(by: { $0.key.name < $1.key.name }) {
        try require(ConsumerGroups(partitions: LogBounds.partitions).check(past, named: group.name))
      }
    }
  }
}
