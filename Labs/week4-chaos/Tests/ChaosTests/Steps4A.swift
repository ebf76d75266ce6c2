import Chaos
import LabKit
import Testing

/// Checks of stage 4A's steps. `lab next` also uses tests from `BreakerFirstSteps`.
@Suite(.serialized) struct Steps4A {
  @Test func settingsAreAccepted() throws {
    let cluster = try CallerCluster(as: "breaker", seed: 1)
    let request = try cluster.hand(CallerRequest.use(BreakerSettings()), to: cluster.front)
    expectEqual(try cluster.reply(to: request, withinMilliseconds: 1), .inUse, "reply to the settings")
  }
}
