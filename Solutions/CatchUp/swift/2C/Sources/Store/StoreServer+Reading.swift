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
    // Stage 2D adds read repair. Until then, a read ends as soon as it has its quorum.
    finish(number, .found(result.siblings, result.context), &context)
  }

  func merged(_ replies: [NodeID: Record]) -> Record {
    replies.values.reduce(into: Record()) { $0.merge($1) }
  }
}
