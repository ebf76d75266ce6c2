import Checkers
import LabKit
import Runner
import Workloads

/// What a key-value service must achieve in time.
extension KeyValueChecker {
  private static let maxWaitMilliseconds: Int = 2 * RaftBounds.longestElectionTimeoutMilliseconds + 1_000

  func tooFewCompleted(_ completed: Int, of count: Int) -> Violation {
    let oldest = pool.openOperations.map(\.details.index).min()
    return violation(
      .noProgressClientsGetNoReplies.headed("No progress: too few operations complete"),
      """
      Only \(completed) of \(count) operations completed within \(RaftBounds.progressSeconds) s \
      without faults. Nodes: \(describe(Array(trial.nodes)))
      """, expected: oldest.map { "a result for \(history[$0].requestText)" },
      about: oldest.map(subjects(of:)) ?? [],
      at: raft.leaderFirst(trial.nodes), witnesses: oldest.map { [history[$0].witness] })
  }

  func neverCompleted(_ call: KeyValueCall) -> Violation {
    violation(
      .noProgressOperationNeverCompletes,
      """
      After \(RaftBounds.progressSeconds) s without faults, \(describe(call.index)) has still not completed. \
      Nodes: \(describe(Array(trial.nodes)))
      """, about: subjects(of: call.index), at: raft.leaderFirst(trial.nodes),
      witnesses: [history[call.index].witness])
  }

  /// A client gives up after some seconds, so a script of puts would otherwise pass without any of them completing.
  func requireCompletedPut() throws {
    let puts = history.filter { if case .put = $0.input { true } else { false } }
    guard let first = puts.first else { return }
    try require(
      puts.contains { $0.output != nil }, .noProgressOperationNeverCompletes,
      "No put completed in this run, although the first one was sent to the leader before any fault.",
      about: subjects(of: first.id), at: raft.leaderFirst(trial.nodes), witnesses: [first.witness])
  }

  /// Requires every read so far to have taken at least one round trip.
  func requireReadsToTake(milliseconds: Int) throws {
    guard let (microseconds, index, node) = fastestRead else { return }
    try require(
      microseconds >= milliseconds * 1_000, .readsConfirmLeadership,
      """
      A round trip takes \(milliseconds) ms here, but n\(node) answered \(describe(index)) after \
      \(microseconds / 1_000) ms. No majority can have confirmed the leader after that read arrived.
      """, about: subjects(of: index), at: [node], witnesses: [history[index].witness])
  }

  /// Gives the last requests of a run their time, and requires their replies too.
  func awaitRepliesFromLeaders(handlingReplies handleReplies: () throws -> Void) throws {
    _ = try trial.advance(
      until: {
        try handleReplies()
        return attemptsAtLeaders.isEmpty
      }, withinMilliseconds: Self.maxWaitMilliseconds + 1)
    try requireRepliesFromLeaders()
  }

  /// A node that got a request as the leader, and has not crashed since, must reply to it.
  func requireRepliesFromLeaders() throws {
    for attempt in attemptsAtLeaders {
      let waited = trial.nowMilliseconds - attempt.request.sentMilliseconds
      try require(
        waited <= Self.maxWaitMilliseconds, .everyClientGetsReply,
        """
        n\(attempt.node) received \(describe(attempt.details.index)) \(waited) ms ago and \
        has not crashed, but never replied. If it cannot know the outcome, it must reply `.unknown`.
        """, about: subjects(of: attempt.details.index), at: [attempt.node],
        witnesses: [attempt.request.arrival])
    }
  }

  /// Waits until a leader without a majority has stepped down, and has replied to its clients.
  func requireStepDownAndReplies(of old: Int, handlingReplies handleReplies: () throws -> Void) throws {
    let limit = RaftBounds.stepDownMilliseconds
    let hasStopped = try trial.advance(
      until: {
        try handleReplies()
        return !isLeader(old) && waitingAttempts(at: old).isEmpty
      }, withinMilliseconds: limit)
    guard hasStopped else {
      let unanswered = Set(waitingAttempts(at: old).map(\.details.index)).sorted().map { history[$0] }
      throw violation(
        isLeader(old) ? .leaderWithoutMajorityStepsDown : .deposedLeaderReplies,
        isLeader(old)
          ? """
          n\(old) has not heard from a majority for \(limit) ms, but is still leader of term \(term(old)). \
          Requests still waiting for a reply: \(waitingAttempts(at: old).count).
          """
          : """
          n\(old) has not heard from a majority for \(limit) ms. It stepped down, but did not reply to \
          \(list(unanswered.map(\.requestText))).
          """, about: isLeader(old) ? [] : unanswered.prefix(1).map { Subject(.key, $0.input.key) },
        at: [old], witnesses: unanswered.map(\.witness))
    }
  }

  /// The requests that a leader received and has not answered, although it has not crashed since.
  private var attemptsAtLeaders: [Attempt<KeyValueCall>] {
    pool.unansweredAttempts.filter {
      sentToLeaders.contains($0.request.number) && !$0.request.isInterrupted
        && answerMilliseconds[Copy($0)] ?? -1 < $0.request.sentMilliseconds
    }
  }

  private func waitingAttempts(at node: Int) -> [Attempt<KeyValueCall>] {
    pool.unansweredAttempts.filter { $0.node == node && $0.request.boot == trial.boots[node] }
  }
}
