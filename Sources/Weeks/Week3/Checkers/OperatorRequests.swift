import Checkers
import Runner

/// Requests that no client waits for, such as a rebuild or a redrive. They too must be answered in time.
struct OperatorRequests {
  private var open: [(request: Int, words: Text, node: Int, boot: Int, milliseconds: Int)] = []

  mutating func add(_ request: Int, _ words: Text, to node: Int, in trial: Trial) {
    open.append((request, words, node, trial.boots[node], trial.nowMilliseconds))
  }

  mutating func requireAnswers(withinMilliseconds limit: Int, in trial: Trial) throws {
    open.removeAll {
      trial.replies[$0.request] != nil || !trial.isUp[$0.node] || trial.boots[$0.node] != $0.boot
    }
    guard let late = open.first, trial.nowMilliseconds - late.milliseconds > limit else { return }
    throw Violation(
      .serviceAnswersInTime,
      seen:
        "n\(late.node) did not answer the request \"\(late.words)\" within \(limit) ms, although it did not crash.",
      nodes: [late.node - 1])
  }
}
