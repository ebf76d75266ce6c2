import Runner
import TerminalOutput

extension ScenarioResult {
  /// The command that runs exactly the seed that failed, or in which nothing came about.
  public var commandAgain: String? {
    seedToShow.map { "lab test \(scenario.id) --seed \(Screen.seed($0)) --seeds 1" }
  }
}
