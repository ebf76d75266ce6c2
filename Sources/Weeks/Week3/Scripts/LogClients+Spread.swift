import Checkers
import LabKit
import Runner
import Workloads

extension LogClients {
  /// The topics whose partitions show how they are spread. A hash may put one topic on a single broker, but hardly three.
  static let spreadTopics: [String] = ["orders", "payments", "stock"]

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
        guard served == nil else { return }
        throw Violation(
          .partitionsAreSpreadAcrossNodes,
          seen:
            "Only one node is down, but n\(node) could not serve a poll of any of the \(polls.count) partitions.",
          nodes: [NodeID(node), NodeID(down)])
      }
    }
  }

  /// While a node is down, the partitions of the others are read. Returns the unavailable ones.
  func requireSomePartitions(through node: Int) throws -> [Partition] {
    let asked = behaviour.topics.flatMap { topic in
      (0..<LogBounds.partitions).map { openPoll(Partition(topic, $0), from: 0, limit: 1_000, node, nil) }
    }
    let answers = try asked.map { request in try perform { request } }
    let partitions = behaviour.topics.flatMap { topic in
      (0..<LogBounds.partitions).map { Partition(topic, $0) }
    }
    let (read, resting) = (
      zip(partitions, answers).filter { $1 != nil && $1 != .unknown }.map(\.0),
      zip(partitions, answers).filter { $1 == nil || $1 == .unknown }.map(\.0)
    )
    if !read.isEmpty {
      if !resting.isEmpty { trial.reachSituation() }
      // Who asks for what rests is told so, however many ask for the rest meanwhile.
      for partition in resting.prefix(1) { openPoll(partition, from: 0, limit: 1, node, nil) }
      for _ in 0..<(LogBounds.answerMilliseconds / 50 + 2) where !resting.isEmpty {
        for partition in read { openPoll(partition, from: 0, limit: 1, node, nil) }
        try advance(milliseconds: 50)
      }
      return resting
    }
    throw Violation(
      .partitionsAreSpreadAcrossNodes,
      seen:
        "Only one node is down, but n\(node) could not serve a poll of any of the \(asked.count) partitions.",
      nodes: [NodeID(node)])
  }
}
