import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Keeps the history of a key-value service, and checks every reply and that the history is linearizable.
final class KeyValueChecker: ReplyChecker, RaftStatuses {
  /// An operation at one incarnation of a node. If that gets the operation twice, one reply is enough.
  struct Copy: Hashable {
    let index: Int
    let node: Int
    let boot: Int

    init(_ attempt: Attempt<KeyValueCall>) {
      index = attempt.details.index
      node = attempt.node
      boot = attempt.request.boot
    }
  }

  let trial: Trial
  let raft: RaftChecker
  let pool: ClientPool<KeyValueCall>
  /// The requests that went to a leader. Other nodes may leave it to the client to retry elsewhere.
  private(set) var sentToLeaders: Set<Int> = []
  /// When each copy was last answered.
  private(set) var answerMilliseconds: [Copy: Int] = [:]
  /// The latency of each write that succeeded at the first try.
  private(set) var writeMicroseconds: [Int] = []
  /// The read that was answered soonest, of those that were sent only once.
  private(set) var fastestRead: (microseconds: Int, index: Int, node: Int)?
  /// By index in the history, the id of its command in the log.
  private var commandIDs: [UInt64] = []
  /// The writes that a node has refused, and that were not sent again.
  private var refusals: [Copy] = []
  private var responders: [KeyValueResponder] = []
  private var unusedReplies = UnusedReplies()

  init(_ raft: RaftChecker, pool: ClientPool<KeyValueCall>) {
    trial = raft.trial
    self.raft = raft
    self.pool = pool
  }

  /// What the clients did. The trial keeps it, so that it outlives a failure.
  private(set) var history: [UnusedReplies.Entry] {
    _read { yield trial.clientOperations }
    _modify { yield &trial.clientOperations }
  }

  // MARK: What the clients do

  /// Adds an operation to the history.
  func record(_ request: KeyValueRequest, at microseconds: Int) -> KeyValueCall {
    let index = history.count
    history.append(
      Operation(id: index, client: Int(request.session), call: microseconds, input: request.operation.input))
    commandIDs.append(request.command.id)
    return KeyValueCall(request: request, index: index)
  }

  func record(_ attempt: SentRequest, for call: KeyValueCall) {
    raft.proposals.expect(commandIDs[call.index])
    if isLeader(attempt.node) { sentToLeaders.insert(attempt.number) }
  }

  func recordGivingUp(on call: KeyValueCall) { history[call.index].return = trial.nowMicroseconds }

  /// Notes that a client relies on an operation having no effect.
  func recordRefusal(_ attempt: Attempt<KeyValueCall>) {
    history[attempt.details.index].outcome = .failed
    if !attempt.details.isRead { refusals.append(Copy(attempt)) }
  }

  // MARK: Replies

  func check(_ reply: KeyValueReply, to attempt: Attempt<KeyValueCall>) throws {
    answerMilliseconds[Copy(attempt)] = trial.nowMilliseconds
    try trial.always {
      try attempt.isLate ? check(late: reply, to: attempt) : check(awaited: reply, to: attempt)
    }
  }

  /// The pool has no timeout, because a node that is not the leader need not reply.
  func check(overdue attempt: Attempt<KeyValueCall>) {}

  private func check(awaited reply: KeyValueReply, to attempt: Attempt<KeyValueCall>) throws {
    let index = attempt.details.index
    let node = attempt.node
    switch reply {
    case .notLeader, .unknown: return
    case .stale:
      throw violation(
        .staleOnlyForOlderOperations,
        """
        n\(node) replied `.stale` to \(describe(index)), although it is the latest operation \
        of that session.
        """, about: subjects(of: index), at: [node], witnesses: [history[index].witness])
    case .value, .done, .swapped:
      guard let output = reply.output(of: history[index].input) else {
        throw violation(
          .replyTypeMatchesRequest,
          """
          n\(node) replied \(reply.words) to \(describe(index)), which is the wrong type of \
          reply for that operation.
          """, about: subjects(of: index), at: [node], witnesses: [history[index].witness])
      }
      record(output, of: attempt)
      if trial.judgesAfterAnswer() { try checkHistory() }
    }
  }

