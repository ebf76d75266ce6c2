import Checkers
import LabKit
import Runner
import Workloads

/// What the scenarios require of pages that have been served.
extension GatewayChecker {
  /// The open period, a failed request to each instance, and a few pages.
  private static let maxProbeGapMilliseconds: Int = GatewayBounds.restMilliseconds + 300

  /// Requires that a page is entirely fresh, because all services are healthy.
  func requireFresh(_ served: ServedPage) throws {
    guard let part = PagePart.allCases.first(where: { !served.page[$0].isFresh }) else { return }
    throw violation(
      .healthySectionsFresh,
      "All services are healthy, but the \(part) section of a page is not fresh: \(served.page[part].message).",
      about: served.subjects(of: part))
  }

  /// Each part must have been fresh once, although one instance of each service fails.
  func requireNoStaleParts(_ stale: [PagePart], healthySide side: Int, pages: Int, restMilliseconds rest: Int)
    throws
  {
    guard let part = stale.first else { return }
    let (healthy, failing) = (part.instances[side], part.instances[1 - side])
    throw violation(
      .recoveredInstanceUsed,
      """
      \(healthy) has recovered and \(failing) fails, but none of \(pages) pages in \(pages * rest / 1_000) s \
      had a fresh \(part) section. Check whether the breaker of \(healthy) still waits for a probe.
      """, about: [Subject(.member, healthy), Subject(.member, failing)])
  }

  /// The sections of healthy services must be fresh while others are down.
  func requireIsolation(of requests: [SentRequest], from down: [PagePart]) throws {
    for page in requests.compactMap(page(for:)) {
      guard let part = PagePart.allCases.first(where: { !down.contains($0) && !page.page[$0].isFresh }) else {
        continue
      }
      throw violation(
        .partIsolation,
        """
        Both instances of the \(part) service are healthy, but its section is not fresh while another service \
        is down: \(page.page[part].message).
        """, about: page.subjects(of: part))
    }
  }

  /// The violation for a gateway that calls a failing service for every page.
  func neverSkipped(_ part: PagePart, pages: Int) -> Violation {
    violation(
      .failingInstancesAreSkipped,
      """
      Neither instance of the \(part) service returned an intact piece for \(pages) pages in a row, but the \
      gateway called the service for every page. Errors, corrupted pieces and timeouts must all open a breaker.
      """, about: part.instances.map { Subject(.member, $0) })
  }

  /// Each failing instance must be called again after its open period.
  ///
  /// - Parameter timeout: How long the gateway may take to notice a failure.
  func requireProbes(of part: PagePart, since start: Int, timeoutMilliseconds timeout: Int) throws {
    for instance in part.instances {
      let gap = trial.nowMilliseconds - max(start, lastAskedMicroseconds[instance.number, default: 0] / 1_000)
      guard gap > timeout + Self.maxProbeGapMilliseconds else { continue }
      throw violation(
        .recoveredInstanceUsed.headed("A skipped instance is tried again in time"),
        """
        The gateway may skip an instance for at most \(GatewayBounds.restMilliseconds) ms. It has not called \
        \(instance) for \(gap) ms, although the other instance fails too and pages keep arriving.
        """, about: [Subject(.member, instance)])
    }
  }

  /// A page must be fresh, and take no longer than its slowest part.
  func requireParallelFetches(for requests: [SentRequest], serviceMilliseconds times: [Int]) throws {
    for request in requests {
      guard let served = page(for: request) else { continue }
      try requireFresh(served)
      // A gateway may look at its clock once a millisecond.
      let longest = (times.max() ?? 0) * 1_000 + GatewayClients.wayMicroseconds + 1_000
      guard served.at - served.askedAt > longest else { continue }
      throw violation(
        .parallelFetch,
        """
        The services take \(list(verbatim: times.map { "\($0)" })) ms, and a round trip takes at most \
        \(GatewayClients.wayMicroseconds / 1_000) ms, but a page took \((served.at - served.askedAt) / 1_000) \
        ms. Request all parts at once, so that you wait only for the slowest.
        """, about: [Subject(.key, served.user)])
    }
  }

  /// Nearly all sections must be fresh, if one instance of each service was healthy.
  func requireFailover(
    _ sections: [(section: Section, part: PagePart, faulty: Int)],
    freshPercent: Int = GatewayBounds.freshPercent
  ) throws {
    let fresh = sections.count(where: \.section.isFresh)
    guard fresh * 100 < sections.count * freshPercent,
      let (section, part, faulty) = sections.first(where: { !$0.section.isFresh })
    else { return }
    let healthyInstances = part.instances.filter { $0.number != faulty }
    let healthy = list(verbatim: healthyInstances.map { "n\($0.number)" })
    throw violation(
      .instanceFailover,
      """
      Each service had one healthy instance, but only \(fresh) of \(sections.count) sections were \
      fresh. For example, while n\(faulty) was faulty and \(healthy) was healthy, the \(part) section \
      of a page showed: \(section.message).
      """, about: (healthyInstances + [NodeID(faulty)]).map { Subject(.member, $0) })
  }

  func requireCompletePage(among requests: [SentRequest]) throws {
    let pages = requests.compactMap(page(for:))
    let gaps = pages.compactMap { served in
      PagePart.allCases.first { served.page[$0] == .missing }.map(served.subjects)
    }
    guard gaps.count == pages.count else { return }
    throw violation(
      .pagesCompleteAgain,
      """
      Every service has a healthy instance and the faults have ended, but none of \(requests.count) pages for new \
      users was complete.
      """, about: gaps.last ?? [])
  }

  func requireFreshAgain(_ request: SentRequest) throws {
    guard let served = page(for: request),
      let part = PagePart.allCases.first(where: { !served.page[$0].isFresh })
    else { return }
    throw violation(
      .recoveredInstanceUsed,
      """
      All services have been healthy for more than \(GatewayBounds.restMilliseconds) ms and four more \
      pages were requested, but the \(part) section is still not fresh: \(served.page[part].message).
      """, about: served.subjects(of: part))
  }

  /// While a service is down, its section must show the newest piece that an earlier page has shown.
  func requireCached(
    _ served: ServedPage, whileDown down: PagePart, after shown: GatewayRules.Shown?
  ) throws {
    if let part = PagePart.allCases.first(where: { $0 != down && !served.page[$0].isFresh }) {
      throw violation(
        .partIsolation,
        """
        Only the \(down) service is failing, but the \(part) section of a page is not fresh either: \
        \(served.page[part].message).
        """, about: served.subjects(of: part))
    }
    guard let shown else { return }
    switch served.page[down] {
    case .fresh: return
    case .kept(let text):
      trial.reachSituation()
      guard let time = rules.time(of: text), time < shown.askedAt else { return }
      throw violation(
        .cacheHoldsNewest,
        """
        The \(down) service is failing, and a page shows the cached \"\(text)\". An earlier page already \
        showed a newer piece, \"\(shown.text)\".
        """, about: [Subject(.value, shown.text), Subject(.value, text), Subject(.key, served.user)])
    case .missing:
      let age = served.at - shown.askedAt
      guard age < (GatewayBounds.keptSeconds - 1) * 1_000_000 else { return }
      throw violation(
        .cacheFallback,
        """
        The \(down) service is failing and its section is missing, although a page requested \(age / 1_000) \
        ms earlier showed \"\(shown.text)\". That piece should be in the cache.
        """, about: [Subject(.value, shown.text), Subject(.key, served.user)])
    }
  }
}
