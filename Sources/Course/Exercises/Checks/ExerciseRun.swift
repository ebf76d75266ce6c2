import Checkers
@_spi(Checker) import LabKit
import Projects
import Runner
import Workloads

/// One seed of an exercise's scenario, whose scripts, requests, goals and budgets come from the checks' process.
final class ExerciseRun: Workload {
  static let replies = Requirement(
    "checks-get-replies", stage: nil, kind: .progress, title: "Nodes answer the checks",
    heading: "No progress: a request gets no reply",
    sentence: "A node that is up must answer the requests with which a check examines it.")

  let trial: Trial
  private let scenario: ExerciseManifest.Scenario
  private let manifest: ExerciseManifest
  private let checks: RunChecks
  private let clients: ProjectClients
  private let faults: ProjectFaults
  /// How many rounds of faults a script has asked for when it handed over.
  private var roundsAfterHandOver: Int = 0

  init(
    _ trial: Trial, _ scenario: ExerciseManifest.Scenario, of manifest: ExerciseManifest,
    in process: CheckProcess
  ) {
    self.trial = trial
    self.scenario = scenario
    self.manifest = manifest
    checks = RunChecks(trial, process: process, manifest: manifest, observed: scenario.observed)
    clients = ProjectClients(
      trial, scenario.plan, model: scenario.historyModel.flatMap(HistoryModel.init), code: checks)
    clients.mergesRetries = scenario.mergesRetries
    faults = ProjectFaults(trial, scenario.plan, outageSeconds: scenario.outageSeconds ?? 0)
  }

  var invariants: [Invariant] { [checks.invariant] }

  func start() throws {
    let seed = Int(truncatingIfNeeded: Mixing.combine(trial.seed, stableHash("checks")))
    try checks.ask(
      .begin(
        scenario: scenario.id, nodes: trial.nodeCount, seed: seed, hasOutage: trial.hasLastingFaults,
        languageID: trial.languageID))
    checks.connect()
    if let network = scenario.network { trial.commandAlways(.control(.setNetwork(network))) }
    try trial.always {
      // The student's nodes start first, because their code describes the provided nodes' messages.
      trial.boot(trial.ownNodes)
      try trial.start()
    }
  }

  /// Runs the scenario's scripts. Their checks may rest on any of their steps, so shrinking removes none.
  func runScripts() throws {
    if let handOver = try trial.always({ try runChecks(.script) }) { throw handOver }
  }

  func injectFaults(rounds: Int) throws { try faults.run(rounds: rounds, work: clients.work) }

  func continueScript() throws { try injectFaults(rounds: roundsAfterHandOver) }

  func endFaults() throws {
    try clients.checkHistory()
    try faults.end()
  }

  func requireGoals() throws {
    try trial.pass(milliseconds: trial.working(scenario.plan.recoveryMilliseconds))
    _ = try runChecks(.goal, .budget)
  }

  func audit() throws {
    try clients.checkHistory()
    try clients.requireActivity()
  }

  /// Runs the checks of some kinds in their order, until one of them hands over.
  private func runChecks(_ kinds: ExerciseManifest.Check.Kind...) throws -> HandOver? {
    for index in scenario.checks where kinds.contains(manifest.checks[index].kind) {
      let check = manifest.checks[index]
      do {
        guard case .handOver(let nodes, let rounds) = try runCheck(index) else { continue }
        roundsAfterHandOver = rounds
        return HandOver(nodes: nodes)
      } catch var violation as Violation {
        // A script exists to break other checks, but a goal is credited only with its own questions.
        if check.kind == .script || violation.requirement.id == Self.replies.id {
          violation.provokingCheck = check.id
        }
        throw violation
      }
    }
    return nil
  }

  /// Carries out a check's actions, and returns its last answer.
  private func runCheck(_ index: Int) throws -> CheckAnswer {
    var actions = CheckActions(trial, clients: clients, messages: checks.messages)
    var answer = try checks.ask(.check(checks.state(), index: index))
    while case .action(let action) = answer {
      let numbers = try actions.perform(action)
      // Commands take effect only when the world runs.
      try trial.pass(milliseconds: 0)
      answer = try checks.ask(.resume(checks.state(), numbers: numbers))
    }
    actions.end()
    return answer
  }
}
