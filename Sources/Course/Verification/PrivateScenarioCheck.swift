import Builds
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput

/// Keeps an instructor's own scenario from costing points if even the reference solution fails it.
package enum PrivateScenarioCheck {
  private static let seeds: Int = 20

  /// Runs a suite's private scenarios, or all of a class's own exercise, on the solution if this installation has it.
  ///
  /// - Parameter file: The name of the file that defines them.
  package static func run(_ suite: Suite, from file: String) throws {
    let own = suite.exercise.flatMap { $0.isInstalled ? nil : $0 }
    let scenarios = suite.stages.flatMap(\.scenarios).filter { $0.isPrivate || own != nil }
    guard !scenarios.isEmpty, let repository = try? SolutionCourse.repository(),
      FileManager.default.fileExists(atPath: suite.solutionFolder(in: repository).path)
    else { return }
    let runner = try WeekBuild(suite, in: SolutionCourse.make(suite)).runner(seed: 1)
    for scenario in scenarios {
      let result = runner.run(scenario, seeds: min(seeds, scenario.seeds))
      guard result.outcome != .passed else { continue }
      if let own, let reason = try ExerciseOutline(of: own).unrepeatable(result, runner) {
        throw UsageError(Text(verbatim: reason + " Nothing was graded."))
      }
      let source = scenario.variation == nil ? suite.week : file
      throw UsageError(
        "\(source): the reference solution does not pass \(scenario.id), so nothing was graded: "
          + (result.message ?? result.outcome.words))
    }
    let names = scenarios.filter(\.isPrivate).map(\.id).joined(separator: ", ")
    if !names.isEmpty { Screen.note("private scenarios, which the reference solution passes: \(names)") }
  }
}
