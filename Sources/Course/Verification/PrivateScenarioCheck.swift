import Builds
import Curriculum
import Languages
import Platform
import Runner
import TerminalOutput

/// Keeps a private scenario from costing points if even the reference solution fails it.
package enum PrivateScenarioCheck {
  private static let seeds: Int = 20

  /// Runs a suite's private scenarios on the solution, where this installation has it.
  ///
  /// - Parameter file: The name of the file that defines them.
  package static func run(_ suite: Suite, from file: String) throws {
    let scenarios = suite.stages.flatMap(\.scenarios).filter(\.isPrivate)
    guard !scenarios.isEmpty, (try? SolutionCourse.repository()) != nil else { return }
    let program = try WeekBuild(suite, in: SolutionCourse.make(suite)).build()
    for scenario in scenarios {
      let result = SuiteRunner(program: program, baseSeed: 1).run(scenario, seeds: min(seeds, scenario.seeds))
      guard result.outcome != .passed else { continue }
      throw UsageError(
        "\(file): the reference solution does not pass \(scenario.id), so nothing was graded: "
          + (result.message ?? result.outcome.words))
    }
    Screen.note(
      "private scenarios, which the reference solution passes: \(scenarios.map(\.id).joined(separator: ", "))"
    )
  }
}
