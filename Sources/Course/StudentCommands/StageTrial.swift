import Curriculum
import Localization
import Runner
import TerminalOutput

/// For `lab submit`: runs a seed of a stage's scenarios, so that a student sees what they are about to hand in.
package enum StageTrial {
  /// The line about a stage. It names the first scenario that fails.
  package static func line(for stage: Stage, program: String) -> Text {
    let runner = SuiteRunner(
      program: program, baseSeed: .random(in: .min ... .max), mode: .student().sequential)
    let progress = ProgressLine()
    defer { progress.erase() }
    var passed = 0
    for scenario in stage.fastScenarios {
      progress.begin(Text(verbatim: scenario.id))
      let result = runner.run(scenario, seeds: 1)
      if result.sample != nil {
        passed += 1
      } else if result.outcome != .notExercised {
        return Screen.paint("✘", .red) + " "
          + "\(stage.id)  \(result.outcome.words). See: lab test \(scenario.id)"
      }
    }
    let mark = passed == stage.fastScenarios.count ? Screen.paint("✔", .green) : "·"
    return mark + " "
      + "\(stage.id)  \(passed) of the \(stage.fastScenarios.count) scenarios tried pass one seed"
  }
}

extension Stage {
  /// A scenario with no more seeds than this has long runs, which take minutes with a process per boot.
  private static let maxSeedsOfSlowScenario: Int = 10

  /// The scenarios whose runs are short; the first one if there are none.
  var fastScenarios: [Scenario] {
    let fast = scenarios.filter { $0.seeds > Self.maxSeedsOfSlowScenario }
    return fast.isEmpty ? Array(scenarios.prefix(1)) : fast
  }
}
