import LabKit
import Raft
import Testing

/// The tests that `lab next` runs for the first steps of 1E. They send only writes.
@Suite(.serialized) struct Steps1E {
  @Test func writeIsAnsweredWhenApplied() throws {
    let service = try Service()
    let cluster = service.cluster
    try service.put("a")
    let swap = service.newRequest(.compareAndSet("a", expected: "1", new: "2"))
    try expectReply(service.call(swap), .swapped(true), to: "a compare-and-set that matches")
    let seen = try service.call(service.newRequest(swap.operation))
    try expectReply(seen, .swapped(false), to: "a compare-and-set that does not match")
    try cluster.advance(milliseconds: 1_000)
    for node in cluster.nodes {
      let isOutput = cluster.applied[node, default: []].contains(swap.command.id)
      try #require(isOutput, "expected n\(node) to output its applied entries, but one is missing")
    }

    let (old, requests) = try service.isolateLeader(writes: 1)
    try service.put("b", at: cluster.waitForLeader(otherThan: old))
    try cluster.heal()
    try cluster.advance(milliseconds: 5_000)
    let isLost = try cluster.replies[requests[0]] == .done && !service.has("lost", "1")
    #expect(!isLost, "expected no result for a put that was overwritten, but n\(old) sent one")
  }

  @Test func retryIsExecutedOnce() throws {
    let service = try Service()
    let cluster = service.cluster
    let leader = try cluster.waitForLeader()
    let append = service.newRequest(.append("a", "x"))
    // The second copy arrives before the first is applied.
    for _ in 0..<2 { try cluster.request(append, to: leader) }
    try cluster.advance(milliseconds: 1_000)
    let isOnce = try service.has("a", "x")
    try #require(isOnce, "expected two copies of an append to take effect once, but they did not")

    let swap = KeyValueRequest(
      session: append.session, sequence: 3, operation: .compareAndSet("a", expected: "x", new: "y"))
    try expectReply(service.call(swap), .swapped(true), to: "a compare-and-set that matches")
    try cluster.crash(cluster.waitForLeader())
    try expectReply(service.call(swap), .swapped(true), to: "a compare-and-set retried at the next leader")
    _ = try service.call(append)
    let isUnchanged = try service.has("a", "y")
    #expect(isUnchanged, "expected a session's older request to have no effect, but it had")
  }

  @Test func formerLeaderReplies() throws {
    let service = try Service()
    let (old, requests) = try service.isolateLeader(writes: 3)
    // The new leader's log is shorter, so it applies nothing at the last write's index.
    try service.put("b", at: service.cluster.waitForLeader(otherThan: old))
    try service.cluster.heal()
    try service.cluster.advance(milliseconds: 5_000)
    try service.expectUnknown(requests)
  }

  @Test func isolatedLeaderStepsDown() throws {
    let service = try Service()
    let cluster = service.cluster
    let leader = try cluster.waitForLeader()
    try cluster.crash(cluster.others(than: leader)[0])
    let hasSteppedDown = { cluster.status(leader).role != .leader }
    let isEarly = try cluster.wait(milliseconds: 5_000, until: hasSteppedDown)
    try #require(!isEarly, "expected n\(leader) to stay leader with 2 of 3 nodes, but it stepped down")
    let (_, requests) = try service.isolateLeader(writes: 1)
    let isInTime = try cluster.wait(milliseconds: RaftBounds.stepDownMilliseconds, until: hasSteppedDown)
    try #require(
      isInTime, "expected the isolated leader n\(leader) to step down within 3.5 s, but it did not")
    try cluster.advance(milliseconds: 500)
    try service.expectUnknown(requests)
  }
}

private func expectReply(_ seen: KeyValueReply?, _ expected: KeyValueReply, to request: String) throws {
  let shown = seen.map { ".\($0)" } ?? "no reply"
  try #require(seen == expected, "expected the reply .\(expected) to \(request), but saw \(shown)")
}

/// The key-value service, with clients.
private final class Service {
  let cluster: StepCluster<KeyValueServer>
  private var lastSession: UInt64 = 0

  init() throws { cluster = try StepCluster() }

  /// The first request of a new session.
  func newRequest(_ operation: KeyValueOperation) -> KeyValueRequest {
    lastSession += 1
    return KeyValueRequest(session: lastSession, sequence: 1, operation: operation)
  }

  func call(_ request: KeyValueRequest, at leader: Int? = nil) throws -> KeyValueReply? {
    let number = try cluster.request(request, to: leader ?? cluster.waitForLeader())
    try cluster.wait(milliseconds: 5_000) { cluster.replies[number] != nil }
    return cluster.replies[number]
  }

  func put(_ key: String, at leader: Int? = nil) throws {
    try expectReply(call(newRequest(.put(key, "1")), at: leader), .done, to: "a put")
  }

  /// Tests a value without a get.
  func has(_ key: String, _ value: String) throws -> Bool {
    try call(newRequest(.compareAndSet(key, expected: value, new: value))) == .swapped(true)
  }

  /// Sends puts of the key `lost` to a leader that can no longer commit them.
  func isolateLeader(writes: Int) throws -> (leader: Int, requests: [Int]) {
    try put("a")
    let leader = try cluster.waitForLeader()
    try cluster.partition([leader])
    return (
      leader, try (0..<writes).map { _ in try cluster.request(newRequest(.put("lost", "1")), to: leader) }
    )
  }

  func expectUnknown(_ requests: [Int]) throws {
    for request in requests {
      try expectReply(cluster.replies[request], .unknown, to: "a write at a former leader")
    }
  }
}
