import LabKit

extension StoreServer {
  /// Handles a get: asks the key's replicas, and replies once as many as `quorum` requires have responded.
  mutating func read(
    _ key: String, _ quorum: Quorum, replyTo token: Token, _ context: inout Context<Self>
  ) {
    let number = open(.reading(replies: [:]), key, quorum, for: .client(token), &context)
    continueRead(number, &context)
    if replicas(of: key).contains(id) { receiveRecord(records[key] ?? Record(), from: id, number, &context) }
  }

  /// Asks the other replicas that have not replied yet. Also called on each retry.
  mutating func continueRead(_ number: Int, _ context: inout Context<Self>) {
    guard let operation = operations[number], case .reading(let replies) = operation.phase else { return }
    // An unreachable replica must not delay the repair of the others.
    if operation.isAnswered { return repairStaleReplicas(number, &context) }
    let missing = replicas(of: operation.key).filter { $0 != id && replies[$0] == nil }
    context.send(.read(key: operation.key, operation: number), to: missing)
  }

  mutating func receiveRead(
    of key: String, from sender: NodeID, _ number: Int, _ context: inout Context<Self>
  ) {
    context.send(.record(records[key] ?? Record(), operation: number), to: sender)
  }

  mutating func receiveRecord(
    _ record: Record, from replica: NodeID, _ number: Int, _ context: inout Context<Self>
  ) {
    guard let operation = operations[number], case .reading(var replies) = operation.phase else { return }
    replies[replica] = record
    operations[number]?.phase = .reading(replies: replies)
    guard replies.count >= operation.quorum.count else { return }
    let result = merged(replies)
    // The read stays pending, because a replica outside the quorum may be stale too.
    answer(number, .found(result.siblings, result.context), &context)
    if replicas(of: operation.key).allSatisfy({ replies[$0] != nil }) {
      repairStaleReplicas(number, &context)
    }
  }

  /// Read repair: ends an answered read, and sends the merged record to each replica whose reply differed.
  mutating func repairStaleReplicas(_ number: Int, _ context: inout Context<Self>) {
    guard let operation = operations[number], case .reading(let replies) = operation.phase else { return }
    operations[number] = nil
    let result = merged(replies)
    for replica in replicas(of: operation.key) {
      guard let record = replies[replica], record != result else { continue }
      if replica == id {
        store(result, of: operation.key, &context)
      } else {
        // The confirmation will be ignored, because the operation has ended.
        context.send(.replicate(key: operation.key, result, operation: number), to: replica)
      }
    }
  }

  func merged(_ replies: [NodeID: Record]) -> Record {
    replies.values.reduce(into: Record()) { $0.merge($1) }
  }
}
