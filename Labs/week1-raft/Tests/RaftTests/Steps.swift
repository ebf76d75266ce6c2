import LabKit
import Raft
import Testing

// The tests that `lab next` runs for the first steps of 1A and 1B.

struct Steps1A {
  @Test func timeoutStartsElection() throws {
    let run = try StepRun()
    let node = try run.wait(for: "a candidate in a new term") { $1.role == .candidate && $1.term > 0 }
    let vote = run.cluster.status(node)?.vote
    let seen = vote.map { "n\($0.number)" } ?? "nil"
    #expect(vote == NodeID(node), "expected n\(node) to vote for itself, but its vote is \(seen)")
    let hasFollower = run.cluster.nodes.contains { run.cluster.status($0)?.role == .follower }
    #expect(hasFollower, "expected random timeouts, but all nodes timed out at once")
  }

  @Test func newerTermIsAdopted() throws {
    let run = try StepRun()
    _ = try run.wait(for: "a follower in the candidate's term") { $1.role == .follower && $1.term > 0 }
    let terms = run.cluster.nodes.compactMap { run.cluster.status($0)?.term }
    #expect(Set(terms).count == 1, "expected every node to adopt the new term, but saw \(terms)")
  }

  @Test func voteIsGranted() throws {
    _ = try StepRun().wait(for: "a vote for another node") { $1.vote != nil && $1.vote != NodeID($0) }
  }

  @Test func onlyMajorityElects() throws {
    let run = try StepRun(4)
    // The second pair has other voters, so votes from earlier elections would make a majority.
    for partner in [2, 3] {
      try run.partition([1, partner])
      for _ in 0..<200 {
        try run.cluster.advance(milliseconds: 10)
        try #require(run.cluster.leaders.isEmpty, "expected no leader with 2 of 4 votes, but saw one")
      }
      try run.loseAllMessages()
    }
    try run.cluster.crash(4)
    try run.heal()
    _ = try run.waitForLeader()
  }
}

struct Steps1B {
  @Test func onlyLeaderAppends() throws {
    let run = try StepRun()
    let leader = try run.waitForLeader()
    let follower = leader == 1 ? 2 : 1
    try run.propose(1, to: follower)
    try run.expectLog([], on: [follower])
    try run.propose(2, to: leader)
    try run.expectLog([2], on: [leader])
  }

  @Test func entriesReachFollowers() throws {
    let run = try StepRun()
    let leader = try run.waitForLeader()
    try run.propose(1, to: leader)
    try run.propose(2, to: leader)
    try run.expectLog([1, 2], on: Array(run.cluster.nodes))
  }

  private func expectNoLossByDelayedRequest() throws {
    let run = try StepRun()
    let leader = try run.waitForLeader()
    try run.cluster.advance(milliseconds: 10)
    // One copy of the first request arrives after the second request.
    try run.setLinks(LinkProfile(delayMicroseconds: 2_000...40_000, duplicationPartsPerMillion: 1_000_000))
    try run.propose(1, to: leader, waitMilliseconds: 0)
    let follower = try run.wait(for: "an entry on a follower") { node, _ in
      node != leader && run.commands(on: node) == [1]
    }
    try run.cluster.setDelays(milliseconds: 2...2)
    try run.propose(2, to: leader, waitMilliseconds: 0)
    for _ in 0..<50 {
      let before = run.commands(on: follower)
      try run.cluster.advance(milliseconds: 1)
      let seen = run.commands(on: follower)
      try #require(seen.count >= before.count, "expected n\(follower) to keep \(before), but saw \(seen)")
    }
  }

  @Test func conflictingEntryIsReplaced() throws {
    try expectNoLossByDelayedRequest()
    let run = try StepRun()
    let old = try run.waitForLeader()
    try run.propose(1, to: old)
    try run.partition([old])
    try run.propose(2, to: old, waitMilliseconds: 20)
    let new = try run.wait(for: "a new leader") { $0 != old && $1.role == .leader }
    try run.heal()
    try run.propose(3, to: new, waitMilliseconds: 5_000)
    // In some designs the old leader wins again, and then its entry is the one that stays.
    let kept: UInt64 = run.commands(on: new).contains(2) ? 2 : 3
    try run.expectLog([1, kept], on: Array(run.cluster.nodes))
  }

