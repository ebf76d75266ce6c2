import Checkers
import LabKit

/// Checks one proxy's timeouts, retries, budget and bulkheads at each of its events. Times are in microseconds.
///
/// It needs every message that the proxy sends and receives, in order, and allows every choice that the handout leaves open.
package final class ProxyModel {
  /// The proxy's settings.
  package struct Limits {
    let attempt: Int
    let backoff: Int
    let maxBackoff: Int
    let permits: Int
    let places: Int
  }

  /// A call as it reaches the proxy.
  package struct Call {
    let name: String
    let arrivedAt: Int
    let deadline: Int
    /// The node that its attempts go to.
    let next: Int
    let isRepeatable: Bool

    /// Creates a call.
    package init(name: String, arrivedAt: Int, timeLeft: Int, next: Int, isRepeatable: Bool) {
      (self.name, self.arrivedAt, deadline) = (name, arrivedAt, arrivedAt + timeLeft)
      (self.next, self.isRepeatable) = (next, isRepeatable)
    }

    func violation(_ requirement: Requirement, _ seen: Text, proxy: Int, at time: Int) -> Violation {
      Violation(
        requirement, seen: seen, subjects: [Subject(.request, name)], nodes: [NodeID(proxy), NodeID(next)],
        witnesses: [.event(node: NodeID(proxy), microseconds: time)])
    }
  }

  /// The response to an attempt. An answer, a refusal and another proxy's "given up" are final.
  package enum Response { case final, failure, busy }

  /// What the proxy tells a call's sender. A result is an answer or a refusal.
  package enum Ending { case result, givenUp, shed }

  /// What happens at the proxy. A call's attempts are counted from 0.
  package enum Event {
    case arrived(Call)
    case sent(call: String)
    case received(Response, call: String, attempt: Int)
    case ended(Ending, call: String)
  }

  private let proxy: Int
  private let limits: Limits
  private var budget: RetryBudgetModel
  private var bulkheads: [(node: Int, model: BulkheadModel)] = []
  /// The calls that have not ended.
  private var states: [String: ProxyCallState] = [:]
  private var lastEventAt: Int = 0

  /// Creates the model of an idle proxy. Unless it is new, its budget is unknown.
  package init(proxy: Int, _ settings: ProxySettings, isNew: Bool = true) {
    self.proxy = proxy
    limits = Limits(
      attempt: settings.attemptMilliseconds * 1_000, backoff: settings.backoffMilliseconds * 1_000,
      maxBackoff: settings.longestBackoffMilliseconds * 1_000, permits: settings.permits,
      places: settings.places)
    budget = RetryBudgetModel(reserve: settings.retryReserve, percent: settings.retryPercent, isFull: isNew)
  }

  /// Checks the next event, and the time before it.
  package func see(_ event: Event, at time: Int) throws(Violation) {
    try pass(to: time)
    switch event {
    case .arrived(let call):
      let state = ProxyCallState(call)
      states[call.name] = state
      bulkhead(of: state).add(state)
      budget.addCall(at: time)
    case .sent(let name):
      if let state = states[name] { try send(state, at: time) }
    case .received(let response, let name, let index):
      guard let state = states[name], state.attempts.indices.contains(index) else { return }
      state.attempts[index].response = (response, time)
      if response == .final { state.hasResult = true }
    case .ended(let ending, let name):
      if let state = states[name] { try end(state, ending, at: time) }
    }
  }

  private func bulkhead(of state: ProxyCallState) -> BulkheadModel {
    if let known = bulkheads.first(where: { $0.node == state.call.next }) { return known.model }
    let model = BulkheadModel(proxy: proxy, node: state.call.next, limits)
    bulkheads.append((state.call.next, model))
    return model
  }

  private func pass(to time: Int) throws(Violation) {
    var unpaid: [ProxyCallState.Attempt] = []
    for (_, bulkhead) in bulkheads {
      for state in bulkhead.calls {
        if let failure = state.failure(at: time), failure.isPossiblySafe { unpaid.append(failure.attempt) }
      }
    }
    if !budget.covers(retries: unpaid.count) {
      // A budget that runs out after a retry was missed does not excuse that.
      for attempt in unpaid where !attempt.hasMissedRetry { attempt.mayLackBudget = true }
    }
    for (_, bulkhead) in bulkheads { try bulkhead.pass(from: lastEventAt, to: time) }
    lastEventAt = time
    // A response to another proxy cannot be identified if it arrives after that proxy's deadline.
    for (_, bulkhead) in bulkheads {
      for state in bulkhead.calls where time > state.expiresAt {
        if state.attempts.isEmpty { budget.discountShedCall() }
        try end(state, .givenUp, at: state.expiresAt)
      }
    }
  }

  private func send(_ state: ProxyCallState, at time: Int) throws(Violation) {
    if let previous = state.attempts.last {
      guard let failure = state.failure(at: time) else {
        guard let (_, finishedAt) = previous.response else { throw endedEarly(previous, of: state, at: time) }
        throw state.call.violation(
          .finishedCallNotRetried,
          """
          n\(proxy) received a final response for \(state.call.name) at \(finishedAt / 1_000) ms, but sent \
          another attempt at \(time / 1_000) ms.
          """, proxy: proxy, at: time)
      }
      try retry(state, after: failure, at: time)
    }
    state.addAttempt(at: time, limits)
    try bulkhead(of: state).takePermit(for: state, at: time)
  }

  private func retry(_ state: ProxyCallState, after failure: ProxyCallState.Failure, at time: Int)
    throws(Violation)
  {
    let call = state.call
    budget.charge()
    if let excess = budget.addRetry(afterFailureAt: failure.times.lowerBound) {
      throw call.violation(
        .retryBudget,
        """
        From \(excess.since / 1_000) ms to \(time / 1_000) ms, n\(proxy) received \(excess.calls) calls, so \
        even a full budget allows at most \(excess.allowed) retries. It sent \(excess.retries), the last one \
        for \(call.name).
        """, proxy: proxy, at: time)
    }
    guard failure.isSurelySafe, !failure.attempt.mayLackBudget else { return }
    if failure.attempt.hasMissedRetry {
      throw call.violation(
        .exponentialBackoff.headed("Backoff stays within its upper limit"),
        """
        \(description(of: failure, state)) The backoff must be at most \(state.maxBackoff / 1_000) ms, but \
        n\(proxy) retried only at \(time / 1_000) ms, although a permit was free earlier.
        """, proxy: proxy, at: time)
    }
    try bulkhead(of: state).requirePlace(for: call, since: failure.retryDueAt)
  }

  private func end(_ state: ProxyCallState, _ ending: Ending, at time: Int) throws(Violation) {
    states[state.call.name] = nil
    bulkhead(of: state).remove(state)
    // An attempt's timer may end at the deadline, and the proxy may pay before it looks at the time.
    let isCutOff =
      ending == .givenUp && state.call.isRepeatable && !state.attempts.isEmpty && !state.hasResult
    if isCutOff || state.failure(at: time)?.isPossiblySafe == true { budget.charge() }
    switch ending {
    case .result: return
    case .shed:
      budget.discountShedCall()
      try bulkhead(of: state).requireFull(for: state.call, at: time)
    case .givenUp:
      // A proxy that does not use a service's late answer must continue as if it had not arrived.
      let hasFailedAtService =
        ProxyClients.services.contains(state.call.next) && state.failure(at: time) != nil
      if !state.hasResult || hasFailedAtService { try requireReasonToGiveUp(state, at: time) }
    }
  }

  private func requireReasonToGiveUp(_ state: ProxyCallState, at time: Int) throws(Violation) {
    let (call, isEarly) = (state.call, time < state.lastUsefulTime)
    guard let failure = state.failure(at: time) else {
      guard isEarly else { return }
      if let attempt = state.attempts.last { throw endedEarly(attempt, of: state, at: time) }
      throw call.violation(
        .healthyCallsSucceed.headed("A proxy gives up early only after a failure"),
        """
        n\(proxy) gave up on \(call.name) at \(time / 1_000) ms without an attempt, although the deadline was \
        at \(call.deadline / 1_000) ms. If there is no room for a new call, shed it instead.
        """, proxy: proxy, at: time)
    }
    let attempt = failure.attempt
    // Only the proxy next to a service has to retry.
    guard ProxyClients.services.contains(call.next), failure.isSurelySafe, !attempt.mayLackBudget,
      !attempt.mayLackPlace, failure.retryDueAt < state.lastUsefulTime, isEarly || attempt.hasMissedRetry
    else { return }
    throw call.violation(
      .retryableFailuresRetried,
      """
      \(description(of: failure, state)) A retry was safe, the budget covered it, the queue had room, and the \
      deadline was at \(call.deadline / 1_000) ms. n\(proxy) did not retry.
      """, proxy: proxy, at: attempt.response?.at ?? time)
  }

  private func endedEarly(_ attempt: ProxyCallState.Attempt, of state: ProxyCallState, at time: Int)
    -> Violation
  {
    state.call.violation(
      .attemptLastsUntilTimeout,
      """
      Attempt \(state.attempts.count) of \(state.call.name) was sent at \(attempt.sentAt / 1_000) ms, with a \
      timeout of \(limits.attempt / 1_000) ms. n\(proxy) treated it as failed at \(time / 1_000) ms, although \
      it had no response yet.
      """, proxy: proxy, at: time)
  }

  private func description(of failure: ProxyCallState.Failure, _ state: ProxyCallState) -> Text {
    let (number, name) = (state.attempts.count, state.call.name)
    return failure.times.count == 1
      ? "Attempt \(number) of \(name) failed at \(failure.times.lowerBound / 1_000) ms."
      : "Attempt \(number) of \(name) timed out at \(failure.attempt.timeoutAt / 1_000) ms."
  }
}
