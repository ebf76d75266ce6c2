import LabKit
import Runner
import Workloads

extension LogClients {
  /// Applies a retention to each partition of a topic, and checks what remains.
  ///
  /// - Returns: Whether a group has kept records from deletion.
  @discardableResult
  func requireRetention(of topic: String) throws -> Bool {
    var isLimitedByGroup = false
    for number in 0..<LogBounds.partitions {
      let partition = Partition(topic, number)
      let limit = 1_000
      let before = try poll(partition, from: 0, limit: limit, through: 1).records
      guard before.count < limit else { continue }
      let last = trial.choices.next(in: 0...3)
      let firstOffset = try retain(partition, last: last, through: anyBroker)
      let after = try poll(partition, from: 0, through: anyBroker).records
      if try checker.requireRetention(
        of: partition, last: last, from: firstOffset, before: before, after: after)
      {
        isLimitedByGroup = true
      }
    }
    return isLimitedByGroup
  }

  /// Delays requests to delete all of a topic that has no group. They must take nothing from a group that joins meanwhile.
  func requireNewRecordsToStay() throws {
    let topic = "returns"
    let group = Self.group(of: topic)
    try trial.always {
      trial.setAllLinks(.harsh)
      for number in 0..<LogBounds.partitions {
        for node in trial.nodes { send(.retain(Partition(topic, number), last: 0), to: node) }
      }
      try advance(milliseconds: 50)
      trial.setAllLinks(LinkProfile())
      expectsDelays = true
      try join(group, "m1", through: 1)
      let records = try (1...8).map { try append(topic, key: "customer\($0)", through: 1) }
      expectsDelays = false
      try drain()
      try advance(milliseconds: 1_500)
      for record in records {
        let found = try poll(record.partition, from: record.offset, limit: 1, through: 1).records
        try checker.requireUnconsumedRecord(at: record.offset, of: record.partition, in: found, group: group)
      }
    }
  }
}
