import Curriculum
import Diagnosis
import Platform
import Runner
import Shrinking
import Stories

/// A failing seed, shrunk and inspected: all that the failure screen is made from.
package struct Explanation {
  /// The smaller run, if one was found.
  package let shrunk: ShrunkRun?
  /// The run that is shown, with its trace.
  package var run: SuiteRunner.SeedResult
  /// The scenario's result.
  package let result: ScenarioResult
  private let seed: UInt64
  /// Test whether a stopped timer is the cause.
  package let experiments: Experiments

  /// How the run that is shown differs from the seed's own.
  package let alterations: Alterations

  /// Nil if the result has no single run to show, or if that run ends differently the second time.
  ///
  /// - Parameters:
  ///   - start: An earlier result of shrinking to continue from.
  ///   - earlier: The seed's shrunk run from before an edit, which is used if it still fails in the same way.
  ///   - defersInterrupt: Whether Ctrl-C ends only the shrinking.
  ///   - lines: The handlers whose executed lines are recorded.
  package init?(
    _ result: ScenarioResult, runner: SuiteRunner, effort: Shrinker.Effort, from start: Alterations = .none,
    reusing earlier: ShrunkRecord? = nil, defersInterrupt: Bool = false, lines: LineRecording? = nil
  ) {
    guard let seed = result.seedToShow,
      [.failed, .notExercised].contains(result.outcome) || result.outcome.isEndOfProgram
    else { return nil }
    let scenario = result.scenario
    var shrinker = Shrinker(
      runner, scenario, seed: seed, effort: scenario.isShrunk ? effort : .none, outcome: result.outcome)
    shrinker.defersInterrupt = defersInterrupt
    shrunk = earlier.flatMap(shrinker.reuse) ?? shrinker.shrink(from: start)
    alterations = shrunk?.alterations ?? start
    Interrupt.stopHereIfPending()
    guard !runner.isCancelled() else { return nil }
    // Unoptimised code has exact lines, but it is too slow to time a handler or to repeat a very long run.
    let runner = result.outcome == .hung || !scenario.isShrunk ? runner : runner.unoptimised
    let found =
      shrunk?.result
      ?? runner.replay(
        scenario, seed: seed, recorded: result.outcome, wasStorm: result.violation?.isMessageStorm == true,
        alterations: start)
    guard found.outcome == result.outcome, !runner.isCancelled() else { return nil }
    run = runner.inspected(found, of: scenario, seed: seed, alterations: alterations, lines: lines)
    experiments = Experiments(on: run, of: scenario, seed: seed, alterations, runner: runner)
    self.result = result
    self.seed = seed
  }

  /// The run's events, without those that only repeat until a deadline.
  var distinctEvents: Int { run.eventsSeen - (EarlyStop(for: run)?.skippedEvents ?? 0) }

  /// The run's picture; nil if it is too long to draw.
  package func picture(in suite: Suite) throws -> RunPicture? {
    try FailurePictures.picture(of: run, result.scenario, in: suite, seed: seed, alterations, experiments)
  }

  /// The failure screen, without the files and the failure's number.
  package func story(with picture: RunPicture?) -> FailureStory {
    var story = FailureStory(result)
    story.message = run.message ?? story.message
    story.picture = picture
    story.size =
      shrunk == nil && alterations != .none
      ? RunSize(run, alterations, nodes: picture?.facts.nodeCount ?? 0) : nil
    story.sizes = shrunk.map { ($0.before, $0.after) }
    return story
  }
}
