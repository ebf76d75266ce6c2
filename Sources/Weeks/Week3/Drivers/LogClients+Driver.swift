import Checkers
import LabKit
import Runner
import Workloads

extension LogClients: StageDriver {
  /// Longer than any message is delayed.
  private static let quietMilliseconds: Int = 3_500

  func endureFaults(rounds: Int) throws {
    try Nemesis(Swarm(trial), FaultTargets(allOf: trial))
      .run(rounds: rounds, milliseconds: 50...600, work: work(milliseconds:))
  }

  func takeOver() throws {
    try endureFaults(rounds: Trial.roundsAfterHandOver)
    try closeInCalm()
  }

  /// Reads back the records, deletions and offsets, and then checks that what the run has used still works.
  func audit() throws {
    guard behaviour.isAudited, trial.lostNodes.isEmpty else { return }
    try restartAndReadBack()
    // The checks below are exact, so no delayed request may still arrive.
    try trial.pass(milliseconds: Self.quietMilliseconds)
    if !applicants.isEmpty {
      try requireIndependentGroups()
      try restartAndReadBack()
    }
    if topics.values.contains(where: { !$0.retentions.isEmpty }) {
      for topic in behaviour.topics { try requireRetention(of: topic) }
      try restartAndReadBack()
    }
    try requireRepeatedRecord()
    try judge()
    let swarm = Swarm(trial)
    if !applicants.isEmpty, swarm.samples("departure", oneIn: 4) {
      var members = GroupMembers(self, ConsumerGroup("returns", of: behaviour.topics[0]), testsLimits: false)
      try members.requireOneRebalancePerDeparture()
    }
    // The provided log, which is a single node, runs these scenarios too.
    if trial.nodeCount > 1, swarm.samples("owners", oneIn: 4) { try requireSeveralOwners() }
  }

  private var knownGroups: [ConsumerGroup] { applicants.keys.sorted { $0.description < $1.description } }

  private func restartAndReadBack() throws {
    try trial.restartForAudit(trial.nodes)
    for topic in behaviour.topics {
      for number in 0..<LogBounds.partitions {
        _ = try poll(Partition(topic, number), from: 0, through: anyBroker)
      }
    }
    for group in knownGroups { _ = try committed(group, through: anyBroker) }
  }

  /// Runs a group next to a new one that shares its name or its topic. Nothing in one may affect the other.
  private func requireIndependentGroups() throws {
    // Only an answered join tells that retention must respect the group.
    for group in knownGroups where groups[group]?.joins.isEmpty != false {
      _ = try join(group, applicants[group]?.min() ?? "m1", through: anyBroker)
    }
    let group = Self.group(of: trial.choices.element(of: behaviour.topics))
    let neighbour = trial.choices.element(
      of: ["mail", "parcels", "reviews", group.topic + "2"].map(Self.group) + [
        ConsumerGroup(group.name + "1", of: group.topic)
      ])
    for member in (applicants[group] ?? []).sorted() { try leave(group, member, through: anyBroker) }
    var (first, second) = (
      GroupMembers(self, group, testsLimits: true), GroupMembers(self, neighbour, testsLimits: true)
    )
    let names = trial.choices.element(of: [["m1", "m2"], ["k1", "k2"]])
    for member in ["m1", "m2"] { try first.come(member) }
    try first.requireSharing()
    for member in names { try second.come(member) }
    try second.requireSharing()
    try leave(group, "stranger", through: anyBroker)
    try first.requireSameGeneration()
    if trial.choices.chance(partsPerMillion: 300_000) {
      try second.fallSilent { try first.requireSameGeneration() }
    } else {
      try second.leave()
    }
    try second.requireSharing()
    try second.requireCommits()
    try first.requireSameGeneration()
    try first.requireCommits()
    // A group without members must keep its offsets, and its hold on retention.
    try second.leave()
    if trial.choices.chance(partsPerMillion: 500_000) { for _ in first.present { try first.leave() } }
  }

  /// Two requests with the same key and value are two records.
  private func requireRepeatedRecord() throws {
    let (topic, broker) = (trial.choices.element(of: behaviour.topics), anyBroker)
    let (key, value) = ("customer\(trial.choices.next(in: 1...behaviour.keys))", "v0")
    let (partition, first) = try append(topic, key: key, value: value, through: broker)
    let (_, second) = try append(topic, key: key, value: value, through: broker)
    guard second <= first else { return }
    throw Violation(
      .offsetsIncrease.headed(
        "Each append gets a new, higher offset",
        rule: "Each append request adds a record, even if it has the same key and value as an earlier one."),
      seen: "A client appended \(value) to \(partition) twice, and got the offsets \(first) and \(second).",
      subjects: [Subject(.value, value), Subject(.partition, partition)])
  }
}
