import Checkers
import LabKit

/// Whether the members of a group shared out the partitions of a topic among themselves, and whether what they committed
/// stayed (Kreps, Narkhede and Rao, "Kafka", NetDB 2011, 3.2; Kafka's protocol of groups and generations).
///
/// Checking takes O(n log n) for n requests.
public struct ConsumerGroups: Sendable {
  public let partitions: Int

  /// - Parameter partitions: how many the topic has.
  public init(partitions: Int) { self.partitions = partitions }

  /// Judges a group.
  ///
  /// - Parameter name: the group's name, for the evidence.
  public func check(_ history: GroupHistory, named name: String) -> Verdict {
    do {
      let assigned = try assignments(history.joins, name)
      try requireRisingGenerations(history, name)
      try requireRightfulCommits(history, assigned, name)
      try requireOffsetsStay(history, name)
      try requireValidCommitsAccepted(history, assigned, name)
      return .holds
    } catch { return .violated(error) }
  }

  private typealias Assignments = [Int: [String: [Int]]]

  /// Who has what, by generation. No two members have one partition, and none has one that there is not.
  private func assignments(_ joins: [GroupHistory.Join], _ name: String) throws(Violation) -> Assignments {
    var assigned: Assignments = [:]
    var owners: [Int: [Int: String]] = [:]
    func witnesses(_ join: GroupHistory.Join, after member: String?) -> [Violation.Witness] {
      [joins.first { $0.generation == join.generation && $0.member == member }, join].compactMap {
        $0?.witness
      }
    }
    for join in joins {
      if let before = assigned[join.generation]?[join.member], before.sorted() != join.partitions.sorted() {
        throw Violation(
          .oneAssignmentPerGeneration,
          seen: """
            In generation \(join.generation) of group \(name), \(join.member) was first assigned partitions \
            [\(words(before))] and later [\(words(join.partitions))]. A new assignment needs a new generation.
            """,
          subjects: [Subject(.member, join.member), Subject(.group, name)],
          witnesses: witnesses(join, after: join.member))
      }
      assigned[join.generation, default: [:]][join.member] = join.partitions
      for partition in join.partitions {
        guard (0..<partitions).contains(partition) else {
          throw Violation(
            .assignedPartitionsExist,
            seen: """
              Member \(join.member) of group \(name) was assigned partition \(partition), but the topic has \
              only partitions 0 to \(partitions - 1).
              """,
            subjects: [Subject(.member, join.member), Subject(.group, name)],
            witnesses: witnesses(join, after: nil))
        }
        if let owner = owners[join.generation]?[partition], owner != join.member {
          throw Violation(
            .eachPartitionIsAssignedToOneMember,
            seen: """
              In generation \(join.generation) of group \(name), partition \(partition) was assigned to both \
              \(owner) and \(join.member).
              """,
            subjects: [Subject(.member, join.member), Subject(.member, owner), Subject(.group, name)],
            witnesses: witnesses(join, after: owner))
        }
        owners[join.generation, default: [:]][partition] = join.member
      }
    }
    return assigned
  }

  private func words(_ partitions: [Int]) -> String {
    partitions.map(String.init).joined(separator: ", ")
  }

  /// What was said of the group's generation, in the order of the answers.
  private func generations(_ history: GroupHistory) -> [(
    call: Int, time: Int, generation: Int, witness: Violation.Witness?
  )] {
    var said = history.joins.map {
      (call: $0.call, time: $0.time, generation: $0.generation, witness: $0.witness)
    }
    for commit in history.commits {
      if case .refused(let generation) = commit.end, let time = commit.time {
        said.append((commit.call, time, generation, commit.witness))
      }
    }
    return said.sorted { $0.time < $1.time }
  }

  private func requireRisingGenerations(_ history: GroupHistory, _ name: String) throws(Violation) {
    let said = generations(history)
    var highest = 0
    var next = 0
    for answer in said.sorted(by: { $0.call < $1.call }) {
      while next < said.count, said[next].time < answer.call {
        highest = max(highest, said[next].generation)
        next += 1
      }
      guard answer.generation < highest else { continue }
      throw Violation(
        .generationsNeverDecrease,
        seen: """
          Group \(name) had reached generation \(highest), but a later reply reported generation \
          \(answer.generation).
          """,
        subjects: [Subject(.group, name)],
        witnesses: [said.first { $0.generation == highest }?.witness, answer.witness].compactMap(\.self))
    }
  }

