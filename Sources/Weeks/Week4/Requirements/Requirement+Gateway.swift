import Checkers

extension Requirement {
  /// The requirements of stage 4C.
  static let ofGateway: [Requirement] = [
    .pageTimeLimit, .noCorruptedData, .sectionMatchesUser, .cachedDataMarked, .cachedDataExpires,
    .cacheFallback, .cacheHoldsNewest, .parallelFetch, .healthySectionsFresh, .instanceFailover,
    .partIsolation, .failingInstancesAreSkipped, .recoveredInstanceUsed, .pagesCompleteAgain,
    .gatewayObjectives,
  ]

  static let pageTimeLimit: Requirement = Requirement(
    "page-time-limit", stage: "4C", title: "Pages are served within the time limit",
    sentence: """
      The gateway must reply within the time limit even if services fail. It can show a section as \
      cached or missing.
      """)

  static let noCorruptedData: Requirement = Requirement(
    "no-corrupted-data", stage: "4C", title: "Corrupted data is never shown",
    sentence: """
      A piece whose digest does not match its text is corrupted. Treat it as a failure: retry, or show \
      the cached piece.
      """)

  static let sectionMatchesUser: Requirement = Requirement(
    "section-matches-user", stage: "4C", title: "Sections match their user and part",
    sentence: """
      Each section must show what a service returned for this part and this user, never data from \
      another part or user.
      """)

  static let cachedDataMarked: Requirement = Requirement(
    "cached-data-marked", stage: "4C", title: "Cached data is marked as cached",
    sentence: """
      A section is `.fresh` only if the service returned it after the page was requested. Mark older \
      data as `.kept` (cached).
      """)

  static let cachedDataExpires: Requirement = Requirement(
    "cached-data-expires", stage: "4C", title: "Cached data expires",
    sentence: """
      A cached piece must not be shown once it is older than the maximum age. Report the section as \
      missing instead.
      """)

  static let cacheFallback: Requirement = Requirement(
    "cache-fallback", stage: "4C", title: "Unavailable parts come from the cache",
    sentence: """
      When no instance of a service responds correctly, the page must show the cached piece, unless that \
      has expired.
      """)

  static let cacheHoldsNewest: Requirement = Requirement(
    "cache-holds-newest", stage: "4C", title: "The cache holds the newest piece",
    sentence: """
      When a page falls back to the cache, it must show the most recent piece, so that the user's data \
      does not go back in time.
      """)

  static let parallelFetch: Requirement = Requirement(
    "parallel-fetch", stage: "4C", title: "Parts are fetched in parallel",
    sentence: """
      The gateway must request all parts at once, so that a page takes only as long as its slowest part.
      """)

  static let healthySectionsFresh: Requirement = Requirement(
    "healthy-sections-fresh", stage: "4C", title: "Healthy services give fresh sections",
    sentence: """
      While all instances are healthy, every section must be fresh. The cache is only a fallback for \
      failures.
      """)

  static let instanceFailover: Requirement = Requirement(
    "instance-failover", stage: "4C", title: "Requests fail over to the healthy instance",
    sentence: """
      When one instance of a service fails or is slow, the gateway must try the other one while the page \
      still has time.
      """)

  static let partIsolation: Requirement = Requirement(
    "part-isolation", stage: "4C", title: "A failing part does not affect the others",
    sentence: "Parts whose services are healthy must be fresh, even when another part's service is down.")

  static let failingInstancesAreSkipped: Requirement = Requirement(
    "failing-instances-are-skipped", stage: "4C", kind: .budget, title: "Failing instances are skipped",
    sentence: """
      Use a circuit breaker per instance, so that the gateway stops calling an instance that keeps \
      failing.
      """)

  static let recoveredInstanceUsed: Requirement = Requirement(
    "recovered-instance-used", stage: "4C", title: "A recovered instance is used again",
    sentence: """
      The gateway may skip a failing instance only for a limited time. It must then try it again, and \
      use it if it has recovered.
      """)

  static let pagesCompleteAgain: Requirement = Requirement(
    "pages-complete-again", stage: "4C", kind: .progress, title: "No progress: parts stay missing",
    sentence: """
      When all instances are running again and the network has no faults, the gateway must serve \
      complete pages again.
      """)

  static let gatewayObjectives: Requirement = Requirement(
    "gateway-objectives", stage: "4C", kind: .budget, title: "The gateway meets its service objectives",
    sentence: """
      Over all seeds together, pages must be complete, fresh and fast, without too many requests to the \
      services.
      """)
}
