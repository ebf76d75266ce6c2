import Checkers
import LabKit
import Runner
import Workloads

/// Requests that no client waits for, such as a rebuild or a redrive. They too must be answered in time.
struct OperatorRequests: Checker {
  private var open: [(request: SentRequest, description: Text)] = []

  mutating func add(_ request: SentRequest, _ description: Text) { open.append((request, description)) }

  mutating func requireAnswers(withinMilliseconds limit: Int, in trial: Trial) throws {
    open.removeAll { $0.request.isAnswered || $0.request.isInterrupted }
    guard let (request, description) = open.first else { return }
    try require(
      trial.nowMilliseconds - request.sentMilliseconds <= limit, .serviceAnswersInTime,
      "n\(request.node) did not answer the request \"\(description)\" within \(limit) ms, although it did not crash.",
      in: request)
  }
}
