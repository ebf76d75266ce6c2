import LabKit
import Runner
import Workloads

extension LogClients {
  /// A check at the end of a run. Each belongs to the scenarios of the step that teaches its rule.
  enum ClosingCheck {
    case partitioning, unusualRecords, longPartition, equalRecords, independentGroups, departure
  }

  /// Longer than any message is delayed.
  private static let quietMilliseconds: Int = 3_500

  /// Reads back the records, deletions and offsets, and then runs the scenario's closing checks.
  func audit() throws {
    guard trial.lostNodes.isEmpty else { return }
    let swarm = Swarm(trial)
    if behaviour.isAudited { try auditDurableState() }
    if closingChecks.contains(.unusualRecords) { try requireUnusualRecordsToSurvive() }
    if closingChecks.contains(.longPartition) { try requireLongPartitionToSurvive() }
    if closingChecks.contains(.departure), swarm.samples("departure", oneIn: 2) {
      var members = GroupMembers(self, ConsumerGroup("returns", of: behaviour.topics[0]))
      try members.requireOneRebalancePerDeparture()
    }
    if closingChecks.contains(.partitioning), swarm.samples("partitioning", oneIn: 4) {
      try requireKeysInAllPartitions()
      // The provided log, which is a single node, runs these scenarios too.
      if trial.nodeCount > 1 { try requireSeveralOwners() }
    }
  }

  private func auditDurableState() throws {
    try restartAndReadBack()
    // The checks below are exact, so no delayed request may still arrive.
    try trial.pass(milliseconds: Self.quietMilliseconds)
    try joinUnansweredGroups()
    // A delayed commit may have arrived since the offsets were read.
    for group in knownGroups { try fetchOffsets(of: group, through: anyBroker) }
    if closingChecks.contains(.independentGroups), !knownGroups.isEmpty {
      try requireIndependentGroups()
      try restartAndReadBack()
    }
    if checker.topics.values.contains(where: { !$0.retentions.isEmpty }) {
      for topic in behaviour.topics { try requireRetention(of: topic) }
      try restartAndReadBack()
    }
    if closingChecks.contains(.equalRecords) { try appendSameRecordTwice() }
    try checker.checkHistories()
  }

  private var knownGroups: [ConsumerGroup] {
    checker.applicants.keys.sorted { $0.description < $1.description }
  }

  private func restartAndReadBack() throws {
    try trial.restartForAudit(trial.nodes)
    for topic in behaviour.topics {
      for number in 0..<LogBounds.partitions {
        try poll(Partition(topic, number), from: 0, through: anyBroker)
      }
    }
    for group in knownGroups { try fetchOffsets(of: group, through: anyBroker) }
  }

  /// Only an answered join shows that retention must respect a group.
  private func joinUnansweredGroups() throws {
    for group in knownGroups where checker.groups[group]?.joins.isEmpty != false {
      try join(group, checker.applicants[group]?.min() ?? "m1", through: anyBroker)
    }
  }

  /// Runs a group next to a new one that shares its name or its topic. Nothing in one may affect the other.
  private func requireIndependentGroups() throws {
    let group = Self.group(of: trial.choices.element(of: behaviour.topics))
    let neighbour = trial.choices.element(
      of: ["mail", "parcels", "reviews", group.topic + "2"].map(Self.group) + [
        ConsumerGroup(group.name + "1", of: group.topic),
        ConsumerGroup(group.name + "-eu.1", of: group.topic),
      ])
    for member in (checker.applicants[group] ?? []).sorted() { try leave(group, member, through: anyBroker) }
    var first = GroupMembers(self, group)
    var second = GroupMembers(self, neighbour)
    let names = trial.choices.element(of: [["m1", "m2"], ["k1", "k2"], ["k-1.eu", "k_1"]])
    for member in ["m1", "m2"] { try first.join(member) }
    try first.requireSharing()
    for member in names { try second.join(member) }
    try second.requireSharing()
    try leave(group, "stranger", through: anyBroker)
    try first.requireSameGeneration()
    if trial.choices.chance(partsPerMillion: 300_000) {
      try second.timeOut { try first.requireSameGeneration() }
    } else {
      try second.leave()
    }
    try second.requireSharing()
    try second.requireCommits()
    try first.requireSameGeneration()
    try first.requireCommits()
    // A group without members must keep its offsets, and its hold on retention.
    try second.leave()
    if trial.choices.chance(partsPerMillion: 500_000) { for _ in first.view.present { try first.leave() } }
  }

  private func appendSameRecordTwice() throws {
    let topic = trial.choices.element(of: behaviour.topics)
    let broker = anyBroker
    let key = "customer\(trial.choices.next(in: 1...behaviour.keys))"
    let value = "v0"
    let first = try append(topic, key: key, value: value, through: broker)
    let second = try append(topic, key: key, value: value, through: broker)
    try checker.requireTwoRecords(of: value, in: first.partition, offsets: (first.offset, second.offset))
  }
}
