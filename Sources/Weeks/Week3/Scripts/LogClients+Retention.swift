import Checkers
import LabKit
import Runner
import Workloads

extension LogClients {
  /// What a retention may take away, it takes away; what it may not stays. Returns whether a group has kept records from deletion.
  @discardableResult
  func requireRetention(of topic: String) throws -> Bool {
    var isLimitedByGroup = false
    for number in 0..<LogBounds.partitions {
      let partition = Partition(topic, number)
      let limit = 1_000
      let before = try poll(partition, from: 0, limit: limit, through: 1).records
      guard before.count < limit else { continue }
      let last = trial.choices.next(in: 0...3)
      let from = try retain(partition, last: last, through: trial.choices.next(in: trial.nodes))
      let after = try poll(partition, from: 0, through: trial.choices.next(in: trial.nodes)).records
      let unread = groups.filter { $0.key.topic == topic && !$0.value.joins.isEmpty }.values.map { group in
        let known =
          group.commits.filter { $0.end == .committed }.map(\.offsets) + group.fetches.map(\.offsets)
        let read = known.compactMap { $0[number] }.max() ?? 0
        return before.filter { $0.offset >= read }.count
      }
      let kept = max(last, unread.max() ?? 0)
      if kept > last { isLimitedByGroup = true }
      guard after != before.suffix(kept) || after.contains(where: { $0.offset < from }) else { continue }
      throw Violation(
        .retentionKeepsExactlyTheRequiredRecords,
        expected: before.suffix(kept).first.map {
          "the records from offset \($0.offset) on remain, and no others"
        } ?? "no record remains",
        seen: """
          Retention had to keep the last \(last) records of \(partition) and the \(unread.max() ?? 0) that \
          a group has not consumed. It kept \(after.count) of \(before.count) records.
          """
            + (after.first.map { " The first remaining offset is \($0.offset)." } ?? ""),
        subjects: [Subject(.partition, partition)])
    }
    return isLimitedByGroup
  }

  /// Nobody reads a topic when none of its records are to be kept, and messages are late. What comes late takes nothing from a group
  /// that has joined since.
  func requireNewRecordsToStay() throws {
    let topic = "returns"
    try trial.always {
      trial.setAllLinks(.harsh)
      for number in 0..<LogBounds.partitions {
        for node in trial.nodes { openRetention(Partition(topic, number), last: 0, node, nil) }
      }
      try advance(milliseconds: 50)
      trial.setAllLinks(LinkProfile())
      isPatient = true
      _ = try join(Self.group(of: topic), "m1", through: 1)
      let places = try (1...8).map { try append(topic, key: "customer\($0)", through: 1) }
      isPatient = false
      try drain()
      try advance(milliseconds: 1_500)
      for (partition, offset) in places {
        let found = try poll(partition, from: offset, limit: 1, through: 1).records
        guard found.first?.offset != offset else { continue }
        throw Violation(
          .retentionKeepsUnconsumedRecords,
          seen: """
            A record was appended at offset \(offset) of \(partition) after a group had joined. The group has \
            committed nothing, but the record is gone. A delayed retention request from before the join \
            deleted it.
            """,
          subjects: [Subject(.partition, partition), Subject(.group, Self.group(of: topic))])
      }
    }
  }
}
