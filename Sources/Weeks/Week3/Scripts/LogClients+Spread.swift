import LabKit
import Runner
import Workloads

extension LogClients {
  /// The topics whose partitions show how they are spread. A hash may put one topic on a single broker, but hardly three.
  static let spreadTopics: [String] = ["orders", "payments", "stock"]

  /// Requires many keys to use all partitions. They differ in length and in every letter, so that any way to divide keys does.
  func requireKeysInAllPartitions() throws {
    let letters = Array("abcdefghijklmnopqrstuvwxyz")
    let keys = (1...80).map { number in
      let word = (0..<trial.choices.next(in: 3...10)).map { _ in trial.choices.element(of: letters) }
      return String(word) + "\(number)"
    }
    try checker.requireAllPartitions(of: "visits", among: append("visits", keys: keys))
  }

  /// Requires some partition to stay available, whichever broker is down. The other polls need no reply.
  func requireSeveralOwners() throws {
    let polls = Self.spreadTopics.flatMap { topic in
      (0..<LogBounds.partitions).map { LogRequest.poll(Partition(topic, $0), from: 0, limit: 1) }
    }
    for down in trial.nodes {
      try trial.without(down) { others in
        let node = trial.choices.element(of: others)
        let served = try trial.firstReply(
          to: polls, from: node, client: 90, withinMilliseconds: LogBounds.successMilliseconds
        ) { (reply: LogReply) in reply != .unknown }
        try checker.requireAvailablePartition(served != nil, amongPolls: polls.count, nodes: [node, down])
      }
    }
  }

  /// Polls every partition while a node is down, and returns the unavailable ones.
  func requireSomePartitions(through node: Int) throws -> [Partition] {
    let partitions = behaviour.topics.flatMap { topic in
      (0..<LogBounds.partitions).map { Partition(topic, $0) }
    }
    let polls = partitions.map { send(.poll($0, from: 0, limit: 1_000), to: node) }
    let replies = try polls.map(awaitReply)
    let available = zip(partitions, replies).filter { $1 != nil && $1 != .unknown }.map(\.0)
    let unavailable = partitions.filter { !available.contains($0) }
    try checker.requireAvailablePartition(!available.isEmpty, amongPolls: polls.count, nodes: [node])
    guard let partition = unavailable.first else { return [] }
    trial.reachSituation()
    // These polls need their replies, however many others succeed meanwhile.
    for _ in 0..<Swarm(trial).shape("waiting-polls", 1, in: 1...300) {
      send(.poll(partition, from: 0, limit: 1), to: node)
    }
    for _ in 0..<(LogBounds.answerMilliseconds / 50 + 2) {
      for partition in available { send(.poll(partition, from: 0, limit: 1), to: node) }
      try advance(milliseconds: 50)
    }
    return unavailable
  }
}
