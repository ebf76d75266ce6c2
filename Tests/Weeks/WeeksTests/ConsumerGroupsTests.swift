import Checkers
import Testing
import Weeks

@Suite("Groups of consumers")
struct ConsumerGroupsTests {
  private func judge(_ history: GroupHistory) -> String? {
    if case .violated(let violation) = ConsumerGroups(partitions: 2).check(history, named: "billing") {
      violation.property
    } else {
      nil
    }
  }

  private func join(_ member: String, _ generation: Int, _ partitions: [Int], at call: Int)
    -> GroupHistory.Join
  {
    GroupHistory.Join(
      member: member, call: call, time: call + 5, generation: generation, partitions: partitions)
  }

  private func commit(
    _ member: String, _ generation: Int, _ offsets: [Int: Int], at call: Int,
    _ end: GroupHistory.Commit.End = .committed
  ) -> GroupHistory.Commit {
    var commit = GroupHistory.Commit(member: member, generation: generation, offsets: offsets, call: call)
    commit.end = end
    commit.time = call + 5
    return commit
  }

  @Test("two members share the partitions, commit what is theirs, and find it again")
  func right() {
    var history = GroupHistory()
    history.joins = [
      join("a", 1, [0, 1], at: 0), join("b", 2, [1], at: 10), join("a", 2, [0], at: 20),
    ]
    history.commits = [
      commit("a", 1, [1: 7], at: 30, .refused(generation: 2)), commit("a", 2, [0: 3], at: 40),
    ]
    history.fetches = [GroupHistory.Fetch(call: 50, time: 55, offsets: [0: 3])]
    #expect(judge(history) == nil)
  }

  @Test("a partition of two members in one generation is found")
  func shared() {
    var history = GroupHistory()
    history.joins = [join("a", 1, [0, 1], at: 0), join("b", 1, [1], at: 10)]
    #expect(judge(history) == "Each partition is assigned to one member")
  }

  @Test("an assignment that changes within a generation is found")
  func changed() {
    var history = GroupHistory()
    history.joins = [join("a", 1, [0, 1], at: 0), join("a", 1, [0], at: 10)]
    #expect(judge(history) == "One assignment per generation")
  }

  @Test("a generation that falls back is found, also in a refusal; at once, they may be told in any order")
  func generations() {
    var history = GroupHistory()
    history.joins = [join("a", 2, [0, 1], at: 0), join("b", 1, [], at: 10)]
    #expect(judge(history) == "Generations never decrease")
    history.joins[1].call = 4
    #expect(judge(history) == nil)
    history.commits = [commit("b", 1, [:], at: 30, .refused(generation: 1))]
    #expect(judge(history) == "Generations never decrease")
  }

  @Test("a commit of a generation that has ended is found")
  func old() {
    var history = GroupHistory()
    history.joins = [join("a", 1, [0, 1], at: 0), join("b", 2, [1], at: 10)]
    history.commits = [commit("a", 1, [0: 1], at: 20)]
    #expect(judge(history) == "Commits from old generations are rejected")
    history.commits[0].call = 14
    #expect(judge(history) == nil)
  }

  @Test("a commit of another member's partition is found")
  func foreign() {
    var history = GroupHistory()
    history.joins = [join("a", 1, [0], at: 0)]
    history.commits = [commit("a", 1, [0: 1, 1: 1], at: 20)]
    #expect(judge(history) == "A member commits only its own partitions")
  }

  @Test("a committed offset that falls back, is lost, or was never asked for is found")
  func offsets() {
    var history = GroupHistory()
    history.joins = [join("a", 1, [0, 1], at: 0)]
    history.commits = [commit("a", 1, [0: 4], at: 10), commit("a", 1, [0: 9], at: 20, .unknown)]
    for (offsets, expected) in [
      ([0: 4], nil), ([0: 9], nil), ([0: 3], "Committed offsets are durable"),
      ([:], "Committed offsets are durable"),
      ([0: 5], "Committed offsets are durable"),
    ] as [([Int: Int], String?)] {
      history.fetches = [GroupHistory.Fetch(call: 50, time: 55, offsets: offsets)]
      #expect(judge(history) == expected, "\(offsets)")
    }
  }

  @Test("a member's partitions may be listed in any order")
  func anyOrder() {
    var history = GroupHistory()
    history.joins = [join("a", 1, [1, 0], at: 0), join("a", 1, [0, 1], at: 10)]
    #expect(judge(history) == nil)
  }

  @Test(
    "a refused commit may take effect only if an attempt can have been valid",
    arguments: [(5, 0, true), (30, 0, false), (5, 1, false)])
  func refusedCommit(call: Int, partition: Int, isAllowed: Bool) {
    var history = GroupHistory()
    history.joins = [join("a", 1, [0], at: 0), join("b", 2, [1], at: 6)]
    var refused = commit("a", 1, [partition: 7], at: call, .refused(generation: 2))
    refused.time = 40
    history.commits = [refused]
    history.fetches = [GroupHistory.Fetch(call: 50, time: 55, offsets: [partition: 7])]
    #expect(judge(history) == (isAllowed ? nil : "Committed offsets are durable"))
  }

  @Test("a member's commit may be refused only if its generation may have ended")
  func validCommit() {
    var history = GroupHistory()
    history.joins = [join("a", 1, [0], at: 0), join("a", 2, [0], at: 20)]
    history.commits = [commit("a", 1, [0: 3], at: 10, .refused(generation: 1))]
    #expect(judge(history) == nil)
    history.joins[1].generation = 1
    #expect(judge(history) == "A member commits only its own partitions")
    history.commits[0].offsets = [1: 3]
    #expect(judge(history) == nil)
  }
}
