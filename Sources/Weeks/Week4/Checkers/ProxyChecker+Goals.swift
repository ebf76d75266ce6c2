import Checkers
import LabKit
import Runner
import Workloads

/// What the scenarios require of calls that have had their time.
extension ProxyChecker {
  /// As many simultaneous calls as there are permits and queue slots must all be served.
  func requireAnswered(_ names: [String], by service: Int) throws {
    guard let name = names.first(where: { rules.ending(of: $0) != .answered }) else { return }
    throw violation(
      .permitsReleased,
      """
      With the service healthy and nothing else in flight, \(settings.permits) permits and \
      \(settings.places) queue slots must serve \(names.count) simultaneous calls to \
      \(ProxyClients.names[service]). \(name) was not answered within 4000 ms. Look for a leaked permit.
      """, atProxy: ProxyClients.front, calls: [name])
  }

  /// Nearly all calls that could succeed must be answered.
  func requireRetries(of attainable: [String], at proxy: Int) throws {
    let answered = attainable.count { rules.ending(of: $0) == .answered }
    guard answered * 100 < attainable.count * ProxyBounds.answeredPercent else { return }
    let names = attainable.filter { rules.ending(of: $0) != .answered }
    throw violation(
      .retryableFailuresRetried,
      """
      \(attainable.count) calls could have succeeded, with retries where needed, but only \(answered) \
      did. Unanswered calls include \(names.prefix(3).joined(separator: ", ")).
      """, atProxy: proxy, calls: names)
  }

  func requireAnswer(
    to name: String, afterFailures failures: Int, withinMilliseconds limit: Int, longestBackoff: Int
  ) throws {
    guard rules.ending(of: name) == .answered else {
      throw violation(
        .retryableFailuresRetried,
        """
        \(name) would have succeeded after \(failures) failed attempts. It was not answered, although it \
        had \(limit / 1_000) s, a backoff of at most \(longestBackoff) ms and enough \
        retry budget.
        """, atProxy: ProxyClients.back, calls: [name])
    }
  }

  /// Checks how many attempts 200 failing calls have caused.
  func requireNoAmplification(attempts: Int, during outage: Manner.Outcome) throws {
    guard attempts <= 200 * ProxyBounds.attemptsPercent / 100 else {
      throw violation(
        .noRetryAmplification,
        """
        During an outage, 200 calls through two proxies may cause at most \
        \(200 * ProxyBounds.attemptsPercent / 100) attempts, but users received \(attempts). \
        \(outage.outageDescription).
        """, atProxy: ProxyClients.back)
    }
  }

  func requireAnswersAfterRecovery(to names: [String]) throws {
    guard let name = names.first(where: { rules.ending(of: $0) != .answered }) else { return }
    throw violation(
      .recoveredServiceAnswers,
      "The users service has recovered, but \(name) was not answered.", atProxy: ProxyClients.front,
      calls: [name])
  }

  /// A call to the idle service must not wait behind those to the faulty one.
  func requireIsolation(of call: String, from faulty: Int, at proxy: Int) throws {
    guard rules.ending(of: call) != .answered else { return }
    throw violation(
      .bulkheadIsolation,
      """
      \(ProxyClients.names[1 - faulty]) is idle and replies immediately, but \(call) was not answered \
      within 60 ms. Check whether it waited behind calls to the faulty service, \
      \(ProxyClients.names[faulty]).
      """, atProxy: proxy, calls: [call])
  }
}

extension Manner.Outcome {
  /// What a service did during an outage of this kind.
  var outageDescription: Text {
    switch self {
    case .isSilent: "The service ignored every attempt"
    case .isBusy: "The service replied busy to every attempt"
    default: "The service failed every attempt"
    }
  }
}
