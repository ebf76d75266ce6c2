import Chaos
import LabKit
import Testing

/// Checks of stage 4E's steps.
@Suite(.serialized) struct Steps4E {
  @Test func aCrashExposesTwoBugs() throws {
    let plan = Experiments.practice
    try checkLimits(plan, [PracticeSystem.page])
    for experiment in plan {
      let alarms = try exposingRuns(of: experiment, on: PracticeSystem.right)
      #expect(alarms == 0, "expected no false alarm from '\(experiment.name)', but saw \(alarms) in 20 runs")
    }
    let builds: [(PracticeSystem.Bug, String)] = [
      (.forgets, "the counter that rarely persists"), (.givesUp, "the front that stops forwarding"),
    ]
    for (bug, build) in builds {
      let best = try plan.map { try exposingRuns(of: $0, on: PracticeSystem.with(bug)) }.max() ?? 0
      #expect(best >= 12, "expected at least 12 of 20 runs to expose \(build), but saw \(best)")
    }
  }

  @Test func everySystemHasAnExperiment() throws {
    let plan = Experiments.experiments
    try checkLimits(plan, SystemPage.hidden)
    for system in SystemPage.hidden {
      let isTested = plan.contains { $0.system == system.name }
      #expect(isTested, "expected an experiment on '\(system.name)', but saw none")
    }
  }

  private func exposingRuns(of experiment: Experiment, on build: SystemUnderTest) throws -> Int {
    try (1...20).count { try build.carryOut(experiment, seed: $0).exposes }
  }

  private func checkLimits(_ plan: [Experiment], _ systems: [SystemPage]) throws {
    for experiment in plan {
      guard let problem = experiment.problem(among: systems) else { continue }
      try #require(Bool(false), "the experiment '\(experiment.name)' is invalid. \(problem)")
    }
    let (count, cost) = (plan.count, plan.reduce(0) { $0 + $1.price })
    #expect(count <= ExperimentBounds.experiments, "expected at most 10 experiments, but saw \(count)")
    #expect(cost <= ExperimentBounds.budget, "expected a total cost of at most 100, but saw \(cost)")
  }
}