  private func expectRetryAfterRejection() throws {
    let run = try StepRun()
    let leader = try run.waitForLeader()
    let behind = leader == 1 ? 2 : 1
    try run.cluster.crash(behind)
    try run.propose(1, to: leader)
    let term = run.cluster.status(leader)?.term ?? 0
    try run.loseAllMessages()
    // A new leader starts at the end of its log, so the restarted node rejects its first request.
    _ = try run.wait(for: "a new leader") { $1.role == .leader && $1.term > term }
    try run.cluster.boot(behind)
    try run.cluster.advance(milliseconds: 2_000)
    try run.expectLog([1], on: Array(run.cluster.nodes))
  }

  @Test func lostEntryIsResent() throws {
    try expectRetryAfterRejection()
    let run = try StepRun()
    let leader = try run.waitForLeader()
    try run.propose(1, to: leader)
    try run.partition([leader == 1 ? 2 : 1])
    try run.propose(2, to: leader, waitMilliseconds: 20)
    try run.heal()
    try run.cluster.advance(milliseconds: 5_000)
    try run.expectLog([1, 2], on: Array(run.cluster.nodes))
  }

  @Test func onlyMajorityCommits() throws {
    let run = try StepRun()
    let leader = try run.waitForLeader()
    try run.cluster.crash(leader == 1 ? 2 : 1)
    try run.propose(1, to: leader)
    try run.partition([leader])
    try run.propose(2, to: leader)
    let seen = run.commands(on: leader, upTo: run.cluster.status(leader)?.commitIndex)
    #expect(seen == [1], "expected the leader to commit commands [1], but saw \(seen)")
  }
}

/// A cluster in which every message takes 2 ms, so that a test can stop before the next one arrives.
private struct StepRun {
  let cluster: Cluster

  init(_ count: Int = 3) throws {
    cluster = try Cluster(count, seed: 1)
    try cluster.setDelays(milliseconds: 2...2)
  }

  /// Stops as soon as a node's status matches, and returns that node.
  func wait(for expected: String, matching matches: (Int, RaftStatus) -> Bool) throws -> Int {
    var found: Int?
    for _ in 0..<5_000 where found == nil {
      try cluster.advance(milliseconds: 1)
      for node in cluster.nodes where found == nil {
        if let status = cluster.status(node), matches(node, status) { found = node }
      }
    }
    return try #require(found, "expected \(expected) within 5 s, but saw none")
  }

  func waitForLeader() throws -> Int { try wait(for: "a leader") { $1.role == .leader } }

  /// Separates these nodes from the others.
  func partition(_ side: [Int]) throws {
    for from in cluster.nodes {
      for to in cluster.nodes where to != from {
        try cluster.world.perform(.cut(from: from, to: to, side.contains(from) != side.contains(to)))
      }
    }
  }

  func setLinks(_ profile: LinkProfile) throws {
    for from in cluster.nodes {
      for to in cluster.nodes where to != from {
        try cluster.world.perform(.setLink(from: from, to: to, profile))
      }
    }
  }

  /// For long enough that every node but a leader starts an election.
  func loseAllMessages() throws {
    try setLinks(LinkProfile(lossPartsPerMillion: 1_000_000))
    try cluster.advance(milliseconds: 2_000)
    try cluster.setDelays(milliseconds: 2...2)
  }

  func heal() throws { try partition([]) }

  func propose(_ id: Int, to node: Int, waitMilliseconds: Int = 500) throws {
    try cluster.propose(Command(id: UInt64(id)), number: id, to: node)
    try cluster.advance(milliseconds: waitMilliseconds)
  }

  /// The ids of the commands in the node's log, without no-op entries.
  func commands(on node: Int, upTo last: Int? = nil) -> [UInt64] {
    guard let raft = cluster.node(node) else { return [] }
    let indices = stride(from: 1, through: last ?? raft.status.lastIndex, by: 1)
    return indices.compactMap { raft.entry(at: $0)?.digest }.filter { $0 != 0 }
  }

  func expectLog(_ expected: [UInt64], on nodes: [Int]) throws {
    for node in nodes {
      let seen = commands(on: node)
      try #require(seen == expected, "expected commands \(expected) in n\(node)'s log, but saw \(seen)")
    }
  }
}
