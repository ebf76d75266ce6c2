import LabKit
import Localization
import Runner
import Testing
import Workloads

struct HandOverTests {
  private static let fullSeed: UInt64 = 0xffff_ff00_0000_0000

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
    try scenario.run(trial)
    return driver
  }

  @Test(arguments: [7, fullSeed])
  func `Every run ends with the audit, and only a full one hands over`(seed: UInt64) throws {
    let driver = try run(seed: seed) { _, _ in }
    #expect(driver.calls == (seed == Self.fullSeed ? ["take over", "audit"] : ["audit"]))
  }

  @Test func `Most scripts hand over right after their situation, and the others at random steps`() throws {
    var stops: [Int] = []
    for seed in Self.fullSeed..<Self.fullSeed + 60 {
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
    for seed in Self.fullSeed..<Self.fullSeed + 20 {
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
    _ = try run(seed: Self.fullSeed) { trial in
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
    for seed in Self.fullSeed..<Self.fullSeed + 30 {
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

  @Test(arguments: [7, fullSeed])
  func `Clients work during a long wait only in a full seed, and it is as long`(seed: UInt64) throws {
    var bursts: [Int] = []
    let driver = try run(seed: seed) { trial, _ in
      try trial.wait(milliseconds: 10_000) {
        bursts.append(trial.nowMilliseconds / 2_000)
        try trial.advance(milliseconds: $0)
      }
    }
    #expect(bursts == (seed == Self.fullSeed ? [0, 1, 2, 3, 4] : []))
    #expect(driver.trial.nowMilliseconds == 10_001)
  }
}
