import LabKit
import Localization
import Runner
import Testing
import Workloads

struct ExtendedSeedTests {
  private static let extendedSeed: UInt64 = 0xeeee_ee00_0000_0000

  private func scenario(seeds: Int = 100, _ run: @escaping @Sendable (Trial) throws -> Void = { _ in })
    -> Scenario
  {
    Scenario("0.any", "", points: 0, seeds: seeds, program: "toy", clusterSizes: [3], run: run)
  }

  @Test(arguments: [1, 4, 100], [2, 4, 7])
  func `Extended seeds are added to the ordinary ones, which stay the same`(count: Int, period: Int) {
    let extended = scenario(seeds: count).extended(oneIn: period, clusterSizes: [4])
    let all = (0..<extended.seeds).map { extended.seed($0, base: 77) }
    func size(_ seed: UInt64) -> Int { SuiteRunner.configuration(extended, seed: seed).nodes }
    #expect(all.filter { size($0) == 3 } == (0..<count).map { SuiteRunner.seed($0, base: 77) })
    #expect(
      all.indices.filter { size(all[$0]) == 4 } == Array(stride(from: 1, to: max(2, all.count), by: period)))
    #expect(
      all.allSatisfy { extended.seed(0, base: $0) == $0 && size(extended.seed(5, like: $0)) == size($0) })
  }

  @Test(arguments: [false, true], [7, extendedSeed])
  func `A run is extended only if both its scenario and its seed are`(isExtended: Bool, seed: UInt64) throws {
    let trial = Trial.ofToys(seed: seed)
    try (isExtended ? scenario().extended() : scenario()).run(trial)
    #expect(trial.isExtended == (isExtended && seed == Self.extendedSeed))
  }

  @Test(arguments: [0, extendedSeed])
  func `Only extended seeds have long outages, slowdowns and nodes that never return`(base: UInt64) throws {
    let chaos = scenario { trial in
      trial.boot(trial.nodes)
      let nemesis = Nemesis(Swarm(trial), FaultTargets(allOf: trial))
      (nemesis.lasting.expendable, nemesis.lasting.maxOutageSeconds) = ([2], 30)
      try nemesis.run(rounds: 2, milliseconds: 10...10) { try trial.advance(milliseconds: $0) }
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 1)
    }.extended()
    var (down, longest, delays) = (Set<Int>(), 0, Set<Int>())
    for seed in base..<base + 40 {
      let trial = Trial.ofToys(seed: seed)
      trial.observe(.everything) { event in
        if case .setLink(_, _, let link) = event.faultCommand {
          delays.insert(link.delayMicroseconds.lowerBound / 1_000)
        }
      }
      try chaos.run(trial)
      down.formUnion(trial.nodes.filter { !trial.isUp[$0] })
      longest = max(longest, trial.nowMilliseconds)
    }
    let isExtended = base == Self.extendedSeed
    #expect(down == (isExtended ? [2] : []))
    #expect((longest > 30_000) == isExtended)
    #expect(delays.isSuperset(of: stride(from: 60, through: 900, by: 60)) == isExtended)
  }
}
