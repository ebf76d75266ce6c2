import Checkers

/// The permits and the queue that one proxy has for one downstream node. Times are in microseconds.
///
/// From outside, a call in backoff looks like a retry that waits in the queue. Later events often show which it was, so the
/// model keeps earlier moments and checks them again.
final class BulkheadModel {
  /// A call that was shed rightly only if enough of the failed calls were in the queue.
  private struct Shedding {
    let call: ProxyModel.Call
    var failed: [ProxyCallState.Attempt]
    let firstAttempts: Int
  }

  /// The calls that have not ended, oldest first.
  private(set) var calls: [ProxyCallState] = []
  private let proxy: Int
  private let node: Int
  private let limits: ProxyModel.Limits
  private var permits: [(call: ProxyCallState, attempt: ProxyCallState.Attempt)] = []
  private var sheddings: [Shedding] = []
  /// How many calls were surely in the queue, at moments when some retry was overdue.
  private var queueLengths: [(at: Int, count: Int)] = []

  init(proxy: Int, node: Int, _ limits: ProxyModel.Limits) {
    (self.proxy, self.node, self.limits) = (proxy, node, limits)
  }

  func add(_ call: ProxyCallState) { calls.append(call) }

  func remove(_ call: ProxyCallState) { calls.removeAll { $0 === call } }

  func permitsPossiblyHeld(at time: Int) -> Int {
    permits.count { $0.call.permitEnd(of: $0.attempt) >= time }
  }

  /// Checks the time between two events of the proxy.
  func pass(from last: Int, to time: Int) throws(Violation) {
    permits.removeAll { $0.call.permitEnd(of: $0.attempt) < last }
    let mayBeFull =
      permits.count >= limits.permits && calls.count { !$0.isSurelyInFlight(at: time) } > limits.places
    let held = permitsPossiblyHeld(at: time)
    var (queued, hasOverdueRetry) = ([ProxyModel.Call](), false)
    for state in calls {
      if let failure = state.failure(at: time) {
        if mayBeFull, !failure.attempt.hasMissedRetry { failure.attempt.mayLackPlace = true }
        if time > failure.retryDueAt { hasOverdueRetry = true }
      }
      let end = min(time, state.lastUsefulTime)
      guard end > max(last, state.call.arrivedAt + ProxyCallState.tick) else { continue }
      if (end == time ? held : permitsPossiblyHeld(at: end)) < limits.permits {
        try noteFreePermit(for: state, at: end)
      } else if state.attempts.isEmpty, end == time {
        queued.append(state.call)
      }
    }
    if let newest = queued.last { try requirePlaces(for: queued.count, newest, at: time) }
    if !hasOverdueRetry {
      queueLengths = []
    } else if time > last {
      queueLengths.append((time, queued.count))
    }
  }

  /// Checks an attempt that the call has just added.
  func takePermit(for state: ProxyCallState, at time: Int) throws(Violation) {
    guard let attempt = state.attempts.last else { return }
    permits.append((state, attempt))
    let inFlight = calls.filter { $0.isSurelyInFlight(at: time) }
    guard inFlight.count > limits.permits else { return }
    throw state.call.violation(
      .permitLimit,
      """
      n\(proxy) has \(limits.permits) permits for n\(node), but \(inFlight.count) attempts were in flight at \
      \(time / 1_000) ms: \(list(verbatim: inFlight.map(\.call.name))).
      """, proxy: proxy, at: time)
  }

  /// Checks a retry that is sent now, and so has been in the queue since its backoff ended.
  func requirePlace(for call: ProxyModel.Call, since start: Int) throws(Violation) {
    for index in queueLengths.indices where queueLengths[index].at > start {
      queueLengths[index].count += 1
      try requirePlaces(for: queueLengths[index].count, call, at: queueLengths[index].at)
    }
  }

  /// Checks that there was no room for a call that has been removed as shed.
  func requireFull(for call: ProxyModel.Call, at time: Int) throws(Violation) {
    let held = permitsPossiblyHeld(at: time)
    let firstAttempts = calls.count(where: \.attempts.isEmpty)
    let failed = calls.compactMap { $0.failure(at: time)?.attempt }
    guard held >= limits.permits, firstAttempts + failed.count >= limits.places else {
      throw call.violation(
        .shedOnlyWhenFull,
        """
        n\(proxy) has \(limits.permits) permits and \(limits.places) queue slots for n\(node). It shed \
        \(call.name) at \(time / 1_000) ms, with at most \(held) attempts in flight and \
        \(firstAttempts + failed.count) calls waiting.
        """, proxy: proxy, at: time)
    }
    guard firstAttempts < limits.places else { return }
    sheddings.append(Shedding(call: call, failed: failed, firstAttempts: firstAttempts))
  }

  /// A call that is not sent although a permit is free is not in the queue.
  private func noteFreePermit(for state: ProxyCallState, at time: Int) throws(Violation) {
    guard !state.attempts.isEmpty else {
      throw state.call.violation(
        .permitsReleased,
        """
        n\(proxy) has \(limits.permits) permits for n\(node), and at most \(permitsPossiblyHeld(at: time)) \
        attempts were in flight at \(time / 1_000) ms. \(state.call.name) had arrived at \
        \(state.call.arrivedAt / 1_000) ms and was still waiting. Look for an attempt that ended without \
        passing its permit on.
        """, proxy: proxy, at: time)
    }
    guard let failure = state.failure(at: time), time > failure.times.upperBound else { return }
    if time > failure.retryDueAt { failure.attempt.hasMissedRetry = true }
    for index in sheddings.indices {
      sheddings[index].failed.removeAll { $0 === failure.attempt }
      let shedding = sheddings[index]
      guard shedding.firstAttempts + shedding.failed.count < limits.places else { continue }
      throw shedding.call.violation(
        .backoffHoldsNoPermit,
        """
        n\(proxy) shed \(shedding.call.name) at \(shedding.call.arrivedAt / 1_000) ms, although not all of its \
        \(limits.places) queue slots for n\(node) were taken. \(state.call.name) was in backoff at that time, \
        and must not count as queued.
        """, proxy: proxy, at: shedding.call.arrivedAt)
    }
  }

  private func requirePlaces(for count: Int, _ call: ProxyModel.Call, at time: Int) throws(Violation) {
    guard count > limits.places else { return }
    throw call.violation(
      .boundedWaitQueue,
      """
      n\(proxy) has \(limits.places) queue slots for n\(node), but \(count) calls were waiting for a permit at \
      \(time / 1_000) ms, including \(call.name).
      """, proxy: proxy, at: time)
  }
}
