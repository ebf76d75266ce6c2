import LabKit

extension StoreServer {
  /// Handles a put or a deletion: replicates the version, and replies once as many replicas as `quorum` requires
  /// have persisted it. If this node is not a replica of the key, it forwards the write to one that is.
  mutating func write(
    _ version: StoreVersion, to key: String, knowing seen: CausalContext, _ quorum: Quorum,
    replyTo token: Token, _ context: inout Context<Self>
  ) {
    let put = Put(key: key, version: version, context: seen, quorum: quorum)
    if replicas(of: key).contains(id) { return accept(put, for: .client(token), &context) }
    // Any replica may be slow or down, so find a responsive one before forwarding.
    let number = open(.offering(put), key, quorum, for: .client(token), &context)
    context.send(.offer(operation: number), to: replicas(of: key))
  }

  // MARK: Replication

  /// Adds the version to this replica's record, persists it, and sends it to the other replicas.
  mutating func accept(_ put: Put, for caller: Operation.Caller, _ context: inout Context<Self>) {
    var record = records[put.key] ?? Record()
    record.add(put.version, knowing: put.context, issuer: id)
    store(record, of: put.key, &context)
    let number = open(.replicating(record, confirmed: []), put.key, put.quorum, for: caller, &context)
    receiveReplicated(from: id, number, &context)
    replicate(number, &context)
  }

  /// Sends the record to the replicas that have not confirmed it yet. Also called on each retry.
  func replicate(_ number: Int, _ context: inout Context<Self>) {
    guard let operation = operations[number], case .replicating(let record, let confirmed) = operation.phase
    else { return }
    let missing = replicas(of: operation.key).filter { !confirmed.contains($0) }
    context.send(.replicate(key: operation.key, record, operation: number), to: missing)
  }

  mutating func receiveReplicate(
    _ record: Record, of key: String, from sender: NodeID, _ number: Int, _ context: inout Context<Self>
  ) {
    // Persist first, because the node can crash between the two effects.
    store(record, of: key, &context)
    context.send(.replicated(operation: number), to: sender)
  }

  mutating func receiveReplicated(from replica: NodeID, _ number: Int, _ context: inout Context<Self>) {
    guard let operation = operations[number], case .replicating(let record, var confirmed) = operation.phase
    else { return }
    confirmed.insert(replica)
    operations[number]?.phase = .replicating(record, confirmed: confirmed)
    guard confirmed.count >= operation.quorum.count else { return }
    answer(number, .stored, &context)
    if confirmed.isSuperset(of: replicas(of: operation.key)) { operations[number] = nil }
  }

  // MARK: Forwarding

  mutating func receiveOffer(from coordinator: NodeID, _ number: Int, _ context: inout Context<Self>) {
    let ticket = context.random(in: 1...1 << 40)
    tickets[ticket] = context.uptime + Self.timeout
    // The retry timer also removes expired tickets.
    startRetryTimer(&context)
    context.send(.ready(ticket: ticket, operation: number), to: coordinator)
  }

  /// Only the first replica to respond gets the write. If two accepted it, it would behave like two writes.
  mutating func receiveReady(ticket: Int, from replica: NodeID, _ number: Int, _ context: inout Context<Self>)
  {
    guard case .offering(let put)? = operations[number]?.phase else { return }
    operations[number]?.phase = .forwarded(put, to: replica, ticket: ticket)
    context.send(.forward(put, ticket: ticket, operation: number), to: replica)
  }

  mutating func receiveForward(
    _ put: Put, ticket: Int, from coordinator: NodeID, _ number: Int, _ context: inout Context<Self>
  ) {
    // A ticket is valid once, so a duplicate of this message is ignored.
    guard tickets.removeValue(forKey: ticket) != nil else { return }
    accept(put, for: .node(coordinator, operation: number), &context)
  }
}
