import LabKit
import Runner
import Workloads

/// Records and partitions that a careless format on disk or in a message does not preserve.
extension LogClients {
  private static let unusualTexts: [String] = [
    "a,b;c", "x=1|y:2/z", " 1  2 ", "1\n2\t\n", #"{"name": 'O\Neil'}"#, "007", "고객 é 😀", "",
  ]

  /// Appends keys and values with separators, quotes and extreme sizes, and reads them back after a restart.
  func requireUnusualRecordsToSurvive() throws {
    let topic = "orders.eu-1_b"
    let size = Swarm(trial).shape("value-size", 100, in: 1...100_000)
    let large = LargeValue(trial, size: size, named: "a large value").text.prefix(size)
    let records =
      Self.unusualTexts.flatMap { [(key: "customer1", value: $0), (key: $0, value: "v0")] }
      + [(key: String(large.prefix(1_000)), value: String(large))]
    let appended = try records.map { key, value in
      let (partition, offset) = try append(topic, key: key, value: value, through: anyBroker)
      return (partition, LogRecord(offset: offset, key: key, value: value))
    }
    try trial.restartForAudit(trial.nodes)
    for (partition, record) in appended {
      let found = try poll(partition, from: record.offset, limit: 1, through: anyBroker).records
      try checker.requireUnchanged(record, of: partition, in: found)
    }
  }

  /// Appends many records with one key, and reads them back in one poll after a restart.
  func requireLongPartitionToSurvive() throws {
    let count = Swarm(trial).shape("partition-length", 12, in: 1...1_100)
    let keys = Array(repeating: "customer1", count: count)
    guard let partition = try append(behaviour.topics[0], keys: keys).first else { return }
    try trial.restartForAudit(trial.nodes)
    try append(partition.topic, key: "customer1", through: anyBroker)
    try poll(partition, from: 0, limit: 10_000, through: anyBroker)
    try checker.checkHistories()
  }
}
