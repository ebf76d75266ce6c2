import Curriculum
import Languages
import Localization
import Runner
import Testing

@Suite("What a run is asked for")
struct SelectionTests {
  private struct Begun: Error { let seeds: Int }

  /// How many seeds a scenario runs that runs one by itself, where somebody asks for 60.
  private func seedsOfLongRun(askingFor name: String) -> Int? {
    let scenarios = [1, 100].map {
      Scenario("9A.of\($0)", "", points: 1, seeds: $0, program: "", clusterSizes: [3]) { _ in }
    }
    let suite = Suite(
      week: "week9", folder: "", title: "", product: "", modules: [],
      stages: [Stage("9A", "", needs: [], hours: 0, scenarios: scenarios)])
    let runner = SuiteRunner(program: "", baseSeed: 1)
    let session = SuiteSession(suite: suite, runner: runner, only: [name], seeds: 60) { event in
      if case .scenarioBegan(_, let seeds) = event { throw Begun(seeds: seeds) }
    }
    do { _ = try session.run() } catch { return (error as? Begun)?.seeds }
    return nil
  }

  @Test("a scenario whose runs are long runs fewer seeds than are asked for, unless it is named itself")
  func longRuns() {
    #expect(seedsOfLongRun(askingFor: "9A") == 1)
    #expect(seedsOfLongRun(askingFor: "of1") == 60)
  }
}
