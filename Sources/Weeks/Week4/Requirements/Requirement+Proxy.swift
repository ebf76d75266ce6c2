import Checkers

extension Requirement {
  /// The requirements of stage 4B.
  static let ofProxy: [Requirement] = [
    .callForwardedUnchanged, .callForwardedWithPass, .deadlinePropagation, .noAttemptAfterDeadline,
    .replyByDeadline, .serviceReplyPassedOn, .finishedCallNotRetried, .nonIdempotentAtMostOnce, .retryBudget,
    .noRetryAmplification, .retryJitter, .fullJitter, .exponentialBackoff, .retryableFailuresRetried,
    .healthyCallsSucceed, .recoveredServiceAnswers, .permitLimit, .boundedWaitQueue, .shedOnlyWhenFull,
    .acceptedCallNotShed, .backoffHoldsNoPermit, .permitsReleased, .bulkheadIsolation,
    .attemptLastsUntilTimeout,
  ]

  static let callForwardedUnchanged: Requirement = Requirement(
    "call-forwarded-unchanged", stage: "4B", title: "Calls are forwarded unchanged",
    sentence: """
      The service must receive the client's question, repetition mode and idempotency key unchanged, \
      with an empty remaining route.
      """)

  static let callForwardedWithPass: Requirement = Requirement(
    "call-forwarded-with-pass", stage: "4B", title: "Calls are forwarded unchanged",
    heading: "A forwarded call carries its remaining time",
    sentence: """
      A proxy must send each attempt as `.pass`, because only that message carries the call's time left \
      and repetition mode.
      """)

  static let deadlinePropagation: Requirement = Requirement(
    "deadline-propagation", stage: "4B", title: "Deadlines are propagated",
    sentence: """
      A proxy must forward each call with the time that remains: the time left when it arrived, minus \
      the time spent at this proxy.
      """)

  static let noAttemptAfterDeadline: Requirement = Requirement(
    "no-attempt-after-deadline", stage: "4B", title: "No attempt starts after the deadline",
    sentence: """
      A proxy must not send an attempt after the call's deadline, because the client is no longer \
      waiting and the work is wasted.
      """)

  static let replyByDeadline: Requirement = Requirement(
    "reply-by-deadline", stage: "4B", title: "Clients get a reply by the deadline",
    sentence: """
      When a call's deadline passes, the proxy must reply to the client, even if an attempt is still in \
      flight.
      """)

  static let serviceReplyPassedOn: Requirement = Requirement(
    "service-reply-passed-on", stage: "4B", title: "The reply matches the service's outcome",
    sentence: """
      A proxy must pass on the service's answer or refusal for this particular call if it arrives in \
      time, and never report one that the service did not send.
      """)

  static let finishedCallNotRetried: Requirement = Requirement(
    "finished-call-not-retried", stage: "4B", title: "A finished call is not retried",
    sentence: """
      Once a call has been answered, refused or given up, the proxy must send no more attempts, because \
      they only add load.
      """)

  static let nonIdempotentAtMostOnce: Requirement = Requirement(
    "non-idempotent-at-most-once", stage: "4B", title: "Non-idempotent calls run at most once",
    sentence: """
      Retry a non-repeatable call only after a busy reply. After a failure or a timeout, the service may \
      already have executed it.
      """)

  static let attemptLastsUntilTimeout: Requirement = Requirement(
    "attempt-lasts-until-timeout", stage: "4B", title: "An attempt lasts until its response or timeout",
    sentence: """
      A proxy may retry or give up early only after the call's latest attempt has failed or timed out. The \
      failure or timer of an earlier attempt does not end it.
      """)

  static let retryBudget: Requirement = Requirement(
    "retry-budget", stage: "4B", title: "Retries stay within the retry budget",
    sentence: """
      A proxy must not send more retries than its initial reserve plus what incoming calls have added to \
      the budget.
      """)

