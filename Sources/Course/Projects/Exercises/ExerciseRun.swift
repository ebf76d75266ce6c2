import Checkers
@_spi(Checker) import LabKit
import Runner
import Workloads

/// One seed of an exercise's scenario: its scripts, rounds of faults and requests, the recovery, and its goals and budgets.
struct ExerciseRun {
  static let replies = Requirement(
    "checks-get-replies", stage: nil, kind: .progress, title: "Nodes answer the checks",
    heading: "No progress: a request gets no reply",
    sentence: "A node that is up must answer the requests with which a check examines it.")

  private let trial: Trial
  private let scenario: ExerciseManifest.Scenario
  private let manifest: ExerciseManifest
  private let checks: RunChecks
  private let clients: ProjectClients

  init(
    _ trial: Trial, _ scenario: ExerciseManifest.Scenario, of manifest: ExerciseManifest,
    in process: CheckProcess
  ) {
    self.trial = trial
    self.scenario = scenario
    self.manifest = manifest
    checks = RunChecks(trial, process: process, manifest: manifest)
    clients = ProjectClients(
      trial, scenario.plan, model: scenario.historyModel.flatMap(HistoryModel.init), code: checks)
    clients.mergesRetries = scenario.mergesRetries
  }

  func perform() throws {
    let seed = Int(truncatingIfNeeded: Mixing.combine(trial.seed, stableHash("checks")))
    try checks.ask(.begin(scenario: scenario.id, nodes: trial.nodeCount, seed: seed))
    trial.provideNodes(checks.handle)
    trial.observesOnlyNews = true
    trial.observe = { [checks] in try checks.observe($1, at: $0) }
    try trial.always {
      // The student's nodes start first, because their code describes the provided nodes' messages.
      trial.boot(trial.ownNodes)
      try trial.start()
      try runChecks(.script)
    }
    let faults = ProjectFaults(trial, scenario.plan)
    try faults.run(work: clients.work)
    try clients.checkHistory()
    try trial.always {
      try faults.end()
      try trial.pass(milliseconds: trial.working(scenario.plan.recoveryMilliseconds))
      try runChecks(.goal, .budget)
    }
    try clients.checkHistory()
    try clients.requireActivity()
  }

  private func runChecks(_ kinds: ExerciseManifest.Check.Kind...) throws {
    for index in scenario.checks where kinds.contains(manifest.checks[index].kind) {
      var answer = try checks.ask(.check(checks.state(), index: index))
      while case .action(let action) = answer {
        let sizes = try perform(action)
        // Commands take effect only when the world runs.
        try trial.pass(milliseconds: 0)
        answer = try checks.ask(.resume(checks.state(), sizes: sizes))
      }
    }
  }

  /// Returns the sizes of what the action has weighed.
  private func perform(_ action: CheckAction) throws -> [Int] {
    switch action {
    case .send(let client, let node, let body): clients.send(body, from: client, to: node)
    case .awaitReply(let limit, let isRequired):
      try clients.awaitReply(withinMilliseconds: limit, requiredBy: isRequired ? Self.replies : nil)
    case .wait(let milliseconds): try trial.pass(milliseconds: milliseconds)
    case .expectWait(let milliseconds): _ = trial.timeLimit(milliseconds)
    case .crash(let node): trial.crash(node)
    case .restart(let node): trial.boot(node)
    case .cut(let senders, let receivers):
      for (from, to) in zip(senders, receivers) { trial.command(.cut(from: from, to: to, true)) }
    case .heal: trial.heal()
    case .weighDisks:
      try trial.weighDisks()
      return trial.bytesOnDisk
    case .weighMessages(let milliseconds):
      return try trial.messages { try trial.pass(milliseconds: milliseconds) }.map(\.bytes)
    }
    return []
  }
}
