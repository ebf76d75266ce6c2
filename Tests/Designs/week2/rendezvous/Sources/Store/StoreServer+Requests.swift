import LabKit

/// Coordinates gets and puts. A linearizable request has two rounds, and any other has one.
extension StoreServer {
  private static let retryInterval: Duration = .milliseconds(100)
  private static let fallbackDelay: Duration = .milliseconds(300)
  private static let repairDelay: Duration = .milliseconds(400)
  private static let timeout: Duration = .milliseconds(2_500)

  /// Each round has a new operation number, so that answers to an earlier one match nothing.
  mutating func beginRound(_ request: PendingRequest, _ context: inout Context<Self>) {
    lastOperation += 1
    pending[lastOperation] = request
    pending[lastOperation]?.answers = [:]
    ask(lastOperation, &context)
    setRetryTimer(&context)
  }

  mutating func retryRequests(_ context: inout Context<Self>) {
    isRetryTimerSet = false
    for (operation, request) in pending.sorted(by: { $0.key < $1.key }) {
      if let replied = request.repliedAt, context.uptime - replied >= Self.repairDelay {
        repair(after: operation, &context)
      } else if request.repliedAt == nil, context.uptime - request.started >= Self.timeout {
        context.reply(request.timeoutReply, to: request.token)
        pending[operation] = nil
      } else {
        ask(operation, &context)
      }
    }
    setRetryTimer(&context)
  }

  private mutating func setRetryTimer(_ context: inout Context<Self>) {
    if isRetryTimerSet || pending.isEmpty { return }
    isRetryTimerSet = true
    context.setTimer("retry", after: Self.retryInterval)
  }

  private mutating func ask(_ operation: Int, _ context: inout Context<Self>) {
    guard let request = pending[operation] else { return }
    var targets = topology.owners(of: request.key)
    let isOverdue = request.repliedAt == nil && context.uptime - request.started >= Self.fallbackDelay
    if case .sloppy = request.quorum, isOverdue { targets = topology.nodes }
    for node in targets where node != id && request.answers[node] == nil {
      if let write = request.write {
        send(.store(key: request.key, write, operation: operation), to: node, &context)
      } else {
        send(.read(key: request.key, operation: operation), to: node, &context)
      }
    }
    guard targets.contains(id), request.answers[id] == nil else { return }
    if let write = request.write { save(write, of: request.key, &context) }
    count(record(of: request.key), from: id, for: operation, &context)
  }

  private func hasQuorum(_ request: PendingRequest) -> Bool {
    if case .sloppy(let needed) = request.quorum { return request.answers.count >= needed }
    return topology.lists(of: request.key).allSatisfy { list in
      list.count { request.answers[$0] != nil } >= request.quorum.count
    }
  }

  mutating func count(_ answer: Record, from node: NodeID, for operation: Int, _ context: inout Context<Self>)
  {
    pending[operation]?.answers[node] = answer
    guard let request = pending[operation] else { return }
    if request.repliedAt == nil {
      guard hasQuorum(request) else { return }
      finishRound(operation, &context)
    }
    if pending[operation] != nil, topology.owners(of: request.key).allSatisfy({ request.answers[$0] != nil })
    {
      repair(after: operation, &context)
    }
  }

  private mutating func finishRound(_ operation: Int, _ context: inout Context<Self>) {
    guard var request = pending.removeValue(forKey: operation) else { return }
    if let write = request.write {
      let reply: StoreReply = request.version == nil ? .found(write.current, write.context) : .stored
      return context.reply(reply, to: request.token)
    }
    let merged = request.merged
    if request.quorum == .linearizable {
      request.write = request.version.map(merged.replaced(by:)) ?? merged
      return beginRound(request, &context)
    }
    context.reply(.found(merged.siblings, merged.context), to: request.token)
    request.repliedAt = context.uptime
    pending[operation] = request
  }

  private mutating func repair(after operation: Int, _ context: inout Context<Self>) {
    guard let request = pending.removeValue(forKey: operation) else { return }
    let merged = request.merged
    for node in topology.owners(of: request.key) where request.answers[node, default: Record()] != merged {
      if node == id {
        save(merged, of: request.key, &context)
      } else {
        send(.repair([Entry(key: request.key, record: merged)]), to: node, &context)
      }
    }
  }
}
