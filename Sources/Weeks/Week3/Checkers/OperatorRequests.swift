import Checkers
import LabKit
import Runner
import Workloads

/// Requests that no client waits for, such as a rebuild or a redrive. They too must be answered in time.
struct OperatorRequests {
  private var open: [OldSentRequest<Text>] = []

  mutating func add(_ request: OldSentRequest<Text>) { open.append(request) }

  mutating func requireAnswers(withinMilliseconds limit: Int, in trial: Trial) throws {
    open.removeAll { trial.replies[$0.number] != nil || trial.isInterrupted($0) }
    guard let late = open.first, trial.nowMilliseconds - late.sentMilliseconds > limit else { return }
    throw Violation(
      .serviceAnswersInTime,
      seen:
        "n\(late.node) did not answer the request \"\(late.details)\" within \(limit) ms, although it did not crash.",
      nodes: [NodeID(late.node)], witnesses: [late.witness])
  }
}
