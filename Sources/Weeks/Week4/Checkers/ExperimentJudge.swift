import Checkers
@_spi(Checker) import LabKit
import Runner
import Workloads

/// The builds of a system, right and buggy, on which the experiments of stage 4E are carried out. They run in this process:
/// the student's program is asked for the experiments and for nothing else.
struct ExperimentTarget: Sendable {
  let page: SystemPage
  let right: SystemUnderTest
  let buggy: [SystemUnderTest]

  init(page: SystemPage, right: SystemUnderTest, buggy: [SystemUnderTest]) {
    self.page = page
    self.right = right
    self.buggy = buggy
  }

  init<System: HiddenSystem>(_ system: System.Type) {
    self.init(
      page: System.page, right: System.build(nil), buggy: System.Bug.allCases.map { System.build($0) })
  }
}

/// Carries out a student's experiments, a few runs per build and seed, and judges all runs together.
struct ExperimentJudge: Checker, Sendable {
  /// A build is exposed by an experiment that refutes its hypothesis in so many runs of a hundred, of those that it began.
  static let exposedPercent = 80
  static let seeds = 20
  /// Per seed. Even the best experiment misses some bugs in one run of 20 by chance. With one run per seed, it would stay
  /// below `exposedPercent` for about 1 % of the base seeds.
  private static let runsPerBuggyBuild: Int = 3
  /// So that nobody keeps a judge busy for ever.
  private static let mostParts = 100

  let targets: [ExperimentTarget]
  let request: ExperimentRequest

  var buggyBuilds: Int { targets.reduce(0) { $0 + $1.buggy.count } }

  // MARK: One seed

  func run(_ client: ExperimentClient) throws {
    let trial = client.trial
    let experiments = try experiments(in: client.ask(request))
    var tally = Tally()
    tally.add("runs")
    tally.note("experiments", experiments.count)
    tally.note("cost", experiments.reduce(0) { $0 + $1.price })
    for (number, experiment) in experiments.enumerated() {
      guard let target = targets.first(where: { $0.page.name == experiment.system }) else { continue }
      tally.note(Self.name(number), "\"\(experiment.name)\" (\(experiment.system))")
      let seed = Mixing.combine(trial.seed, UInt64(number))
      let report = try target.right.carryOut(experiment, seed: seed)
      if let trouble = Self.trouble(report.outcome) {
        tally.add("\(trouble) \(number + 1)")
        tally.note("\(trouble) \(number + 1)", report.outcome.message)
      }
      for (position, build) in target.buggy.enumerated() {
        let name = Self.build(position, of: target, number)
        for run in 0..<Self.runsPerBuggyBuild {
          let seed = SuiteRunner.seed(run, base: Mixing.combine(seed, UInt64(position + 1)))
          let report = try build.carryOut(experiment, seed: seed)
          if case .notSteady = report.outcome { continue }
          tally.add("began " + name)
          if report.exposes { tally.add("exposed " + name) }
          if case .wentTooFar = report.outcome { tally.add(Self.tooFar(number)) }
        }
      }
    }
    trial.tally = tally
  }

  /// The experiments in a reply, which can be carried out and are within the limits.
  func experiments(in request: SentRequest) throws -> [Experiment] {
    guard let reply: ExperimentReply = try request.reply() else {
      throw violation(.experimentsProvided, "Your program did not reply to the request for its experiments.")
    }
    let experiments = reply.experiments
    try requireLimits(experiments)
    return experiments
  }

  private func requireLimits(_ experiments: [Experiment]) throws {
    for experiment in experiments {
      let parts = experiment.steadyState.count + experiment.hypothesis.count + experiment.faults.count
      if parts > Self.mostParts {
        let problem: Text =
          "It has \(parts) conditions and faults, but at most \(Self.mostParts) are allowed."
        throw violation(
          .experimentParts.headed("An experiment stays within the size limit"),
          "\"\(experiment.name)\": \(problem)")
      }
      guard let problem = experiment.firstProblem(among: targets.map(\.page)) else { continue }
      throw violation(problem.requirement, "\"\(experiment.name)\": \(problem.message)")
    }
    if experiments.count > ExperimentBounds.experiments {
      throw violation(
        .experimentBudget,
        "There are \(experiments.count) experiments, but at most \(ExperimentBounds.experiments) are allowed."
      )
    }
    let cost = experiments.reduce(0) { $0 + $1.price }
    guard cost > ExperimentBounds.budget else { return }
    let dearest = experiments.max { $0.price < $1.price }
    throw violation(
      .experimentBudget,
      """
      The experiments cost \(cost) in total, but the budget is \(ExperimentBounds.budget). The most \
      expensive is \"\(dearest?.name ?? "")\", which costs \(dearest?.price ?? 0).
      """)
  }

  // MARK: All seeds

  static func name(_ number: Int) -> String { "experiment \(number + 1)" }
  private static func alarms(_ number: Int) -> String { "alarm \(number + 1)" }
  static func tooFar(_ number: Int) -> String { "too far in \(number + 1)" }
  private static func build(_ position: Int, of target: ExperimentTarget, _ number: Int) -> String {
    "\(target.page.name) \(position) by \(number + 1)"
  }

  func count(_ tally: Tally) -> Int { tally.percentile("experiments", permille: 1_000) ?? 0 }

  /// How many experiments say of a right build that something is wrong with it.
  func alarms(_ tally: Tally) -> Int {
    (0..<count(tally)).count { tally.count(Self.alarms($0)) > 0 }
  }

  /// How many builds an experiment exposes. One that raises an alarm on a right build exposes none.
  func exposed(by number: Int, _ tally: Tally) -> Set<String> {
    guard tally.count(Self.alarms(number)) == 0 else { return [] }
    let builds = targets.flatMap { target in
      target.buggy.indices.map { (target, $0) }
    }
    return Set(
      builds.compactMap { target, position in
        let name = Self.build(position, of: target, number)
        let (began, exposed) = (tally.count("began " + name), tally.count("exposed " + name))
        // Where the steady state hardly ever holds it is a wrong one.
        guard began * 2 > tally.count("runs") * Self.runsPerBuggyBuild,
          exposed * 100 >= began * Self.exposedPercent
        else {
          return nil
        }
        return "\(target.page.name) \(position)"
      })
  }

  /// How many builds are exposed by some experiment.
  func exposed(_ tally: Tally) -> Int { exposedBuilds(tally).count }

  func exposedBuilds(_ tally: Tally) -> Set<String> {
    (0..<count(tally)).reduce(into: Set<String>()) { $0.formUnion(exposed(by: $1, tally)) }
  }

  /// What keeps an experiment from being of use, seen on the right build.
  private static func trouble(_ outcome: ExperimentReport.Outcome) -> String? {
    switch outcome {
    case .refuted, .aborted: "alarm"
    case .wentTooFar: "harm"
    case .notSteady: "unsteady"
    case .held: nil
    }
  }
}
