@_spi(Checker) import LabKit
import Localization
@_spi(Checker) import Runner
import Workloads

/// One seed of a project's scenario, whose requests, invariants and goals come from the program itself.
final class ProjectRun: Workload {
  /// A goal such as "some node holds the lease" may be false for a moment, so it gets several looks.
  private static let goalChecks: (count: Int, intervalMilliseconds: Int) = (20, 50)

  let trial: Trial
  private let plan: ProjectManifest.Scenario
  private let definition: ProjectDefinition
  private let clients: ProjectClients
  private let faults: ProjectFaults

  init(_ trial: Trial, _ plan: ProjectManifest.Scenario, of definition: ProjectDefinition) {
    self.trial = trial
    self.plan = plan
    self.definition = definition
    clients = ProjectClients(trial, plan, model: definition.historyModel, code: trial)
    faults = ProjectFaults(trial, plan)
  }

  var invariants: [Invariant] {
    [Invariant(.outcomes) { [self] in try definition.checkInvariants($0, among: trial.nodes) }]
  }

  func injectFaults(rounds: Int) throws { try faults.run(rounds: rounds, work: clients.work) }

  func endFaults() throws {
    try clients.checkHistory()
    try faults.end()
  }

  func requireGoals() throws {
    try trial.pass(milliseconds: trial.working(plan.recoveryMilliseconds))
    guard plan.clients == 0 || clients.hasSent else {
      throw NotExercised(
        "The workload sent no request before the final ones, so nothing was tested. Return a request from it, or give the scenario 0 clients."
      )
    }
    try checkGoals()
    try clients.sendFinalRequests()
  }

  func audit() throws {
    try clients.checkHistory()
    try clients.requireActivity()
    guard plan.clients > 0 || !trial.messagesSent.isEmpty && !definition.checks.isEmpty else {
      throw NotExercised(
        "A scenario without clients needs nodes that send messages, and an invariant or a goal.")
    }
  }

  private func checkGoals() throws {
    var unmet: [ProjectFailure] = try trial.ask(.goals)
    for _ in 0..<Self.goalChecks.count where !unmet.isEmpty {
      try trial.pass(milliseconds: Self.goalChecks.intervalMilliseconds)
      let now: [ProjectFailure] = try trial.ask(.goals)
      unmet = now.filter { failure in unmet.contains { $0.check == failure.check } }
    }
    guard let failure = unmet.first else { return }
    throw try definition.violation(
      failure, among: trial.nodes,
      fallback: "The goal was still false \(plan.recoveryMilliseconds) ms after the faults had stopped.")
  }
}
