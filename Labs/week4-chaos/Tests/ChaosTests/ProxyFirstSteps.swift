import Chaos
import LabKit
import Testing

/// Local tests for stage 4B. `lab test` checks much more.
@Suite(.serialized) struct ProxyFirstSteps {
  @Test func whatTheServiceSaysIsPassedOn() throws {
    let cluster = try ProxyCluster()
    expectEqual(try cluster.call("q1"), .answered("q1 of n1"), "reply through one proxy")
    expectEqual(
      try cluster.call("q2", of: cluster.orders, throughBoth: true), .answered("q2 of n2"),
      "reply through two proxies")
    try cluster.arrange("q3", .refuses)
    expectEqual(try cluster.call("q3"), .refused, "reply after a refusal")
    expectEqual(cluster.timesAsked("q3"), 1, "attempts of a refused call")
  }

  @Test func theTimeLeftTravelsWithTheCall() throws {
    let cluster = try ProxyCluster(ProxySettings(permits: 1))
    try cluster.arrange("q1", .answers, milliseconds: 250)
    _ = try cluster.begin("q1", throughBoth: true)
    try cluster.advance(milliseconds: 1)
    // The second call waits for the first call's permit.
    expectEqual(
      try cluster.call("q2", throughBoth: true, within: 1_000), .answered("q2 of n1"),
      "reply to a queued call")
    let left = try #require(cluster.passed.last?.timeLeft)
    let milliseconds = Int(left / Duration.milliseconds(1))
    #expect(
      left < .milliseconds(760) && left > .milliseconds(690),
      "time left after queueing: expected 690 to 760 ms, got \(milliseconds) ms")
  }

  @Test func aClientIsToldWhenItsTimeIsOver() throws {
    let cluster = try ProxyCluster()
    try cluster.advance(milliseconds: 1_000)
    try cluster.arrange("q1", .isSilent)
    let call = try cluster.begin("q1", .never, within: 200)
    try cluster.advance(milliseconds: 199)
    expectEqual(cluster.reply(to: call), nil, "reply just before the deadline")
    try cluster.advance(milliseconds: 2)
    expectEqual(cluster.reply(to: call), .givenUp, "reply just after the deadline")
  }

  @Test func whatFailsIsTriedAgain() throws {
    let cluster = try ProxyCluster()
    try cluster.arrange("q1", .fails, .isSilent, .isBusy, .answers)
    expectEqual(try cluster.call("q1", .withKey("k")), .answered("q1 of n1"), "call with a key fails 3 times")
    let expected = [ProxyCall.Repetition](repeating: .withKey("k"), count: 4)
    expectEqual(cluster.passed.map(\.repetition), expected, "repetition of each attempt")
  }

  @Test func whatMayHaveHappenedIsNotRepeated() throws {
    let cluster = try ProxyCluster()
    try cluster.arrange("q1", .fails, .answers)
    expectEqual(try cluster.call("q1", .never), .givenUp, "failed non-repeatable call")
    expectEqual(cluster.timesAsked("q1"), 1, "attempts of a failed non-repeatable call")
    try cluster.arrange("q2", .isBusy, .answers)
    expectEqual(try cluster.call("q2", .never), .answered("q2 of n1"), "service is busy once")
  }

  @Test func aReserveIsSpentOnce() throws {
    let cluster = try ProxyCluster(ProxySettings(retryReserve: 3, retryPercent: 0))
    try cluster.arrange("q1", .fails)
    #expect(try cluster.call("q1") == .givenUp)
    #expect(cluster.timesAsked("q1") == 4)
    try cluster.arrange("q2", .fails)
    #expect(try cluster.call("q2") == .givenUp)
    #expect(cluster.timesAsked("q2") == 1)
  }

  @Test func whatOneProxyHasGivenUpTheOtherDoesNotTryAgain() throws {
    let cluster = try ProxyCluster(
      ProxySettings(attemptMilliseconds: 5_000, retryReserve: 3, retryPercent: 0))
    try cluster.arrange("q1", .fails)
    #expect(try cluster.call("q1", throughBoth: true) == .givenUp)
    #expect(cluster.timesAsked("q1") == 4)
  }

  @Test func whoeverFindsNoPlaceIsTurnedAwayAtOnce() throws {
    let cluster = try ProxyCluster(ProxySettings(permits: 2, places: 1))
    for question in ["q1", "q2", "q3"] { try cluster.arrange(question, .answers, milliseconds: 250) }
    let calls = try ["q1", "q2", "q3", "q4"].map { question in
      defer { try? cluster.advance(milliseconds: 1) }
      return try cluster.begin(question)
    }
    #expect(cluster.reply(to: calls[3]) == .overloaded)
    #expect(try cluster.call("q5", of: cluster.orders) == .answered("q5 of n2"))
    try cluster.advance(milliseconds: 600)
    #expect(
      calls.prefix(3).map { cluster.reply(to: $0) } == ["q1", "q2", "q3"].map { .answered("\($0) of n1") })
    #expect(cluster.timesAsked("q4") == 0)
  }
}
