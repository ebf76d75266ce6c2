import LabKit

/// What reads and writes share: operation numbers, replies, retries and timeouts.
extension StoreServer {
  /// Adds a pending operation, and returns its number.
  mutating func open(
    _ phase: Operation.Phase, _ key: String, _ quorum: Quorum, for caller: Operation.Caller,
    _ context: inout Context<Self>
  ) -> Int {
    lastOperation += 1
    operations[lastOperation] = Operation(
      key: key, quorum: quorum, caller: caller, startedAt: context.uptime, phase: phase)
    startRetryTimer(&context)
    return lastOperation
  }

  /// Replies to the operation's caller, unless it already has a reply.
  mutating func answer(_ number: Int, _ reply: StoreReply, _ context: inout Context<Self>) {
    guard let operation = operations[number], !operation.isAnswered else { return }
    operations[number]?.isAnswered = true
    switch operation.caller {
    case .client(let token): context.reply(reply, to: token)
    case .node(let node, let theirs): context.send(.outcome(reply, operation: theirs), to: node)
    }
  }

  /// Like `answer`, but also removes the operation, so that later messages for it are ignored.
  mutating func finish(_ number: Int, _ reply: StoreReply, _ context: inout Context<Self>) {
    answer(number, reply, &context)
    operations[number] = nil
  }

  mutating func startRetryTimer(_ context: inout Context<Self>) {
    // Setting a running timer postpones it, so on a busy node it would never fire.
    guard !isRetryTimerRunning else { return }
    isRetryTimerRunning = true
    context.setTimer(.retry, after: Self.retryInterval)
  }

  mutating func retryOperations(_ context: inout Context<Self>) {
    isRetryTimerRunning = false
    // Sorted, so that the order of messages does not depend on hash order.
    for number in operations.keys.sorted() { retry(number, &context) }
    tickets = tickets.filter { $0.value > context.uptime }
    if !operations.isEmpty || !tickets.isEmpty { startRetryTimer(&context) }
  }

  private mutating func retry(_ number: Int, _ context: inout Context<Self>) {
    guard let operation = operations[number] else { return }
    let age = context.uptime - operation.startedAt
    // All operations share one timer, so this one may have only just started.
    guard age >= Self.retryInterval / 2 else { return }
    let hasTimedOut = age >= Self.timeout
    switch operation.phase {
    case .reading:
      if hasTimedOut { return finish(number, .failed, &context) }
      continueRead(number, &context)
    case .replicating:
      if hasTimedOut { return finish(number, .unknown, &context) }
      replicate(number, &context)
    case .offering:
      // No replica has received the write, so it can never take effect.
      if hasTimedOut { return finish(number, .failed, &context) }
      context.send(.offer(operation: number), to: replicas(of: operation.key))
    case .forwarded(let put, let replica, let ticket):
      if hasTimedOut { return finish(number, .unknown, &context) }
      context.send(.forward(put, ticket: ticket, operation: number), to: replica)
    }
    if case .sloppy = operation.quorum, !operation.isAnswered { useFallbackReplicas(for: number, &context) }
  }
}
