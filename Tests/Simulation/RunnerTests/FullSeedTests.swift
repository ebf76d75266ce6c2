import LabKit
import Localization
import Runner
import Testing
import Workloads

struct FullSeedTests {
  private static let fullSeed: UInt64 = 0xffff_ff00_0000_0000

  private func scenario(_ fullSeeds: FullSeeds?, _ run: @escaping @Sendable (Trial) throws -> Void = { _ in })
    -> Scenario
  {
    Scenario("0.any", "", points: 0, program: "toy", clusterSizes: [3], fullSeeds: fullSeeds, run: run)
  }

  /// The swarms of some consecutive seeds.
  private func swarms(_ positions: Range<Int>, base: UInt64, _ fullSeeds: FullSeeds? = FullSeeds()) throws
    -> [Swarm]
  {
    let scenario = scenario(fullSeeds)
    return try positions.map { position in
      let trial = Trial.ofToys(seed: scenario.seed(position, base: base))
      try scenario.run(trial)
      return Swarm(trial)
    }
  }

  @Test func `Scripted and full seeds alternate, and each reproduces its run alone`() {
    let mixed = scenario(FullSeeds(clusterSizes: [4]))
    let all = (0..<64).map { mixed.seed($0, base: 77) }
    func size(_ seed: UInt64) -> Int { SuiteRunner.configuration(mixed, seed: seed).nodes }
    #expect(Set(all).count == 64)
    #expect(all.map(size) == (0..<64).map { 3 + $0 % 2 })
    #expect(all.filter { size($0) == 3 } == (0..<32).map { mixed.scripted.seed($0, base: 77) })
    #expect(all.allSatisfy { mixed.seed(0, base: $0) == $0 && size(mixed.seed(5, like: $0)) == size($0) })
  }

  @Test(arguments: 0..<20 as Range<UInt64>, [0..<16, 48..<64])
  func `Sixteen seeds have both ends of a range, and a rare variation exactly once`(
    base: UInt64, positions: Range<Int>
  ) throws {
    let swarms = try swarms(positions, base: base)
    let values = swarms.map { $0.shape("clients", 3, in: 1...500) }
    #expect(values.min() == 1 && values.max() == 500)
    #expect(values.count { $0 == 3 } >= 11)
    #expect(swarms.count { $0.shapeHas("rare", oneIn: 8) } == 1)
    #expect(swarms.count { $0.shapeHas("common") } == 4)
  }

  @Test func `Quantities are independent, and reach every order of magnitude`() throws {
    let swarms = try swarms(0..<1_600, base: 77)
    let pairs = swarms.map { [$0.shape("keys", 0, or: 1, 2), $0.shape("clients", 0, or: 1, 2)] }
    #expect(Set(pairs).count == 9)
    let sizes = swarms.map { $0.shape("size", 1, in: 1...99_999) }.filter { $0 != 1 && $0 != 99_999 }
    for digits in 1...5 { #expect(sizes.count { "\($0)".count == digits } > 25) }
  }

  @Test func `A similar seed is another run with the same variations`() throws {
    let mixed = scenario(FullSeeds())
    for swarm in try swarms(0..<16, base: 77) {
      let seed = mixed.seed(1, like: swarm.trial.seed)
      let similar = try #require(try swarms(0..<1, base: seed).first)
      #expect(seed != swarm.trial.seed)
      #expect((0..<9).allSatisfy { similar.shapeHas("\($0)", oneIn: 8) == swarm.shapeHas("\($0)", oneIn: 8) })
    }
  }

  @Test func `Similar names are distinct`() throws {
    let names = Set(
      try swarms(0..<200, base: 77).map { $0.names("topics", ["orders", "payments", "stock"]) })
    #expect(names.count > 3 && names.allSatisfy { Set($0).count == 3 })
  }

  @Test func `A scenario without full seeds draws no shape, even if it is given such a seed`() throws {
    let swarms = try (0..<16).flatMap { try self.swarms(0..<2, base: Self.fullSeed + $0, nil) }
    #expect(swarms.allSatisfy { $0.shape("clients", 3, in: 1...500) == 3 && !$0.shapeHas("common") })
  }

  @Test(arguments: [2, 8])
  func `Lasting faults begin with the first full seed`(period: Int) throws {
    let swarms = try swarms(0..<32, base: 77, FullSeeds(lastingFaultsOneIn: period))
    let lasting = swarms.indices.filter { swarms[$0].trial.hasLastingFaults }
    #expect(lasting == Array(stride(from: 1, to: 32, by: 2 * period)))
  }

  @Test(arguments: [0, fullSeed])
  func `Only full seeds have long outages, slowdowns and nodes that never return`(base: UInt64) throws {
    let chaos = scenario(FullSeeds(handsOver: false, lastingFaultsOneIn: 1)) { trial in
      trial.boot(trial.nodes)
      let nemesis = Nemesis(Swarm(trial), FaultTargets(allOf: trial))
      (nemesis.lasting.expendable, nemesis.lasting.maxOutageSeconds) = ([2], 30)
      try nemesis.run(rounds: 2, milliseconds: 10...10) { try trial.advance(milliseconds: $0) }
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 1)
    }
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
    let isFull = base == Self.fullSeed
    #expect(down == (isFull ? [2] : []))
    #expect((longest > 30_000) == isFull)
    #expect(delays.isSuperset(of: stride(from: 60, through: 900, by: 60)) == isFull)
  }
}
