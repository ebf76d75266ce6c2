import Checkers
import Curriculum
import LabKit
import Runner
import WeekSupport
import Workloads

extension Week {
  /// Week 0, for the registry.
  package static let week0: Week = Week(
    suite: Suite(
      week: "week0", folder: "week0-lost-reply", title: "The lost reply", product: "week0-node",
      modules: ["Cafe"],
      stages: [.echo, .retry, .exactlyOnce], requirements: Requirement.cafe, essays: ["swift"],
      descriptions: CafeDescriptions(),
      kind: .introduction))
}

extension Stage {
  fileprivate static let echo: Stage = Stage(
    "0A", "Echo", needs: [], hours: 0, minutes: 10,
    scenarios: [
      cafe("0A.echo", "the server echoes each text") { run in
        for text in ["hello", "world", "hello"] { try run.ask(.echo(text)) }
      }
    ], exploration: .echo)

  fileprivate static let retry: Stage = Stage(
    "0B", "Retry", needs: ["0A"], hours: 0, minutes: 10,
    scenarios: [
      cafe("0B.retry", "the link loses messages", hasFullSeeds: true) { run in
        run.loseMessages()
        for text in ["hello", "world", "again"] { try run.ask(.echo(text)) }
        try run.askDuringOutage()
      }
    ], exploration: .retry)

  fileprivate static let exactlyOnce: Stage = Stage(
    "0C", "Exactly once", needs: ["0B"], hours: 0, minutes: 25,
    scenarios: [
      cafe("0C.once", "an order or its confirmation is lost") { run in
        run.loseMessages()
        for item in ["tea", "tea", "cake"] { try run.ask(.order(item)) }
      },
      cafe("0C.crash", "the server crashes while it processes an order") { run in
        for item in ["tea", "tea", "cake"] {
          run.trial.planCrash(of: CafeRun.server)
          try run.ask(.order(item))
          try run.trial.endCrashes()
        }
      },
      cafe("0C.chaos", "crashes, and lost, duplicated or late messages", hasFullSeeds: true, faultRounds: 6) {
        try $0.orderWithLateRetry()
      },
    ], exploration: .exactlyOnce)

  private static func cafe(
    _ id: String, _ title: Text, hasFullSeeds: Bool = false, faultRounds: Int = 0,
    script: @escaping @Sendable (CafeRun) throws -> Void
  ) -> Scenario {
    Scenario(
      id, title, points: 1, program: "cafe", clusterSizes: [1], spareNodes: 1,
      fullSeeds: hasFullSeeds ? FullSeeds(handsOver: false) : nil, faultRounds: faultRounds,
      workload: CafeRun.init, script: { try script($1) })
  }
}
