import Checkers
import LabKit

/// Checks, from the partitions that are unavailable while each broker is down, that each has one owner and that topics are
/// divided among the brokers.
package struct PartitionSpread {
  /// By the broker that was down.
  package var unavailable: [Int: [Partition]] = [:]

  /// Creates a checker that has seen no outage.
  package init() {}

  /// Checks the outages so far, in each of which all partitions of the topics were polled.
  package func check(topics: [String]) -> Verdict {
    var owners: [Partition: Int] = [:]
    for (broker, partitions) in unavailable.sorted(by: { $0.key < $1.key }) {
      for partition in partitions {
        guard let other = owners.updateValue(broker, forKey: partition) else { continue }
        return .violated(
          Violation(
            .partitionsAreSpreadAcrossNodes.headed(
              "A partition is available while its owner is up",
              rule: "A partition must be available while its owner is up."),
            seen: """
              A poll of \(partition) failed while only n\(other) was down, and also while only \
              n\(broker) was down.
              """,
            subjects: [Subject(.partition, partition)]))
      }
    }
    // A hash of the partition's name may put one topic on a single broker by chance, but hardly all of them.
    let undivided = topics.filter { topic in
      unavailable.values.contains { $0.count { $0.topic == topic } == LogBounds.partitions }
    }
    guard undivided == topics else { return .holds }
    return .violated(
      Violation(
        .partitionsAreSpreadAcrossNodes,
        seen: """
          A topic's partitions must be spread over the brokers. Each of the topics \(topics.joined(separator: ", ")) lost \
          all of its partitions when a single broker was down.
          """))
  }
}
