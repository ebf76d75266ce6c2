import LabKit
import Runner
import Testing
import Workloads

struct ScenarioPhasesTests {
  private final class Phases: Workload {
    let trial: Trial
    var calls: [String] = []
    var events: [TraceEvent] = []

    init(_ trial: Trial) { self.trial = trial }

    var invariants: [Invariant] { [Invariant(.everything) { [unowned self] in events.append($0) }] }

    func injectFaults(rounds: Int) { calls.append("\(rounds) rounds") }
    func endFaults() { calls.append("end of faults") }
    func requireGoals() { calls.append("goals") }
    func audit() { calls.append("audit") }
  }

  private func run(seed: UInt64, _ script: @escaping @Sendable (Trial) throws -> Void = { _ in }) throws
    -> Phases
  {
    let trial = Trial.ofToys(seed: seed)
    nonisolated(unsafe) let phases = Phases(trial)
    let scenario = Scenario("0.any", "", points: 0, program: "toy", clusterSizes: [3], faultRounds: 2) { _ in
      phases
    } script: { trial, phases in
      phases.calls.append("script")
      try script(trial)
    } epilogue: { _, phases in
      phases.calls.append("epilogue")
    }
    try scenario.run(trial)
    return phases
  }

  @Test func `A scripted seed has every phase once`() throws {
    #expect(try run(seed: 7).calls == ["script", "2 rounds", "end of faults", "goals", "epilogue", "audit"])
  }

  @Test func `After a hand-over come random faults, the goals and the audit, but no epilogue`() throws {
    let phases = try run(seed: 0xffff_ff00_0000_0000) { try $0.handOverIfPlanned() }
    #expect(phases.calls == ["script", "6 rounds", "end of faults", "goals", "audit"])
  }

  @Test func `An invariant sees each message with the sender and number under which it was sent`() throws {
    let phases = try run(seed: 7) { trial in
      trial.setAllLinks(.harsh)
      try trial.advance(milliseconds: 500)
      trial.crash(2)
      try trial.advance(milliseconds: 100)
    }
    var sent: Set<LinkMessage> = []
    var counts = (received: 0, lost: 0)
    for event in phases.events {
      switch event.kind {
      case .sent(let message, _):
        #expect(message.from == event.node && message.to == event.node % 3 + 1)
        #expect(sent.insert(message.id).inserted)
      case .received(let message):
        #expect(sent.contains(message.id) && message.to == event.node)
        counts.received += 1
      case .lost(let message):
        #expect(sent.contains(message.id) && message.to == 2)
        counts.lost += 1
      default: break
      }
    }
    #expect(counts.received > 50 && counts.lost > 0)
  }
}
