import LabKit
import Localization
import Runner
import Testing
import Workloads

struct ComposedSeedTests {
  private static let composedSeed: UInt64 = 0xcccc_cc00_0000_0000

  /// Notes what the runner asks of it.
  private final class Driver: Workload {
    let trial: Trial
    var calls: [String] = []
    var onTakeOver: () throws -> Void = {}

    init(_ trial: Trial) { self.trial = trial }

    func continueScript() throws {
      calls.append("take over")
      try onTakeOver()
    }

    func endFaults() {}

    func audit() throws { calls.append("audit") }
  }

  /// Runs a script whose driver the test can still look at afterwards.
  private func run(
    seed: UInt64, hasSituation: Bool = false, takeOver: @escaping (Trial) throws -> Void = { _ in },
    _ script: @escaping (Trial, Driver) throws -> Void
  ) throws -> Driver {
    let trial = Trial.ofToys(seed: seed)
    nonisolated(unsafe) let (driver, script) = (Driver(trial), script)
    driver.onTakeOver = { try takeOver(trial) }
    var scenario = Scenario(
      "0.any", "", points: 0, program: "toy", clusterSizes: [3], workload: { _ in driver },
      script: { try script($0, $1) })
    if hasSituation { scenario = scenario.reaching("a node is down") }
    try scenario.composed().run(trial)
    return driver
  }

  @Test(arguments: [2, 4])
  func `Composed seeds replace some ordinary ones, and all others keep their positions`(period: Int) {
    let plain = Scenario("0.any", "", points: 0, program: "toy", clusterSizes: [3]) { _ in }.extended(
      oneIn: 5)
    let composed = plain.composed(oneIn: period)
    #expect(composed.seeds == plain.seeds)
    let changed = (0..<plain.seeds).filter { composed.seed($0, base: 77) != plain.seed($0, base: 77) }
    #expect(changed == stride(from: 2, to: plain.seeds, by: period).filter { $0 % 5 != 1 })
    let seeds = changed.map { composed.seed($0, base: 77) }
    #expect(Set(seeds.map { $0 >> 40 }) == [0xcccccc, 0xccccee])
    #expect(seeds.allSatisfy { composed.seed(3, like: $0) >> 40 == $0 >> 40 })
  }

  @Test(arguments: [7, 0xeeee_ee00_0000_0007, composedSeed])
  func `Every run ends with the audit, and only a composed one hands over`(seed: UInt64) throws {
    let driver = try run(seed: seed) { _, _ in }
    #expect(driver.calls == (seed == Self.composedSeed ? ["take over", "audit"] : ["audit"]))
  }

  @Test func `Most scripts hand over right after their situation, and the others at random steps`() throws {
    var stops: [Int] = []
    for seed in Self.composedSeed..<Self.composedSeed + 60 {
      var step = 0
      let driver = try run(seed: seed, hasSituation: true) { trial, _ in
        trial.crash(2)
        while step < 20 {
          if step == 12 { trial.reachSituation() }
          try trial.advance(milliseconds: 10)
          step += 1
        }
      }
      #expect(driver.trial.handOver?.nodes == [2])
      stops.append(step)
    }
    #expect(stops.count { $0 == 12 } > 25)
    #expect(Set(stops).count > 5)
  }

  @Test func `A script is not left inside a guarded part, and not after its nemesis has begun`() throws {
    for seed in Self.composedSeed..<Self.composedSeed + 20 {
      let driver = try run(seed: seed) { trial, driver in
        trial.crash(2)
        try trial.withoutHandOver { for _ in 0..<50 { try trial.advance(milliseconds: 1) } }
        try trial.always { try trial.handOverIfPlanned() }
        try Nemesis(Swarm(trial), FaultTargets(allOf: trial))
          .run(rounds: 9, milliseconds: 1...1) { try trial.advance(milliseconds: $0) }
        driver.calls.append("end")
      }
      #expect(driver.calls == ["end", "audit"])
    }
  }

  @Test func `A hand-over ends the script's watches and wrong clocks`() throws {
    var (hits, drifts) = (0, [Int]())
    _ = try run(seed: Self.composedSeed) { trial in
      trial.crash(1)
      trial.boot(1)
      try trial.advance(milliseconds: 1)
    } _: { trial, _ in
      trial.observe(.everything) { event in
        guard case .setClock(_, let drift, _) = event.faultCommand else { return }
        drifts.append(drift)
      }
      trial.watch(Watch(.started)) { _, _ in hits += 1 }
      trial.command(.setClock(node: 3, driftPartsPerMillion: -999_000, wallOffsetMicroseconds: 0))
    }
    #expect(hits == 0)
    #expect(drifts == [-999_000, 0])
  }

  @Test func `The nemesis aims first at the node that the script involved`() throws {
    var victims: [Int] = []
    for seed in Self.composedSeed..<Self.composedSeed + 30 {
      var own: [Int] = []
      _ = try run(seed: seed) { trial in
        var targets = FaultTargets(crashable: [], connected: Array(trial.nodes), allowsDuplicates: false)
        (targets.allowsPartitions, targets.allowsLoss, targets.allowsDelays) = (false, false, false)
        let nemesis = Nemesis(Swarm(trial), targets)
        nemesis.add("note") { own.append($0) }
        try nemesis.run(rounds: 20, milliseconds: 1...1) { try trial.advance(milliseconds: $0) }
      } _: { trial, _ in
        trial.isolate([3])
      }
      #expect(own.prefix(3) == [3, 3, 3])
      victims += own
    }
    #expect(Set(victims) == [1, 2, 3])
  }

  @Test(arguments: [7, composedSeed])
  func `Clients work during a long wait only in a composed seed, and it is as long`(seed: UInt64) throws {
    var bursts: [Int] = []
    let driver = try run(seed: seed) { trial, _ in
      try trial.wait(milliseconds: 10_000) {
        bursts.append(trial.nowMilliseconds / 2_000)
        try trial.advance(milliseconds: $0)
      }
    }
    #expect(bursts == (seed == Self.composedSeed ? [0, 1, 2, 3, 4] : []))
    #expect(driver.trial.nowMilliseconds == 10_001)
  }

  @Test(arguments: [0, composedSeed])
  func `Only composed seeds draw a shape, with both boundaries and distinct names`(base: UInt64) throws {
    var (numbers, names) = (Set<Int>(), Set<[String]>())
    for seed in base..<base + 100 {
      _ = try run(seed: seed) { trial, _ in
        numbers.insert(Swarm(trial).shape("limit", 500, in: 1...1_000))
        names.insert(Swarm(trial).names("topics", ["orders", "payments", "stock"]))
      }
    }
    #expect(base == 0 ? numbers == [500] : numbers.isSuperset(of: [1, 2, 999, 1_000]) && numbers.count > 20)
    #expect(base == 0 ? names.count == 1 : names.count > 3)
    #expect(names.allSatisfy { Set($0).count == 3 })
  }
}
