import CourseFolder
import Curriculum
import LabKit
import Runner
import TestSupport
import Testing
import Weeks

@Suite("Chaos experiments")
struct ExperimentTests {
  // MARK: Plans

  /// The experiments of a plan that a test makes up.
  private enum Plan: ExperimentPlan {
    @TaskLocal static var experiments: [Experiment] = []
    static var practice: [Experiment] { experiments }
  }

  /// What `lab test` makes of experiments over 20 seeds.
  private func judge(_ experiments: [Experiment], in id: String = "4E.hidden") throws -> Pool.Verdict {
    let scenario = try #require(
      try Suites.week4.stage(named: "4E").scenarios.first { $0.id == id })
    let pool = try #require(scenario.pool)
    var tally = Tally()
    for seed: UInt64 in 1...20 {
      let configuration = WorldConfiguration(seed: seed, nodes: 1, program: "experiments")
      let trial = Trial(
        world: WorldHere(World(ExperimentProbe<Plan>.self, count: 1, seed: seed)),
        configuration: configuration)
      try Plan.$experiments.withValue(experiments) { try scenario.run(trial) }
      tally.merge(trial.tally)
    }
    return pool.judge(tally)
  }

  private func condition(
    _ metric: Metric, hit node: String? = nil, untilSecond end: Int = 0
  ) -> Condition? {
    metric.promise.map { promise in
      let isSuspended = node.map(promise.unlessTroubled.contains) ?? false
      return Condition(
        metric: metric.name, bound: promise.bound,
        fromSecond: isSuspended ? end + promise.recoverySeconds : nil)
    }
  }

  /// Half as much again as is promised, or a quarter less.
  private func narrowed(_ bound: Condition.Bound) -> Condition.Bound {
    switch bound {
    case .atLeast(let least): .atLeast((least * 3 + 1) / 2)
    case .atMost(let most): .atMost(most * 3 / 4)
    }
  }

  /// Expects all that the page promises.
  private func experiment(on page: SystemPage, _ fault: Fault) -> Experiment {
    Experiment(
      "\(fault)", on: page.name, steadyState: page.metrics.compactMap { condition($0) }, faults: [fault],
      hypothesis: page.metrics.compactMap {
        condition($0, hit: fault.node, untilSecond: fault.atSecond + fault.forSeconds)
      }, abort: .atLeast(60, "requests failed"))
  }

  // MARK: What is trivial

  /// What is kept only just in these runs is broken in one of thousands, and a class makes hundreds of thousands.
  @Test(
    "a right system keeps its promises with room to spare, whatever happens to one of its nodes",
    Sweep.only(in: "week4"))
  func rightSystems() throws {
    var choices = RandomStream(seed: 4)
    for page in SystemPage.hidden {
      let experiments = page.nodes.flatMap { node in
        Fault.Kind.allCases.map { kind in
          let (start, length) = (choices.next(in: 5...12), choices.next(in: 1...(12 / kind.weight + 1)))
          var experiment = experiment(on: page, Fault(kind, node, atSecond: start, forSeconds: length))
          for place in experiment.hypothesis.indices {
            experiment.hypothesis[place].bound = narrowed(experiment.hypothesis[place].bound)
          }
          return experiment
        }
      }
      for start in stride(from: 0, to: experiments.count, by: 5) {
        let verdict = try judge(Array(experiments[start..<min(start + 5, experiments.count)]))
        #expect(verdict.values.last == 0, "\(verdict.remarks)")
      }
    }
  }

  @Test func `The queue clears its backlog in time after 10 s of faults on the broker`() throws {
    let page = try #require(SystemPage.hidden.first { $0.name == "queue" })
    for kind in [Fault.Kind.delay, .loss] {
      let verdict = try judge([experiment(on: page, Fault(kind, "broker", atSecond: 5, forSeconds: 10))])
      #expect(verdict.values.last == 0, "\(verdict.remarks)")
    }
  }

  @Test("without a fault nothing is exposed: every bug needs one")
  func withoutFault() throws {
    let verdict = try judge(
      SystemPage.hidden.map {
        experiment(on: $0, Fault(.crash, $0.nodes[0], atSecond: 8, forSeconds: 0))
      })
    #expect(verdict.values == [0, 0])
  }

  @Test("a hypothesis that no system fulfils raises alarms, and exposes nothing")
  func alwaysFalse() throws {
    let verdict = try judge(
      SystemPage.hidden.map { page in
        var trivial = experiment(on: page, Fault(.crash, page.nodes[0], atSecond: 8, forSeconds: 1))
        trivial.hypothesis = [.atLeast(1_000_000, "requests failed")]
        return trivial
      })
    #expect(verdict.values == [0, SystemPage.hidden.count])
    #expect(verdict.points == 0)
  }

  @Test("whoever kills everything is told that one node is enough")
  func killEverything() throws {
    for page in SystemPage.hidden {
      var trivial = experiment(on: page, Fault(.crash, page.nodes[0], atSecond: 8, forSeconds: 1))
      trivial.faults = page.nodes.map { Fault(.crash, $0, atSecond: 8, forSeconds: 1) }
      #expect(throws: (any Error).self) { try judge([trivial]) }
      #expect(trivial.problem(among: SystemPage.hidden)?.contains("blast radius") == true)
    }
  }

  // MARK: What is told

  @Test("what cannot be carried out is told by name")
  func problems() {
    let right = experiment(on: .queue, Fault(.pause, "broker", atSecond: 8, forSeconds: 2))
    #expect(right.problem(among: SystemPage.hidden) == nil)
    func problem(_ change: (inout Experiment) -> Void) -> String {
      var changed = right
      change(&changed)
      return changed.problem(among: SystemPage.hidden) ?? "none"
    }
    let next = problem { $0.faults.append(Fault(.crash, "worker 1", atSecond: 10, forSeconds: 1)) }
    #expect(next.contains("Leave at least 1 s between"))
    let later = problem { $0.faults.append(Fault(.crash, "worker 1", atSecond: 11, forSeconds: 1)) }
    #expect(later == "none")
    #expect(problem { $0.system = "que" }.contains("no system \"que\". Choose one of \"queue\""))
    #expect(problem { $0.faults[0].node = "a" }.contains("no node \"a\"; it has \"broker\""))
    #expect(problem { $0.hypothesis = [.atMost(0, "job lost")] }.contains("no metric \"job lost\""))
    #expect(problem { $0.abort = .atLeast(1, "failed") }.contains("no metric \"failed\""))
    #expect(problem { $0.faults[0].forSeconds = -2 }.contains("lasts -2 s"))
    #expect(problem { $0.faults[0].forSeconds = .max }.contains("outlasts"))
    #expect(problem { $0.faults[0].atSecond = 2 }.contains("begins in second 2"))
    #expect(problem { $0.steadyState = [] }.contains("no steady state"))
    #expect(problem { $0.hypothesis = [] }.contains("no hypothesis"))
    #expect(problem { $0.faults = [] }.contains("no fault"))
  }

  @Test("the same seed gives the same report")
  func determinism() throws {
    let experiment = experiment(on: PracticeSystem.page, Fault(.loss, "counter", atSecond: 8, forSeconds: 3))
    for seed: UInt64 in 1...5 {
      let reports = try (0..<2).map { _ in
        try PracticeSystem.with(.countsTwice).carryOut(experiment, seed: seed)
      }
      #expect(reports[0] == reports[1])
    }
  }

  // MARK: The handout

  @Test("the page prints prices and promises as they are", arguments: CourseLanguage.allCases)
  func handout(_ language: CourseLanguage) throws {
    let page = try HandoutPage("Handout/4E-reference", of: Suites.week4, language)
    for kind in Fault.Kind.allCases {
      let row = try #require(page.rows.first { $0.first == "`.\(kind)`" })
      #expect(row.last == "\(kind.weight)")
    }
    let promises = ([PracticeSystem.page] + SystemPage.hidden).flatMap { page in
      page.metrics.compactMap { metric in metric.promise.map { row(page, metric, $0) } }
    }
    #expect(page.rows.filter { $0.count == 4 && $0[0].hasPrefix("`") && $0[2].contains(/[≤≥]/) } == promises)
    let numbers = numbers(in: try page.prose + HandoutPage("Handout/4E", of: Suites.week4, language).prose)
    for number in [
      ExperimentBounds.lengthSeconds, ExperimentBounds.harm, ExperimentBounds.experiments,
      ExperimentBounds.budget, ExperimentBounds.unwellOneIn, ExperimentBounds.firstFaultSecond,
    ] { #expect(numbers.contains(number), "\(number)") }
  }

  private func row(_ page: SystemPage, _ metric: Metric, _ promise: Metric.Promise) -> [String] {
    let bound =
      switch promise.bound {
      case .atLeast(let least): "≥ \(least)"
      case .atMost(let most): "≤ \(most)"
      }
    let nodes = promise.unlessTroubled.map { "`\($0)`" }
    return [
      "`\(page.name)`", "`\(metric.name)`" + metric.title.dropFirst(metric.name.count), bound,
      nodes.isEmpty ? "–" : (nodes + ["+ \(promise.recoverySeconds) s"]).joined(separator: ", "),
    ]
  }
}
