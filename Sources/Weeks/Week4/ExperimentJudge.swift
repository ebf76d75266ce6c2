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
struct ExperimentJudge: Sendable {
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

  func run(_ trial: Trial) throws {
    let experiments = try experiments(from: trial)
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

  /// Asks the student's program for its experiments, which can be carried out and are within the limits.
  func experiments(from trial: Trial) throws -> [Experiment] {
    try trial.start()
    let operation = trial.request(request, to: 1)
    try trial.pass(milliseconds: 1_000, stopsOnReply: true)
    guard let body = trial.replies[operation]?.body else {
      throw Violation(
        .experimentsProvided, seen: "Your program did not reply to the request for its experiments.")
    }
    let experiments = try ExperimentReply(wireBytes: body).experiments
    try require(experiments)
    return experiments
  }

  private func require(_ experiments: [Experiment]) throws {
    for experiment in experiments {
      let parts = experiment.steadyState.count + experiment.hypothesis.count + experiment.faults.count
      if parts > Self.mostParts {
        let problem: Text =
          "It has \(parts) conditions and faults, but at most \(Self.mostParts) are allowed."
        throw Violation(
          .experimentParts.headed("An experiment stays within the size limit"),
          seen: "\"\(experiment.name)\": \(problem)")
      }
      guard let problem = experiment.firstProblem(among: targets.map(\.page)) else { continue }
      throw Violation(problem.requirement, seen: "\"\(experiment.name)\": \(problem.message)")
    }
    if experiments.count > ExperimentBounds.experiments {
      throw Violation(
        .experimentBudget,
        seen:
          "There are \(experiments.count) experiments, but at most \(ExperimentBounds.experiments) are allowed."
      )
    }
    let cost = experiments.reduce(0) { $0 + $1.price }
    guard cost > ExperimentBounds.budget else { return }
    let dearest = experiments.max { $0.price < $1.price }
    throw Violation(
      .experimentBudget,
      seen:
        """
        The experiments cost \(cost) in total, but the budget is \(ExperimentBounds.budget). The most \
        expensive is \"\(dearest?.name ?? "")\", which costs \(dearest?.price ?? 0).
        """
    )
  }

  // MARK: All seeds

  private static func name(_ number: Int) -> String { "experiment \(number + 1)" }
  private static func alarms(_ number: Int) -> String { "alarm \(number + 1)" }
  private static func tooFar(_ number: Int) -> String { "too far in \(number + 1)" }
  private static func build(_ position: Int, of target: ExperimentTarget, _ number: Int) -> String {
    "\(target.page.name) \(position) by \(number + 1)"
  }

  private func count(_ tally: Tally) -> Int { tally.percentile("experiments", permille: 1_000) ?? 0 }

  /// How many experiments say of a right build that something is wrong with it.
  func alarms(_ tally: Tally) -> Int {
    (0..<count(tally)).count { tally.count(Self.alarms($0)) > 0 }
  }

  /// How many builds an experiment exposes. One that raises an alarm on a right build exposes none.
  private func exposed(by number: Int, _ tally: Tally) -> Set<String> {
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

  private func exposedBuilds(_ tally: Tally) -> Set<String> {
    (0..<count(tally)).reduce(into: Set<String>()) { $0.formUnion(exposed(by: $1, tally)) }
  }

  /// Says which systems still have bugs to find; empty if there is only one system or no such bug.
  private func countsPerSystem(_ tally: Tally) -> [Text] {
    let builds = exposedBuilds(tally)
    guard targets.count > 1, builds.count < buggyBuilds else { return [] }
    let counts = targets.map { target in
      let exposed = target.buggy.indices.count { builds.contains("\(target.page.name) \($0)") }
      return "\(target.page.name) \(exposed)/\(target.buggy.count)"
    }
    return ["exposed per system: \(counts.joined(separator: ", "))"]
  }

  /// The result in a line, and below it what there is to say of each experiment that is of no use.
  func remarks(_ tally: Tally) -> [Text] {
    let alarms = alarms(tally)
    let head: Text =
      """
      exposed \(exposed(tally)) of \(buggyBuilds) buggy builds, false alarms \(alarms), cost \
      \(tally.percentile("cost", permille: 1_000) ?? 0)
      """
    return [head] + countsPerSystem(tally)
      + (0..<count(tally)).compactMap { number -> Text? in
        guard exposed(by: number, tally).isEmpty, let name = tally.words(Self.name(number)) else {
          return nil
        }
        return "\(name): \(uselessness(of: number, tally))"
      }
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

  private func uselessness(of number: Int, _ tally: Tally) -> Text {
    let number = number + 1
    if let alarm = tally.words("alarm \(number)") { return "false alarm on the correct build; \(alarm)" }
    if let harm = tally.words("harm \(number)") { return "on the correct build, \(harm)" }
    if let words = tally.words("unsteady \(number)"),
      tally.count("unsteady \(number)") * 2 > tally.count("runs")
    {
      return "on the correct build, \(words)"
    }
    return tally.count(Self.tooFar(number - 1)) > 0
      ? "exposes no bug; it caused too much damage before its abort condition stopped it" : "exposes no bug"
  }
}
