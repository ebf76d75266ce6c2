import Chaos
import LabKit
import Testing

/// Checks of stage 4B's steps. `lab next` also uses tests from `ProxyFirstSteps`.
@Suite(.serialized) struct Steps4B {
  @Test func settingsAreAccepted() throws {
    let cluster = try ProxyCluster(as: "proxy", count: 2, seed: 1)
    let request = try cluster.hand(ProxyRequest.use(ProxySettings()), to: cluster.front)
    expectEqual(try cluster.reply(to: request, withinMilliseconds: 1), .inUse, "reply to the settings")
  }

  @Test func aCallReachesItsService() throws {
    let cluster = try ProxyCluster()
    try cluster.arrange("q1", .isSilent)
    _ = try cluster.begin("q1", .withKey("k"))
    try cluster.advance(milliseconds: 20)
    let calls = cluster.passed
    expectEqual(calls.map(\.question), ["q1"], "questions forwarded to the service")
    expectEqual(calls.first?.route.count, 0, "nodes left in the route at the service")
    expectEqual(calls.first?.repetition, .withKey("k"), "repetition at the service")
  }

  @Test func theClientGetsTheResult() throws {
    let cluster = try ProxyCluster()
    expectEqual(try cluster.call("q1"), .answered("q1 of n1"), "reply after an answer")
    try cluster.arrange("q2", .refuses)
    expectEqual(try cluster.call("q2"), .refused, "reply after a refusal")
    try cluster.arrange("q3", .fails)
    expectEqual(try cluster.call("q3", .never), .givenUp, "reply after a failure")
  }

  @Test func aTimeoutReleasesThePermit() throws {
    let cluster = try ProxyCluster(ProxySettings(permits: 1))
    try cluster.arrange("q1", .isSilent)
    _ = try cluster.begin("q1", .never)
    try cluster.advance(milliseconds: 1)
    let reply = try cluster.call("q2", within: 1_000)
    expectEqual(reply, .answered("q2 of n1"), "call queued behind a lost attempt")
  }
}