  private func record(_ output: KeyValueOutput, of attempt: Attempt<KeyValueCall>) {
    let call = attempt.details
    let node = attempt.node
    let time = attempt.replyMicroseconds
    history[call.index].outcome = .ok(output)
    history[call.index].return = max(time, history[call.index].call)
    // If the reply is read late, the node's status may have changed since.
    if trial.nowMicroseconds - time < 1_000 {
      responders.append(
        KeyValueResponder(
          operation: call.index, node: node, leaderTerm: isLeader(node) ? term(node) : nil,
          commitIndex: commitIndex(node),
          restoredIndex: raft.restoredTo[node]))
    }
    let latency = time - history[call.index].call
    if !call.isRead, call.tries == 1 { writeMicroseconds.append(latency) }
    if call.isRead, attempt.operation.attempts.count == 1, latency < fastestRead?.microseconds ?? .max {
      fastestRead = (latency, call.index, node)
    }
  }

  private func check(late reply: KeyValueReply, to attempt: Attempt<KeyValueCall>) throws {
    let index = attempt.details.index
    let output = reply.output(of: history[index].input)
    switch reply {
    case .notLeader, .unknown, .stale: return
    case .value, .done, .swapped:
      try require(
        attempt.details.isRead || history[index].output == nil || history[index].output == output,
        .retryGetsSameReply,
        """
        \(describe(index)) had already completed, but n\(attempt.node) replied \(reply.words) to a \
        duplicate of it. A duplicate of a completed operation must get the original reply or `.stale`.
        """, about: subjects(of: index), at: [attempt.node], witnesses: [history[index].witness])
      if let output { unusedReplies.add(output, to: index, atMicroseconds: attempt.replyMicroseconds) }
    }
  }

  // MARK: The history

  /// Checks the history so far.
  func checkHistory() throws {
    let (all, contradictedWrite) = unusedReplies.completing(history)
    let complete = OverlappingOperations(all)
    let verdict = try Verdict(linearizabilityOf: complete.operations)
    // A history without the unused replies is easier to read, so its own violation comes first.
    try report(verdict == .holds || all == history ? verdict : Verdict(linearizabilityOf: history))
    if let index = contradictedWrite {
      let contradiction = violation(
        .retryGetsSameReply, "Two attempts at \(describe(index)) got different results.",
        about: subjects(of: index),
        witnesses: [history[index].witness])
      try require(.violated(contradiction))
    }
    guard case .violated(let violation) = verdict else { return }
    history = complete.operations
    try require(.violated(complete.restoringClients(in: violation).citing(.linearizableService)))
  }

  private func report(_ verdict: Verdict) throws {
    switch verdict {
    case .holds: if let appliedRefusal { try require(.violated(appliedRefusal)) }
    case .violated(let violation): try require(.violated(appliedRefusal ?? explained(violation)))
    case .undecided: try require(verdict)
    }
  }

  /// Adds what the committed log shows about a history that is not linearizable.
  private func explained(_ finding: Violation) -> Violation {
    let violation = finding.citing(.linearizableService)
    guard let log = raft.committedCommands else { return violation }
    let indices = Dictionary(zip(commandIDs, history.indices)) { first, _ in first }
    let entries = log.map { (term: $0.term, operation: $0.command.flatMap { indices[$0] }) }
    return KeyValueDiagnosis(operations: history, log: entries, responders: responders).explain(violation)
  }

  /// A write that was refused and still applied. The linearizability checker leaves it out, and sees only its effects.
  private var appliedRefusal: Violation? {
    for refusal in refusals {
      guard let logIndex = raft.indices[commandIDs[refusal.index]] else { continue }
      let operation = history[refusal.index]
      return violation(
        .rejectedRequestHasNoEffect,
        """
        n\(refusal.node) replied `.notLeader` to \(KeyValueModel().describe(operation.input)) of session \
        \(operation.client), and the client never retried it. The operation was still applied at index \
        \(logIndex).
        """, about: subjects(of: refusal.index) + [Subject(.entry, logIndex)], at: [refusal.node],
        witnesses: [operation.witness])
    }
    return nil
  }

  func subjects(of index: Int) -> [Subject] {
    [Subject(.request, Command(id: commandIDs[index])), Subject(.key, history[index].input.key)]
  }

  func describe(_ index: Int) -> Text {
    let operation = history[index]
    return
      "\(KeyValueModel().describe(operation.input, returning: operation.output)) of session \(operation.client)"
  }
}
