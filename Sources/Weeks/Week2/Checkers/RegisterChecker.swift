import Checkers
import LabKit
import Runner
import Workloads

/// Records the replies of the linearizable mode in the trial's history, and checks that.
final class RegisterChecker: ReplyChecker {
  let trial: Trial
  private var lateReplies: UnusedReplies = UnusedReplies()

  init(_ trial: Trial) { self.trial = trial }

  func check(_ reply: StoreReply, to attempt: Attempt<Int>) throws {
    let input = trial.clientOperations[attempt.details].input
    switch (reply, input) {
    case (.found(let versions, _), .get):
      try require(
        versions.count <= 1, .singleVersion,
        """
        A linearizable get must return at most one version, but n\(attempt.node) returned \(versions.count) \
        for key \(input.key): \(versions.prefix(4).map { "\($0.write)" }.joined(separator: ", ")).
        """, about: [Subject(.key, input.key)], in: attempt.request)
      record(.ok(.value(versions.first?.value)), of: attempt)
      if !attempt.isLate, trial.judgesAfterAnswer() { try blaming(in: attempt.request, checkHistory) }
    case (.stored, .put), (.stored, .delete): record(.ok(.done), of: attempt)
    case (.failed, _): record(.failed, of: attempt)
    case (.unknown, .put), (.unknown, .delete): record(.unknown, of: attempt)
    default:
      throw violation(
        .replyFitsRequest,
        """
        n\(attempt.node) replied \"\(StoreWords.words(reply))\", which is not a valid reply to this \
        linearizable request.
        """, about: [Subject(.key, input.key)], in: attempt.request)
    }
  }

  func check(overdue attempt: Attempt<Int>) throws {
    throw violation(
      .requestAnswered,
      """
      n\(attempt.node) must reply to a request within \(StoreBounds.answerMilliseconds) ms unless it \
      crashes. It did not crash and has not replied.
      """, about: [Subject(.key, trial.clientOperations[attempt.details].input.key)], in: attempt.request)
  }

  /// Ends the operation at an index of the history.
  func end(_ index: Int, _ outcome: Checkers.Outcome<KeyValueOutput>, at time: Int) {
    trial.clientOperations[index].outcome = outcome
    trial.clientOperations[index].return = max(time, trial.clientOperations[index].call)
  }

  /// The history must be linearizable, with the late replies in it.
  func checkHistory() throws {
    let history = trial.clientOperations
    let complete = lateReplies.completing(history).operations
    // The history without them is easier to read, so its own violation comes first.
    try trial.require(Verdict(linearizabilityOf: history).citing(.linearizableKeys))
    guard complete != history else { return }
    let operations = OverlappingOperations(complete).operations
    let verdict = try Verdict(linearizabilityOf: operations).citing(.linearizableKeys)
    // The failure screen draws the trial's history.
    if verdict != .holds { trial.clientOperations = operations }
    try trial.require(verdict)
  }

  /// A request must have succeeded in time.
  func requireSuccess(
    _ succeeded: Bool, of kind: RegisterClients.Kind, _ key: String, afterMilliseconds elapsed: Int,
    in request: SentRequest,
    when reason: @autoclosure () -> Text
  ) throws {
    let outcome: Text = succeeded ? "it took \(elapsed) ms" : "it did not succeed"
    try require(
      succeeded && elapsed <= StoreBounds.successMilliseconds, .majorityAvailable,
      """
      A linearizable \(kind) of \(StoreWords.key(key)) through n\(request.node) must succeed within \
      \(StoreBounds.successMilliseconds) ms when \(reason()), but \(outcome).
      """, about: [Subject(.key, key)], in: request)
  }

  /// The violation for a request that succeeded without a majority.
  func unexpectedSuccess(
    of kind: RegisterClients.Kind, _ key: String, in request: SentRequest, when reason: Text
  ) -> Violation {
    violation(
      .majorityRequired,
      """
      A linearizable \(kind) of \(StoreWords.key(key)) through n\(request.node) must not succeed when \(reason), \
      but it did.
      """, about: [Subject(.key, key)], in: request)
  }

  private func record(_ outcome: Checkers.Outcome<KeyValueOutput>, of attempt: Attempt<Int>) {
    guard attempt.isLate else { return end(attempt.details, outcome, at: attempt.replyMicroseconds) }
    if case .ok(let output) = outcome {
      lateReplies.add(output, to: attempt.details, atMicroseconds: attempt.replyMicroseconds)
    }
  }
}