  private func requireRightfulCommits(
    _ history: GroupHistory, _ assigned: Assignments, _ name: String
  ) throws(Violation) {
    let said = generations(history)
    var highest = 0
    var next = 0
    for commit in history.commits.sorted(by: { $0.call < $1.call }) where commit.end == .committed {
      while next < said.count, said[next].time < commit.call {
        highest = max(highest, said[next].generation)
        next += 1
      }
      if commit.generation < highest {
        throw Violation(
          .commitsFromOldGenerationsAreRejected,
          expected: "the reply `.refused`",
          seen: """
            The log accepted a commit (\(words(commit.offsets))) from \(commit.member) in generation \
            \(commit.generation), although group \(name) had already reached generation \(highest).
            """,
          subjects: [Subject(.member, commit.member), Subject(.group, name)],
          witnesses: [said.first { $0.generation == highest }?.witness, commit.witness].compactMap(\.self))
      }
      let own = assigned[commit.generation]?[commit.member] ?? []
      if let foreign = commit.offsets.keys.sorted().first(where: { !own.contains($0) }) {
        throw Violation(
          .memberCommitsOnlyItsOwnPartitions,
          expected: "the reply `.refused`",
          seen: """
            The log accepted a commit of partition \(foreign) from \(commit.member) of group \(name) in \
            generation \(commit.generation), but that member was assigned partitions [\(words(own))].
            """,
          subjects: [Subject(.member, commit.member), Subject(.group, name)],
          witnesses: [commit.witness].compactMap(\.self))
      }
    }
  }

  /// A refused commit was valid if its member had the partitions, in the same generation, both before and after it.
  ///
  /// The later join matters, because a restarted broker may forget the members and keep the generation until then.
  private func requireValidCommitsAccepted(
    _ history: GroupHistory, _ assigned: Assignments, _ name: String
  ) throws(Violation) {
    for commit in history.commits where !commit.offsets.isEmpty {
      guard commit.end == .refused(generation: commit.generation), let time = commit.time,
        let own = assigned[commit.generation]?[commit.member], commit.offsets.keys.allSatisfy(own.contains)
      else { continue }
      let joins = history.joins.filter { $0.member == commit.member && $0.generation == commit.generation }
      guard let before = joins.last(where: { $0.time < commit.call }),
        time - before.call <= LogBounds.sessionMilliseconds * 1_000,
        let after = joins.first(where: { $0.call > time })
      else { continue }
      throw Violation(
        .validCommitsAreAccepted,
        seen: """
          The log refused a commit (\(words(commit.offsets))) from \(commit.member) of group \(name), although \
          that member had partitions [\(words(own))] in generation \(commit.generation) both before and after it.
          """,
        subjects: [Subject(.member, commit.member), Subject(.group, name)],
        witnesses: [before.witness, commit.witness, after.witness].compactMap(\.self))
    }
  }

  private func words(_ offsets: [Int: Int]) -> Text {
    offsets.isEmpty
      ? "no offsets"
      : offsets.sorted { $0.key < $1.key }.map { "offset \($0.value) of partition \($0.key)" }
        .joined(by: ", ")
  }

  /// An offset that was committed, or found, is found by everyone later, or one that is higher; and it is one that somebody
  /// asked for.
  private func requireOffsetsStay(_ history: GroupHistory, _ name: String) throws(Violation) {
    let applicable = history.withoutFencedCommits.commits
    for partition in 0..<partitions {
      var said: [(time: Int, offset: Int)] = history.fetches.map { ($0.time, $0.offsets[partition] ?? 0) }
      for commit in history.commits where commit.end == .committed {
        if let offset = commit.offsets[partition], let time = commit.time { said.append((time, offset)) }
      }
      said.sort { $0.time < $1.time }
      let asked = applicable.compactMap { commit in
        commit.offsets[partition].map { (call: commit.call, offset: $0) }
      }
      var highest = 0
      var next = 0
      for fetch in history.fetches.sorted(by: { $0.call < $1.call }) {
        while next < said.count, said[next].time < fetch.call {
          highest = max(highest, said[next].offset)
          next += 1
        }
        let found = fetch.offsets[partition] ?? 0
        if found < highest {
          let commits = [highest, found].map { offset in
            history.commits.last {
              $0.offsets[partition] == offset && $0.end == .committed && $0.call < fetch.time
            }?.witness
          }
          throw Violation(
            .committedOffsetsAreDurable,
            seen: "Group \(name) had committed offset \(highest) of partition \(partition). "
              + (fetch.offsets[partition] == nil
                ? "A later fetch returned no offset." : "A later fetch returned offset \(found)."),
            subjects: [Subject(.group, name)], witnesses: (commits + [fetch.witness]).compactMap(\.self))
        }
        if found > 0, !asked.contains(where: { $0.offset == found && $0.call <= fetch.time }) {
          if let refused = history.commits.last(where: {
            $0.offsets[partition] == found && $0.call <= fetch.time
          }) {
            throw Violation(
              .onlyCommittedOffsetsAreReported.headed("A refused commit changes nothing"),
              seen: """
                A refused commit must change nothing. The log refused offset \(found) of partition \(partition) from \
                \(refused.member) in generation \(refused.generation), but later reported it as committed by group \(name).
                """,
              subjects: [Subject(.member, refused.member), Subject(.group, name)])
          }
          throw Violation(
            .onlyCommittedOffsetsAreReported,
            seen: """
              The log reported that group \(name) had committed offset \(found) of partition \(partition), but \
              no member sent such a commit.
              """,
            subjects: [Subject(.group, name)])
        }
      }
    }
  }
}
