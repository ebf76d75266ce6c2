import Languages
import Localization
import Runner
import Testing

struct SituationTests {
  @Test(arguments: [(true, 8, false), (false, 8, true), (false, 2, false)])
  func `A full run that never reaches its situation says so, and keeps its points`(
    isReached: Bool, seeds: Int, isNoted: Bool
  ) throws {
    let scenario = Scenario(
      "0.script", "", points: 2, seeds: 8, program: "raft", clusterSizes: [3],
      fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 2)
    ) { trial in
      try trial.advance(milliseconds: 1)
      if isReached, trial.hasLastingFaults { trial.reachSituation() }
    }.reaching("two leaders")
    let result = SuiteRunner(program: try SolutionProgram.path(), baseSeed: 1).run(scenario, seeds: seeds)
    #expect(result.points == 2 && result.seedsReached == (isReached ? 2 : 0))
    #expect((result.missedSituation?.english.hasSuffix("costs no points: two leaders") == true) == isNoted)
  }
}
