import Checkers

extension Requirement {
  /// The requirements of stage 4A.
  static let ofBreaker: [Requirement] = [
    .openBreakerRejects, .closedBreakerAdmits, .halfOpenAdmitsProbe, .oneProbeAtATime, .rejectedCallNotSent,
    .oneRequestPerCall, .immediateAdmission, .replyMatchesOutcome, .unsentCallRejected, .callTimeout,
    .settingsAcknowledged, .settingsReply,
  ]

  static let openBreakerRejects: Requirement = Requirement(
    "open-breaker-rejects", stage: "4A", title: "An open breaker rejects every call",
    source: "Nygard, 2018, chapter 5",
    sentence: """
      A breaker must open as soon as its limit is reached or a probe fails, and then reject every call \
      until its open period ends. Errors, timeouts and slow calls are failures.
      """)

  static let closedBreakerAdmits: Requirement = Requirement(
    "closed-breaker-admits", stage: "4A", title: "A closed breaker admits every call",
    source: "Nygard, 2018, chapter 5",
    sentence: """
      A breaker must admit calls until failures reach its threshold. Only calls to its own service, made \
      since it last closed, count.
      """)

  static let halfOpenAdmitsProbe: Requirement = Requirement(
    "half-open-admits-probe", stage: "4A", title: "A half-open breaker admits a probe",
    source: "Nygard, 2018, chapter 5",
    sentence: """
      After the open period, the breaker must admit the next call as a probe, and continue until enough \
      probes succeed or one fails.
      """)

  static let oneProbeAtATime: Requirement = Requirement(
    "one-probe-at-a-time", stage: "4A", title: "One probe at a time", source: "Nygard, 2018, chapter 5",
    sentence: """
      While a probe is in flight, a half-open breaker must reject all other calls, so that a recovering \
      service is not flooded.
      """)

  static let rejectedCallNotSent: Requirement = Requirement(
    "rejected-call-not-sent", stage: "4A", title: "A rejected call is never sent",
    sentence: """
      A rejected call must not reach the service, because the client takes a rejection to mean that \
      nothing happened.
      """)

  static let oneRequestPerCall: Requirement = Requirement(
    "one-request-per-call", stage: "4A", title: "One request per admitted call",
    sentence: """
      An admitted call must be sent exactly once, to the service that it names. Retries belong to stage \
      4B.
      """)

  static let immediateAdmission: Requirement = Requirement(
    "immediate-admission", stage: "4A", title: "Calls are admitted or rejected immediately",
    sentence: """
      The handler that receives a call must either send it or reject it. A breaker fails fast, so it \
      never queues calls.
      """)

  static let replyMatchesOutcome: Requirement = Requirement(
    "reply-matches-outcome", stage: "4A", title: "The reply matches the service's outcome",
    sentence: """
      The client must get the service's reply to this particular call. Report a timeout only after the \
      timeout has expired.
      """)

  static let unsentCallRejected: Requirement = Requirement(
    "unsent-call-rejected", stage: "4A", title: "The reply matches the service's outcome",
    heading: "A call that is not sent is rejected",
    sentence: """
      If the caller does not send a call to its service, it must reply `.rejected`, because every other \
      reply reports an outcome.
      """)

  static let callTimeout: Requirement = Requirement(
    "call-timeout", stage: "4A", title: "Calls end by their timeout",
    sentence: """
      The client must get a reply as soon as the service replies, and at the latest when the call's \
      timeout expires.
      """)

  static let settingsAcknowledged: Requirement = Requirement(
    "settings-acknowledged", stage: "4A", title: "Settings are acknowledged immediately",
    sentence: "A node must reply `.inUse` in the handler that receives `.use(settings)`.")

  static let settingsReply: Requirement = Requirement(
    "settings-reply", stage: "4A", title: "The answer fits the request",
    sentence: "The reply to `.use(settings)` must be `.inUse`, and a call must never get that reply.")
}
