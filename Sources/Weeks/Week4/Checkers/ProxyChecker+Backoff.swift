import Checkers
import LabKit
import Runner
import Workloads

/// Checks of the waits before retries.
extension ProxyChecker {
  /// Calls that failed twice, at first all at the same instant, must be retried after random and growing waits.
  func requireSpreadRetries(of names: [String]) throws {
    let begun = rules.arrivals(of: names, attempt: 1).filter { $0 < 500_000 }
    guard begun.count == names.count else {
      throw violation(
        .backoffHoldsNoPermit,
        """
        \(names.count) simultaneous calls each fail immediately, but only \(begun.count) were attempted \
        within 500 ms. There are \(settings.permits) permits, and a call must not hold one while it waits \
        for its retry.
        """, atProxy: ProxyClients.front, calls: Array(names.prefix(1)))
    }
    let retries = rules.arrivals(of: names, attempt: 2).sorted()
    guard retries.count == names.count else {
      throw violation(
        .retryableFailuresRetried,
        """
        \(names.count) calls failed at the same instant, and \(names.count - retries.count) of them were \
        never retried, although they had time left and the reserve allowed \(settings.retryReserve) \
        retries.
        """, atProxy: ProxyClients.front, calls: names.filter { rules.arrivals(of: [$0], attempt: 2).isEmpty }
      )
    }
    let busiest = retries.map { first in retries.count { (first..<first + 100_000).contains($0) } }.max() ?? 0
    guard busiest * 100 <= ProxyBounds.busiestPercent * retries.count else {
      throw violation(
        .retryJitter,
        """
        \(names.count) calls failed at the same instant, and \(busiest) of their first retries arrived \
        within one 100 ms window. Each must wait a random time of up to \(settings.backoffMilliseconds) \
        ms.
        """, atProxy: ProxyClients.front)
    }
    let (first, second) = (rules.waits(beforeRetry: 1), rules.waits(beforeRetry: 2))
    // A message there and back, and the wait for a permit.
    let slack = 100_000
    guard let shortest = first.min(), shortest <= settings.backoffMilliseconds * 250 + slack else {
      throw violation(
        .fullJitter,
        """
        The shortest backoff among \(first.count) first retries was \((first.min() ?? 0) / 1_000) ms. \
        Choose each backoff at random from the whole range, 0 to \(settings.backoffMilliseconds) ms.
        """, atProxy: ProxyClients.front)
    }
    guard let longest = first.max(), longest <= settings.backoffMilliseconds * 1_000 + slack else {
      throw violation(
        .exponentialBackoff.headed("Backoff stays within its upper limit"),
        """
        A first retry arrived \((first.max() ?? 0) / 1_000) ms after the failed attempt, but the first \
        backoff must be at most \(settings.backoffMilliseconds) ms.
        """, atProxy: ProxyClients.front)
    }
    guard let longer = second.max(), longer > settings.backoffMilliseconds * 1_000 + slack,
      longer <= settings.longestBackoffMilliseconds * 1_000 + slack
    else {
      throw violation(
        .exponentialBackoff,
        """
        The longest backoff among \(second.count) second retries was \((second.max() ?? 0) / 1_000) ms. \
        Choose the second backoff at random from 0 to \
        \(min(2 * settings.backoffMilliseconds, settings.longestBackoffMilliseconds)) ms.
        """, atProxy: ProxyClients.front)
    }
  }

  /// Later retries must be spread out too.
  func requireSpreadWaits(beforeRetries retries: ClosedRange<Int>) throws {
    for retry in retries {
      let waits = rules.waits(beforeRetry: retry)
      let busiest = waits.map { first in waits.count { (first..<first + 100_000).contains($0) } }.max() ?? 0
      guard waits.count >= 50, busiest * 100 > ProxyBounds.busiestPercent * waits.count else { continue }
      throw violation(
        .fullJitter,
        """
        Before retry \(retry), \(busiest) of \(waits.count) calls waited for the same time, to within 100 \
        ms. Apply the maximum of \(settings.longestBackoffMilliseconds) ms first, and then draw the wait \
        from the whole range.
        """, atProxy: ProxyClients.front)
    }
  }

  /// The waits before each retry must reach both ends of their range, from 0 to its limit.
  func requireFullJitter(ofCalls sampleSize: Int, limits: [Int], after failure: Manner.Outcome, at proxy: Int)
    throws
  {
    for (index, limit) in limits.enumerated() {
      let timeout = failure == .isSilent ? settings.attemptMilliseconds : 0
      let waits = rules.waits(beforeRetry: index + 1).map { max(0, $0 / 1_000 - timeout) }
      guard waits.count == sampleSize, let shortest = waits.min(), let longest = waits.max() else { continue }
      let isTooShort = longest < limit * 7 / 10 - 10
      guard isTooShort || shortest > limit * 3 / 10 + 40 else { continue }
      throw violation(
        isTooShort ? .exponentialBackoff : .fullJitter,
        """
        The backoff before retry \(index + 1) must be drawn from 0 to \(limit) ms, but all \(waits.count) calls \
        waited between \(shortest) and \(longest) ms. \(failure.outageDescription).
        """, atProxy: proxy)
    }
  }
}