  static let noRetryAmplification: Requirement = Requirement(
    "no-retry-amplification", stage: "4B", title: "Retries do not multiply",
    sentence: """
      Only the proxy next to the failing service may retry, and only within its budget. The budget must \
      never grow beyond the reserve.
      """)

  static let retryJitter: Requirement = Requirement(
    "retry-jitter", stage: "4B", title: "Retries are spread out by jitter",
    sentence: """
      Each retry must wait a random time, so that calls that fail together do not all hit the service \
      again at the same instant.
      """)

  static let fullJitter: Requirement = Requirement(
    "full-jitter", stage: "4B", title: "Retries are spread out by jitter",
    heading: "Backoff is drawn from the whole range",
    sentence: """
      Each backoff must be drawn at random from the whole range between 0 and its upper limit, also once \
      that limit has reached the maximum.
      """)

  static let exponentialBackoff: Requirement = Requirement(
    "exponential-backoff", stage: "4B", title: "Backoff grows exponentially",
    sentence: """
      The upper limit of the random backoff must start at the configured value and double with each \
      retry, up to the maximum.
      """)

  static let retryableFailuresRetried: Requirement = Requirement(
    "retryable-failures-retried", stage: "4B", title: "Retryable failures are retried",
    sentence: """
      After a failed attempt, a call that is safe to repeat must be retried as long as its deadline and \
      the retry budget allow.
      """)

  static let healthyCallsSucceed: Requirement = Requirement(
    "healthy-calls-succeed", stage: "4B", title: "Calls to a healthy service succeed",
    sentence: "A proxy may give up on a call before its deadline only if an attempt has failed.")

  static let recoveredServiceAnswers: Requirement = Requirement(
    "recovered-service-answers", stage: "4B", title: "Calls to a healthy service succeed",
    heading: "Calls to a recovered service succeed",
    sentence: """
      Once a service has recovered from an outage, every new call to it must be answered, even if the \
      retry budget is empty.
      """)

  static let permitLimit: Requirement = Requirement(
    "permit-limit", stage: "4B", title: "Attempts in flight never exceed the permits",
    sentence: """
      Each attempt in flight to a node needs one of that node's permits. This limits the load that a \
      proxy can put on the node.
      """)

  static let boundedWaitQueue: Requirement = Requirement(
    "bounded-wait-queue", stage: "4B", title: "The wait queue is bounded",
    sentence: """
      If no permit and no queue slot (`places`) is free, the proxy must shed the call immediately by \
      replying `.overloaded`.
      """)

  static let shedOnlyWhenFull: Requirement = Requirement(
    "shed-only-when-full", stage: "4B", title: "Calls are shed only when the queue is full",
    sentence: "A proxy must accept a call as long as a permit or a queue slot (`places`) is free.")

  static let acceptedCallNotShed: Requirement = Requirement(
    "accepted-call-not-shed", stage: "4B", title: "An accepted call is never shed",
    sentence: """
      A proxy may reply `.overloaded` only when a call arrives, because that reply guarantees that the \
      service never saw the call.
      """)

  static let backoffHoldsNoPermit: Requirement = Requirement(
    "backoff-holds-no-permit", stage: "4B", title: "A call in backoff holds no permit or slot",
    sentence: """
      A call that is waiting for its retry must hold neither a permit nor a queue slot, so that other \
      calls can use them.
      """)

  static let permitsReleased: Requirement = Requirement(
    "permits-released", stage: "4B", title: "Permits are always released",
    sentence: """
      An attempt must release its permit however it ends. Each leaked permit reduces the proxy's \
      capacity permanently.
      """)

  static let bulkheadIsolation: Requirement = Requirement(
    "bulkhead-isolation", stage: "4B", title: "Bulkheads isolate services",
    sentence: "Calls to a healthy service must not wait behind calls to a failing one.",
    advice: "Give each service its own permits and queue.")
}
