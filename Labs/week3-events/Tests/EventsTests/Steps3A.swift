import Events
import LabKit
import Testing

/// The tests with which `lab next` checks steps of stage 3A.
@Suite(.serialized) struct Steps3A {
  private typealias Assignment = (generation: Int, partitions: [Int])

  private let billing = ConsumerGroup("billing", of: "orders")
  private let allPartitions = Array(0..<LogBounds.partitions)

  private func text(_ reply: LogReply?) -> String { reply.map { "\($0)" } ?? "no reply" }

  private func append(_ value: String, in cluster: LogCluster) throws -> (partition: Partition, offset: Int) {
    let reply = try cluster.ask(.append(topic: "orders", key: "ana", value: value), 1)
    var place: (Partition, Int)?
    if case .appended(let partition, let offset)? = reply { place = (partition, offset) }
    return try #require(place, "expected an offset for an append, got \(text(reply))")
  }

  private func poll(
    _ partition: Partition, from offset: Int, limit: Int = 100, in cluster: LogCluster
  ) throws -> (values: [String], next: Int) {
    let reply = try cluster.ask(.poll(partition, from: offset, limit: limit), 1)
    var page: ([String], Int)?
    if case .records(let records, let next)? = reply { page = (records.map(\.value), next) }
    return try #require(page, "expected records for a poll, got \(text(reply))")
  }

  private func join(
    _ member: String, through node: Int, topic: String = "orders", in cluster: LogCluster
  ) throws -> Assignment {
    let reply = try cluster.ask(.join(ConsumerGroup(billing.name, of: topic), member: member), node)
    var assignment: Assignment?
    if case .assigned(let generation, let numbers)? = reply { assignment = (generation, numbers.sorted()) }
    return try #require(assignment, "expected an assignment for a join, got \(text(reply))")
  }

  private func requireNewGeneration(_ new: Assignment, after old: Assignment) throws {
    try #require(
      new.generation > old.generation,
      "expected a generation above \(old.generation) after the members changed, got \(new.generation)")
  }

  @Test func aPollReturnsAppendedRecords() throws {
    let cluster = try LogCluster()
    let partition = try append("placed", in: cluster).partition
    for value in ["paid", "shipped"] { _ = try append(value, in: cluster) }
    let first = try poll(partition, from: 0, limit: 2, in: cluster)
    try requireEqual(first.values, ["placed", "paid"], "a poll with a limit of 2")
    let second = try poll(partition, from: first.next, in: cluster)
    try requireEqual(second.values, ["shipped"], "a poll from the next offset")
  }

  @Test func membersDivideThePartitions() throws {
    let cluster = try LogCluster()
    let alone = try join("a", through: 1, in: cluster)
    _ = try join("b", through: 2, in: cluster)
    let last = try join("c", through: 3, in: cluster)
    try requireNewGeneration(last, after: alone)
    let other = try join("d", through: 1, topic: "returns", in: cluster)
    try requireEqual(other.partitions, allPartitions, "the partitions of the only member for another topic")
    try requireEqual(cluster.ask(.leave(billing, member: "x"), 1), .left, "a leave by a non-member")
    let shares = try [join("a", through: 2, in: cluster), join("b", through: 3, in: cluster), last]
    for share in shares {
      try requireEqual(share.generation, last.generation, "the generation after a heartbeat")
    }
    try requireEqual(shares.flatMap(\.partitions).sorted(), allPartitions, "the partitions of all members")
    try requireEqual(shares.map(\.partitions.count).sorted(), [1, 1, 2], "the partition counts of 3 members")
    for member in ["a", "c"] { _ = try cluster.ask(.leave(billing, member: member), 2) }
    let remaining = try join("b", through: 1, in: cluster)
    try requireEqual(remaining.partitions, allPartitions, "the partitions of b after the others left")
    try requireNewGeneration(remaining, after: last)
  }

  @Test func aSilentMemberIsRemoved() throws {
    let cluster = try LogCluster()
    _ = try join("a", through: 1, in: cluster)
    let before = try join("b", through: 2, in: cluster)
    for _ in 0..<3 {
      try cluster.advance(milliseconds: 850)
      for member in ["a", "b"] {
        let generation = try join(member, through: 3, in: cluster).generation
        try requireEqual(generation, before.generation, "the generation after a heartbeat")
      }
    }
    var after = before
    for _ in 0..<3 {
      try cluster.advance(milliseconds: 700)
      after = try join("a", through: 1, in: cluster)
    }
    try requireEqual(after.partitions, allPartitions, "the partitions of a after b was silent for 2 s")
    try requireNewGeneration(after, after: before)
  }

  @Test func onlyValidCommitsCount() throws {
    let cluster = try LogCluster()
    let old = try join("a", through: 1, in: cluster).generation
    let foreign = try join("b", through: 2, in: cluster).partitions.first ?? 0
    let (generation, partitions) = try join("a", through: 3, in: cluster)
    let own = partitions.first ?? 0
    func commit(_ offsets: [Int: Int], in generation: Int) throws -> LogReply? {
      try cluster.ask(.commit(billing, member: "a", generation: generation, offsets: offsets), 2)
    }
    let refused = LogReply.refused(generation: generation)
    try requireEqual(commit([own: 5], in: generation), .committed, "a valid commit")
    try requireEqual(commit([own: 3], in: generation), .committed, "a valid commit")
    try requireEqual(commit([own: 8], in: old), refused, "a commit from an old generation")
    try requireEqual(
      commit([own: 9, foreign: 9], in: generation), refused, "a commit by a for a partition of b")
    var seen: [Int]?
    if case .offsets(let offsets)? = try cluster.ask(.committed(billing), 3) {
      seen = [own, foreign].map { offsets[$0] ?? 0 }
    }
    try requireEqual(seen, [5, 0], "the offsets of a and b after a committed 5 and then 3")
  }

  @Test func retentionKeepsTheLastRecords() throws {
    let cluster = try LogCluster()
    for value in ["v1", "v2", "v3"] { _ = try append(value, in: cluster) }
    let (partition, last) = try append("v4", in: cluster)
    _ = try cluster.ask(.retain(partition, last: 2), 2)
    var page = try poll(partition, from: 0, limit: 1, in: cluster)
    try requireEqual(page.values, ["v3"], "the first record after retaining 2 of 4")
    page = try poll(partition, from: page.next, in: cluster)
    try requireEqual(page.values, ["v4"], "a poll from the next offset")
    _ = try cluster.ask(.retain(partition, last: 0), 3)
    for node in cluster.nodes {
      try cluster.crash(node)
      try cluster.boot(node)
    }
    let offset = try append("v5", in: cluster).offset
    try #require(offset > last, "expected an offset above \(last) after a retention, got \(offset)")
    page = try poll(partition, from: 0, in: cluster)
    try requireEqual(page.values, ["v5"], "the records after retaining 0, a restart and an append")
  }
}
