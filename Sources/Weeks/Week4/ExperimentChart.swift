import Charts
import LabKit
import Platform
import Runner
import Workloads

/// The chart of stage 4E: what the right builds do under a student's experiments. Of the others nothing is shown.
enum ExperimentChart {
  static func plan(_ judge: ExperimentJudge) -> ChartPlan {
    ChartPlan("how the correct builds behave during your experiments") { runner in
      runner.observe("4E.chart", program: "experiments", workload: { ExperimentClient($0) }) {
        trial, client in
        let experiments = try judge.experiments(in: client.ask(judge.request))
        return Chart(
          title: "4E Chaos experiments",
          setting:
            "One run of each of your \(experiments.count) experiments on the correct build of its system.",
          timelines: try experiments.map { try timeline($0, judge, seed: trial.seed) })
      }
    }
  }

  private static func timeline(_ experiment: Experiment, _ judge: ExperimentJudge, seed: UInt64) throws
    -> Chart.Timeline
  {
    guard let target = judge.targets.first(where: { $0.page.name == experiment.system }) else {
      throw LabError("an experiment on an unknown system passed validation")
    }
    var report = try target.right.carryOut(experiment, seed: seed)
    // On a bad day there is nothing to see; another one is as good.
    for day in 1...10 {
      guard case .notSteady = report.outcome else { break }
      report = try target.right.carryOut(experiment, seed: Mixing.combine(seed, UInt64(day)))
    }
    let hit = Set(experiment.faults.map(\.node)).sorted()
    return Chart.Timeline(
      title: "\(experiment.name) (\(experiment.system), cost \(experiment.price))",
      remark: report.outcome.message, seconds: ExperimentBounds.lengthSeconds,
      lanes: hit.map { node in
        Chart.Lane(Text(verbatim: node), experiment.faults.filter { $0.node == node }.map(span))
      },
      curves: target.page.metrics.enumerated().map { position, metric in
        let values = report.seconds.map { Double($0[position]) }
        var isLowBad = false
        if case .atLeast = metric.promise?.bound { isLowBad = true }
        return Chart.Curve(metric.message, values, scale: max(10, values.max() ?? 0), isLowBad: isLowBad)
      })
  }

  private static func span(_ fault: Fault) -> Chart.Span {
    let end = fault.atSecond + fault.forSeconds
    return Chart.Span(
      start: Double(fault.atSecond), end: Double(end),
      words: "\(fault.kind) fault on \(fault.node), from second \(fault.atSecond) to \(end)")
  }
}
