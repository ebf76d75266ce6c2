import Checkers
import Runner
import StudentCommands
import Testing

struct DirectnessTests {
  private func failure(_ id: String, _ kind: Violation.Kind, isSwarm: Bool = false, events: Int = 100)
    -> ScenarioResult
  {
    let scenario = Scenario(id, "", points: 1, program: "raft", clusterSizes: [3]) { _ in }
    var result = ScenarioResult(scenario: scenario, outcome: .failed)
    result.violation = Violation(Requirement(id, stage: nil, kind: kind, title: "", sentence: ""), seen: "")
    (result.failingSeed, result.hasRandomFaults, result.failingEvents) = (1, isSwarm, events)
    return result
  }

  @Test func `A safety rule comes before a symptom, a script before a swarm, and then the shorter run`() {
    var crash = failure("crash", .safety, events: 20)
    crash.hasFaults = true
    let failures = [
      crash,
      failure("budget", .budget, events: 1), failure("stuck", .progress, events: 5),
      failure("storm", .endless, isSwarm: true),
      failure("swarm", .safety, isSwarm: true, events: 10), failure("long", .safety, events: 900),
      failure("short", .safety),
    ]
    #expect(
      failures.sortedByDirectness().map(\.scenario.id) == [
        "short", "long", "crash", "swarm", "stuck", "storm", "budget",
      ])
  }
}
