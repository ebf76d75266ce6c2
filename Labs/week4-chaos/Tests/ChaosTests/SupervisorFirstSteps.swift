import Chaos
import LabKit
import Testing

/// Local tests for stage 4F. `lab test` checks much more.
@Suite(.serialized) struct SupervisorFirstSteps {
  @Test func whoFallsIsSuspectedAndTrustedAgain() throws {
    let cluster = try SupervisorCluster()
    try cluster.advance(milliseconds: 5_000)
    #expect(cluster.suspected == [])
    try cluster.crash(3)
    try cluster.advance(milliseconds: HealingBounds.detectionMilliseconds)
    #expect(cluster.suspected == [3])
    try cluster.world.perform(.boot(node: 3))
    try cluster.advance(milliseconds: HealingBounds.detectionMilliseconds)
    #expect(cluster.suspected == [])
  }

  @Test func whoBeatsSeldomIsTrusted() throws {
    let cluster = try SupervisorCluster()
    for turn in 0..<20 {
      try cluster.giveTurn(to: 4)
      try cluster.advance(milliseconds: turn % 2 == 0 ? 5_500 : 7_500)
      if turn > 10 { #expect(cluster.suspected == []) }
    }
  }

  @Test func anotherGoesOn() throws {
    let cluster = try SupervisorCluster()
    try cluster.advance(milliseconds: 5_000)
    let first = try #require(cluster.primary)
    try cluster.ask(first, clients: 2)
    try cluster.advance(milliseconds: 100)
    try cluster.crash(first)
    try cluster.advance(milliseconds: HealingBounds.failoverMilliseconds)
    try cluster.ask(try #require(cluster.primary))
    try cluster.advance(milliseconds: 100)
    #expect(cluster.numbers.sorted() == [1, 2, 3])
  }

  @Test func noNumberIsGivenTwice() throws {
    let cluster = try SupervisorCluster()
    try cluster.advance(milliseconds: 5_000)
    let first = try #require(cluster.primary)
    // Pause the primary with two requests waiting. It does not notice the failover.
    try cluster.world.perform(.pause(node: first))
    try cluster.ask(first, clients: 2)
    try cluster.advance(milliseconds: HealingBounds.failoverMilliseconds)
    let second = try #require(cluster.primary)
    #expect(second != first)
    try cluster.ask(second, clients: 2)
    try cluster.advance(milliseconds: 100)
    try cluster.world.perform(.resume(node: first))
    try cluster.advance(milliseconds: 100)
    #expect(cluster.numbers.sorted() == [1, 2])
  }

  @Test func allAreUpgradedAndNobodyIsFailed() throws {
    let cluster = try SupervisorCluster()
    try cluster.advance(milliseconds: 5_000)
    try cluster.upgrade(to: 2)
    var asked = 0
    for _ in 0..<600 where !cluster.isUpgraded {
      if let primary = cluster.primary {
        try cluster.ask(primary)
        asked += 1
      }
      try cluster.advance(milliseconds: 100)
    }
    #expect(cluster.versions == [2, 2, 2])
    #expect(asked > 0 && cluster.answers == asked)
  }
}
