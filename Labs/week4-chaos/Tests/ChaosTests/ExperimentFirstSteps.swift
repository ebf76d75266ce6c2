import Chaos
import LabKit
import Testing

/// Local tests for stage 4E. `lab test` also runs your experiments on the hidden systems.
@Suite(.serialized) struct ExperimentFirstSteps {
  @Test(arguments: PracticeSystem.Bug.allCases)
  func aKnownBugIsExposed(_ bug: PracticeSystem.Bug) throws {
    let exposed = try Experiments.practice.map { experiment in
      try (1...20).count { try PracticeSystem.with(bug).carryOut(experiment, seed: $0).exposes }
    }
    #expect((exposed.max() ?? 0) >= 16, "of 20 runs each experiment exposes it in so many: \(exposed)")
  }

  @Test func theRightCounterRaisesNoAlarm() throws {
    for experiment in Experiments.practice {
      for seed: UInt64 in 1...20 {
        let report = try PracticeSystem.right.carryOut(experiment, seed: seed)
        #expect(!report.exposes, "\(experiment.name), seed \(seed), \(report)")
      }
    }
  }

  @Test func experimentsCanBeCarriedOut() {
    for experiment in Experiments.experiments {
      #expect(experiment.problem(among: SystemPage.hidden) == nil, "\(experiment.name)")
    }
    #expect(Experiments.experiments.count <= ExperimentBounds.experiments)
    #expect(Experiments.experiments.reduce(0) { $0 + $1.price } <= ExperimentBounds.budget)
  }
}
