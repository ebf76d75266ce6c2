import LabKit
import Runner
import Workloads

/// Asks a student's program for its experiments.
final class ExperimentClient: Workload {
  let trial: Trial

  init(_ trial: Trial) { self.trial = trial }

  /// Sends the request, and waits up to a second for its reply.
  func ask(_ body: ExperimentRequest) throws -> SentRequest {
    let request = trial.send(body, to: 1, isStep: true)
    try trial.pass(milliseconds: 1_000, stopsOnReply: true)
    return request
  }
}
