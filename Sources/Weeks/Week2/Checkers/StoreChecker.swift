import Checkers
import LabKit
import Runner
import Workloads

/// Keeps a history of each key from the replies, and checks it.
final class StoreChecker: ReplyChecker {
  let trial: Trial
  let viewService: ViewService
  var histories: [VersionHistory]
  /// What a client asked for last.
  var latest: ClientOperation<StoreOperation>?
  /// While replicas are probed for read repair, the read that had to repair them.
  var repairingRead: Int?
  /// Empty unless the scenario lets it see the trace.
  let participants: Participants
  /// The attempts that were answered with `found` or `stored`.
  private(set) var successes: [Attempt<StoreOperation>] = []
  private let concurrency: VersionedStore.Concurrency

  init(_ trial: Trial, keys: [String], _ concurrency: VersionedStore.Concurrency, _ viewService: ViewService)
  {
    self.trial = trial
    self.concurrency = concurrency
    self.viewService = viewService
    participants = Participants(nodeCount: trial.nodeCount)
    histories = keys.map(VersionHistory.init)
  }

  /// How many replicas a key has.
  var replicas: Int { min(StoreBounds.replicas, trial.nodeCount) }

  func check(_ reply: StoreReply, to attempt: Attempt<StoreOperation>) throws {
    let key = attempt.details.key
    let time = attempt.replyMicroseconds
    switch (reply, attempt.details.kind) {
    case (.found(let versions, _), .read(let overlaps)):
      successes.append(attempt)
      var read = VersionHistory.Read(
        client: attempt.request.client, node: NodeID(attempt.node), quorum: overlaps,
        callMicroseconds: attempt.request.callMicroseconds, returnMicroseconds: time,
        found: versions.map { VersionHistory.Version(name: "\($0.write)", value: $0.value) })
      if !attempt.isLate { read.repairedBy = repairingRead }
      histories[key].reads.append(read)
      if !attempt.isLate, trial.judgesAfterAnswer() { try blaming(in: attempt.request, checkHistories) }
    case (.stored, .write(let index)):
      successes.append(attempt)
      histories[key].writes[index].acknowledgedMicroseconds = min(
        time, histories[key].writes[index].acknowledgedMicroseconds ?? time)
    case (.failed, .write(let index)):
      histories[key].writes[index].hasFailed = !histories[key].writes[index].isRepeated
    case (.failed, .read), (.unknown, .write): return
    default:
      throw violation(
        .replyFitsRequest,
        """
        n\(attempt.node) replied \"\(StoreWords.words(reply))\", which is not a valid reply to the request \
        \"\(StoreWords.words(attempt.details.body))\".
        """, of: attempt.operation)
    }
  }

  func check(overdue attempt: Attempt<StoreOperation>) throws {
    try trial.always {
      throw violation(
        .requestAnswered,
        """
        n\(attempt.node) must reply to a request for \(shown(attempt.details.key)) within \
        \(StoreBounds.answerMilliseconds) ms, even if only to report a failure. It did not crash and has \
        not replied.
        """, of: attempt.operation)
    }
  }

  /// Checks what the clients were told so far.
  func checkHistories() throws {
    let model = model(concurrency)
    for history in histories { try trial.require(model.check(history)) }
  }

  /// A model of the store that knows the membership changes so far.
  func model(_ concurrency: VersionedStore.Concurrency) -> VersionedStore {
    var model = VersionedStore(concurrency, replicas: replicas)
    model.changes = viewService.changes
    return model
  }

  /// Stops requiring the sloppy writes that may have been stored only on nodes that had already left.
  func excuseSloppyWrites(acknowledgedSince microseconds: Int, maxQuorum: Int) {
    for key in histories.indices {
      for (index, write) in histories[key].writes.enumerated()
      where write.isSloppy && write.quorum <= maxQuorum
        && write.acknowledgedMicroseconds ?? .max >= microseconds
      {
        histories[key].writes[index].mayBeLost = true
      }
    }
  }

  /// A violation in the handling of an operation, if there is one to point at.
  func violation(_ requirement: Requirement, _ seen: Text, of operation: ClientOperation<StoreOperation>?)
    -> Violation
  {
    violation(requirement, seen, about: operation?.details.body.subjects ?? [], in: operation?.attempts.last)
  }

  func shown(_ key: Int) -> String { StoreWords.key(histories[key].key) }
}
