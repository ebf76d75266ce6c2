/// What can be known from outside about one call at one proxy. Times are in microseconds.
///
/// A proxy may handle timers in ticks, so questions about time have a "surely" and a "possibly" form.
final class ProxyCallState {
  final class Attempt {
    let sentAt: Int
    let timeoutAt: Int
    var response: (kind: ProxyModel.Response, at: Int)?
    /// Whether the budget may have been empty between its failure and the last moment for its retry.
    var mayLackBudget: Bool = false
    /// Whether the queue may have been full in that time.
    var mayLackPlace: Bool = false
    /// Whether a permit was free after its longest possible backoff.
    var hasMissedRetry: Bool = false

    init(sentAt: Int, timeoutAt: Int) { (self.sentAt, self.timeoutAt) = (sentAt, timeoutAt) }
  }

  /// How and when the latest attempt failed.
  struct Failure {
    let attempt: Attempt
    /// When the proxy may have noticed.
    let times: ClosedRange<Int>
    let isPossiblySafe: Bool
    let isSurelySafe: Bool
    /// The end of the longest backoff that may follow.
    let retryDueAt: Int
  }

  /// How late a proxy may react to anything.
  static let tick: Int = 1_000
  /// How late a timeout or the end of a backoff may be, for which the handout sets no precision.
  static let timerSlack: Int = 20_000
  /// A proxy need not start an attempt with less time left.
  static let minUsefulTime: Int = 40_000

  let call: ProxyModel.Call
  private(set) var attempts: [Attempt] = []
  /// Whether a final response has arrived. If it was late, the proxy may use or ignore it.
  var hasResult: Bool = false
  /// The upper limit of the backoff after the latest attempt.
  private(set) var maxBackoff: Int = 0

  init(_ call: ProxyModel.Call) { self.call = call }

  /// When the proxy has surely ended the call.
  var expiresAt: Int { call.deadline + 3 * Self.tick }
  var lastUsefulTime: Int { call.deadline - Self.minUsefulTime }

  func addAttempt(at time: Int, _ limits: ProxyModel.Limits) {
    maxBackoff = min(limits.maxBackoff, limits.backoff << min(attempts.count, 20))
    attempts.append(Attempt(sentAt: time, timeoutAt: time + limits.attempt))
  }

  func isSurelyInFlight(at time: Int) -> Bool {
    guard let attempt = attempts.last, attempt.response == nil, !hasResult else { return false }
    return time < min(attempt.timeoutAt - Self.tick, call.deadline - 3 * Self.tick)
  }

  /// Until when an attempt possibly holds its permit. It may keep it after a late answer has ended its call.
  func permitEnd(of attempt: Attempt) -> Int {
    min(attempt.timeoutAt + Self.timerSlack, expiresAt, attempt.response.map { $0.at + Self.tick } ?? .max)
  }

  /// Nil unless the latest attempt has possibly failed by then.
  func failure(at time: Int) -> Failure? {
    guard let attempt = attempts.last else { return nil }
    var times = attempt.timeoutAt - Self.tick...attempt.timeoutAt + Self.timerSlack
    var isInTime = false
    if let (kind, at) = attempt.response, at < times.lowerBound {
      guard kind != .final else { return nil }
      (times, isInTime) = (at...at, true)
    }
    guard time >= times.lowerBound else { return nil }
    let wasBusy = attempt.response?.kind == .busy
    return Failure(
      attempt: attempt, times: times, isPossiblySafe: call.isRepeatable || wasBusy,
      isSurelySafe: call.isRepeatable || wasBusy && isInTime,
      retryDueAt: times.upperBound + maxBackoff + Self.timerSlack)
  }
}
