import LabKit
import Runner
import Workloads

/// A customer, who gives requests to the client. The client itself is the student's, and does the retrying.
final class CafeRun: Workload {
  static let server: Int = 1
  static let client: Int = 2

  let trial: Trial
  private let checker: CafeChecker

  init(_ trial: Trial) {
    self.trial = trial
    checker = CafeChecker(trial)
  }

  var invariants: [Invariant] { [Invariant(.outcomes, checker.check)] }

  func loseMessages() { trial.setAllLinks(LinkProfile(lossPartsPerMillion: 300_000)) }

  /// Gives the client a request, and waits for a while if there is no reply.
  func ask(_ request: CafeRequest, waiting milliseconds: Int = 400) throws {
    guard trial.takes(.request) else { return }
    let sent = trial.send(request, to: Self.client)
    checker.record(sent, asking: request)
    trial.note(operation: "request")
    _ = try trial.advance(until: { sent.isAnswered }, withinMilliseconds: milliseconds)
  }

  func injectFaults(rounds: Int) throws {
    let nemesis = Nemesis(
      Swarm(trial), FaultTargets(crashable: [Self.server], connected: [Self.server, Self.client]))
    try nemesis.run(rounds: rounds, milliseconds: 20...400) { milliseconds in
      try ask(.order(trial.choices.element(of: ["tea", "cake"])), waiting: milliseconds)
    }
  }

  /// Every request must have its reply, and those must match what the server has on its disk.
  func requireGoals() throws {
    let replies = try checker.requireReplies()
    var listing: SentRequest?
    if checker.hasOrders {
      trial.crash(Self.server)
      try trial.endCrashes()
      listing = trial.send(CafeRequest.listOrders, to: Self.server)
    }
    try checker.requireListedOrders(listing, matching: replies)
  }
}
