import Curriculum
import ModelChecker
import Runner

extension StageExplorer {
  /// Nil if the stage has no plans.
  package init?(_ stage: Stage, in suite: Suite, runner: SuiteRunner) {
    guard let exploration = stage.exploration, let scenario = suite.replayScenario(of: stage) else {
      return nil
    }
    self.init(exploration, replayedBy: scenario, runner: runner)
  }
}
