import Checkers
import LabKit
import Workloads

/// What the members of one consumer group were told last, and what that must be like.
struct GroupView: Checker {
  /// The reply to a join.
  struct Assignment {
    let generation: Int
    let partitions: [Int]
  }

  let group: ConsumerGroup
  var present: [String] = []
  var assignments: [String: Assignment] = [:]
  /// The member that departed last. If it has timed out, it stopped sending heartbeats instead of leaving.
  var former: (member: String, assignment: Assignment, hasTimedOut: Bool)?

  /// Requires a member that has rejoined in time to be in the same generation as before.
  func requireGeneration(of member: String, toBe earlier: Assignment?) throws {
    guard let generation = earlier?.generation else { return }
    try require(
      assignments[member]?.generation == generation, .noUnnecessaryRebalance,
      """
      Generation \(generation) of group \(group) ended when \(member) rejoined in time, although \
      no member had joined or left.
      """, about: [Subject(.member, member), Subject(.group, group)])
  }

  /// Requires every partition to have an owner, and no member to have two more than another.
  func requireEvenShares() throws {
    let shares = present.map { assignments[$0]?.partitions ?? [] }
    if let unowned = (0..<LogBounds.partitions).first(where: { !shares.joined().contains($0) }) {
      let generations = present.compactMap { assignments[$0]?.generation }
      let departed = former.flatMap { generations.contains($0.assignment.generation) ? $0.member : nil }
      throw violation(
        departed == nil ? .eachPartitionIsAssignedToOneMember : .departedMembersAreRemoved,
        """
        All members of group \(group) have rejoined (\(present.sorted().joined(separator: ", "))), but \
        partition \(unowned) is not assigned to any of them.
        """, expected: departed.map(expectedRemoval),
        about: (departed.map { [Subject(.member, $0)] } ?? []) + [Subject(.group, group)])
    }
    guard let most = shares.map(\.count).max(), let fewest = shares.map(\.count).min() else { return }
    try require(
      most <= fewest + 1, .partitionsAreAssignedEvenly,
      "One member of group \(group) has \(most) partitions, but another has only \(fewest).",
      about: [Subject(.group, group)])
  }

  /// Requires a member's commit of its own partitions to be accepted.
  func requireAccepted(_ reply: LogReply, from member: String, _ assignment: Assignment) throws {
    try require(
      reply == .committed, .validCommitsAreAccepted,
      """
      Member \(member) of group \(group) had just been assigned partitions \(assignment.partitions) in generation \
      \(assignment.generation), but its commit for them was rejected.
      """, about: [Subject(.member, member), Subject(.group, group)])
  }

  private func expectedRemoval(of member: String) -> Text {
    former?.hasTimedOut == true
      ? "a new generation without \(member), which has sent no heartbeat for \(LogBounds.expiryMilliseconds) ms"
      : "a new generation without \(member), which has left"
  }
}
