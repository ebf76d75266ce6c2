import Workloads

/// How the clients of a log behave.
struct LogBehaviour {
  var topics = ["orders"]
  var producers = 3
  /// Members of one group for each topic.
  var members = 0
  var keys = 5
  /// How many in a million of the commits are for a partition that is another member's.
  var foreignPartsPerMillion = 0
  /// How many in a million of a member's steps are its leave, or a long silence.
  var absencePartsPerMillion = 0
  /// How many in a million of the producers' steps are retention requests.
  var retentionsPartsPerMillion = 0
  var restMilliseconds = 0...40
  /// The largest number of records that an operator asks a partition to keep.
  var maxRetained = 20
  /// Whether the groups of different topics have members of different names.
  var namesMembersByTopic: Bool = false
  /// Whether producers poll from any offset, also beyond the end, and with small limits.
  var pollsAnywhere: Bool = false
  /// Whether the run ends with an audit. The first scenarios have none, because they come before brokers restore their data.
  var isAudited: Bool = true

  /// This behaviour with the seed's shape.
  func shaped(by swarm: Swarm) -> LogBehaviour {
    var shaped = self
    if swarm.shapeHas("second-topic"), topics.count == 1 {
      shaped.topics.append(
        swarm.shape("second-topic-name", "stock", or: topics[0] + "1", "invoices", "refunds"))
      shaped.producers = (producers + 1) / 2
    }
    if members > 0, shaped.topics.count == 1 {
      shaped.members = swarm.shape("group-size", members, or: members, 5)
    }
    shaped.keys = swarm.shape("key-count", keys, in: 1...500)
    shaped.namesMembersByTopic = swarm.shapeHas("members-by-topic")
    shaped.pollsAnywhere = swarm.shapeHas("polls-anywhere")
    return shaped
  }
}
