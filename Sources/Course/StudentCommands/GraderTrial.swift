import Curriculum
import Languages
import Localization
import Runner
import TerminalOutput

/// For `lab submit --check`: runs a seed of each scenario as `lab test` does and as the grader does.
package struct GraderTrial {
  private let seed: UInt64 = .random(in: .min ... .max)
  private var stageLines: [Text] = []
  /// The first scenario that passes only in `lab test`.
  private var difference: ScenarioResult?

  /// Whether everything that passed as in `lab test` also passed as in grading.
  package var agrees: Bool { difference == nil }

  /// Runs the stages on the student's own program, and on the one that was built from their archive.
  package init(of stages: [Stage], own: String, graded: String) {
    let tester = SuiteRunner(program: own, baseSeed: seed, mode: .student().sequential)
    let grader = SuiteRunner(program: graded, baseSeed: seed, mode: .student(isApart: true).sequential)
    let progress = ProgressLine()
    defer { progress.erase() }
    for stage in stages where agrees {
      var passed = 0
      for scenario in stage.fastScenarios where agrees {
        progress.begin(Text(verbatim: scenario.id))
        let tested = tester.run(scenario, seeds: 1)
        if [.notImplemented, .hung].contains(tested.outcome) { break }
        guard tested.sample != nil else { continue }
        let result = grader.run(scenario, seeds: 1)
        if result.sample != nil { passed += 1 }
        if result.failingSeed != nil, result.outcome != .labError { difference = result }
      }
      let total = stage.fastScenarios.count
      let mark = passed == total ? Screen.paint("✔", .green) : "·"
      stageLines.append(
        mark + " " + "\(stage.id)  \(passed) of the \(total) scenarios tried pass as the grader runs them")
    }
  }

  /// What was found.
  package var lines: [Text] {
    guard let difference else { return stageLines }
    let id = difference.scenario.id
    return stageLines.dropLast() + [
      Screen.paint("✘", .red) + " " + "\(id) passes a seed in lab test, but not as the grader runs it:",
      Screen.harmless(difference.message ?? difference.outcome.words),
      "The grader uses the course's contract, and a new process for every boot.",
      Text(
        verbatim: "  lab test \(id) --apart --seed \(Screen.seed(difference.failingSeed ?? seed)) --seeds 1"),
    ]
  }
}
