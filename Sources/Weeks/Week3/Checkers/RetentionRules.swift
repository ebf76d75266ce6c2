import Checkers

/// Checks that retention keeps what a group has yet to read, and that deleted records stay deleted.
public struct RetentionRules: Sendable {
  public init() {}

  /// Judges the retentions of a topic.
  ///
  /// - Parameters:
  ///   - name: the topic's name, for the evidence.
  ///   - groups: those that consume the topic, by name.
  public func check(_ history: TopicHistory, named name: String, groups: [String: GroupHistory]) -> Verdict {
    var knownOffsets: [Int: [Int]] = [:]
    for retention in history.retentions {
      guard let (from, time) = retention.answered, from > 0 else { continue }
      let place = "\(name)/\(retention.partition)"
      let known = knownOffsets[retention.partition] ?? history.knownOffsets(of: retention.partition)
      knownOffsets[retention.partition] = known
      for (group, past) in groups.sorted(by: { $0.key < $1.key }) {
        let protected = history.firstProtectedOffset(of: retention.partition, for: past, at: time)
        guard let lost = known.first(where: { protected <= $0 && $0 < from }) else { continue }
        let read = past.mayHaveCommitted(retention.partition, by: time)
        return .violated(
          Violation(
            .retentionKeepsUnconsumedRecords,
            seen:
              "Retention deleted the records of \(place) before offset \(from), including offset \(lost), which group \(group) has not consumed. "
              + (read > 0
                ? "The group's committed offset is \(read)."
                : "The group has committed nothing in this partition."),
            subjects: [Subject(.partition, place), Subject(.group, group)]))
      }
    }
    return .holds
  }

  /// Checks that no poll returns a record whose deletion was acknowledged before the poll started.
  public func checkDeletions(_ history: TopicHistory, named name: String) -> Verdict {
    for retention in history.retentions {
      guard let (from, time) = retention.answered else { continue }
      let place = "\(name)/\(retention.partition)"
      for poll in history.polls where poll.partition == retention.partition && poll.call > time {
        guard let record = poll.found.first, record.offset < from else { continue }
        return .violated(
          Violation(
            .deletedRecordsStayDeleted,
            seen: """
              The log acknowledged that the records of \(place) before offset \(from) are deleted, but a later poll \
              returned \(record.value) at offset \(record.offset).
              """,
            subjects: [Subject(.partition, place), Subject(.value, record.value)]))
      }
    }
    return .holds
  }
}
