import Chaos
import LabKit
import Testing

/// Local tests for stage 4A. `lab test` checks much more.
@Suite(.serialized) struct BreakerFirstSteps {
  @Test func whatTheServiceSaysIsPassedOn() throws {
    let cluster = try CallerCluster()
    expectEqual(try cluster.call("q1"), .answered("q1 of n1"), "reply after users answers")
    expectEqual(
      try cluster.call("q2", at: cluster.orders), .answered("q2 of n2"), "reply after orders answers")
    expectEqual(try cluster.call("q3", .refuses), .refused, "reply after a refusal")
    expectEqual(try cluster.call("q4", .fails), .failed, "reply after a failure")
  }

  @Test func whoeverIsSilentTimesOut() throws {
    let cluster = try CallerCluster()
    let call = try cluster.begin("q1", .isSilent)
    try cluster.advance(milliseconds: 997)
    expectEqual(cluster.reply(to: call), nil, "reply just before the timeout")
    try cluster.advance(milliseconds: 3)
    expectEqual(cluster.reply(to: call), .timedOut, "reply just after the timeout")
  }

  @Test func fiveFailuresInARowOpenTheBreaker() throws {
    let cluster = try CallerCluster()
    for count in 1...4 { expectEqual(try cluster.call("broken", .fails), .failed, "failure \(count) of 4") }
    expectEqual(try cluster.call("q1"), .answered("q1 of n1"), "reply after 4 failures")
    for count in 1...5 {
      expectEqual(try cluster.call("broken", .fails), .failed, "failure \(count) after a success")
    }
    expectEqual(try cluster.call("q2"), .rejected, "reply after 5 failures in a row")
    expectEqual(
      try cluster.call("q3", at: cluster.orders), .answered("q3 of n2"), "call to the other service")
    try cluster.advance(milliseconds: 10)
    expectEqual(cluster.timesAsked("q2"), 0, "times that the rejected call was sent")
  }

  @Test func afterThePauseOneProbeGoesThrough() throws {
    let cluster = try CallerCluster()
    try cluster.fail(5)
    try cluster.advance(milliseconds: 60_000)
    let probe = try cluster.begin("q1", milliseconds: 500)
    #expect(try cluster.call("q2") == .rejected)
    try cluster.advance(milliseconds: 600)
    #expect(cluster.reply(to: probe) == .answered("q1 of n1"))
    #expect(try cluster.call("q3") == .answered("q3 of n1"))
  }

  @Test func aFailedProbeOpensItAgain() throws {
    let cluster = try CallerCluster()
    try cluster.fail(5)
    try cluster.advance(milliseconds: 60_000)
    #expect(try cluster.call("q1", .fails) == .failed)
    try cluster.advance(milliseconds: 59_000)
    #expect(try cluster.call("q2") == .rejected)
    try cluster.advance(milliseconds: 1_000)
    #expect(try cluster.call("q3") == .answered("q3 of n1"))
  }

  @Test func whatEndsLateCountsForNothing() throws {
    let cluster = try CallerCluster()
    let late = try cluster.begin("q1", milliseconds: 500)
    try cluster.fail(5)
    try cluster.advance(milliseconds: 500)
    #expect(cluster.reply(to: late) == .answered("q1 of n1"))
    #expect(try cluster.call("q2") == .rejected)
  }

  @Test func theWallClockDoesNotMatter() throws {
    let cluster = try CallerCluster()
    try cluster.fail(5)
    try cluster.moveWallClock(seconds: 3_600)
    #expect(try cluster.call("q1") == .rejected)
    try cluster.moveWallClock(seconds: -3_600)
    try cluster.advance(milliseconds: 60_000)
    #expect(try cluster.call("q2") == .answered("q2 of n1"))
  }
}
