/// The properties that week 4 judges, each as a rule in a sentence: what a student reads beside the run that broke it.
enum ChaosRuleBook {
  static let sentences: [String: String] = [
    // 4A
    "An open breaker rejects every call":
      "From the failure that opens a breaker until its open period ends, it must reject every "
      + "call, so that the service can recover.",
    "A closed breaker admits every call":
      "A breaker must admit calls until failures reach its threshold. Only calls to its own "
      + "service, made since it last closed, count.",
    "A half-open breaker admits a probe":
      "After the open period, the breaker must admit the next call as a probe, and continue until "
      + "enough probes succeed or one fails.",
    "One probe at a time":
      "While a probe is in flight, a half-open breaker must reject all other calls, so that a "
      + "recovering service is not flooded.",
    "A rejected call is never sent":
      "A rejected call must not reach the service, because the client takes a rejection to mean "
      + "that nothing happened.",
    "One request per admitted call":
      "An admitted call must be sent exactly once, to the service that it names. Retries belong to "
      + "stage 4B.",
    "Calls are admitted or rejected immediately":
      "The handler that receives a call must either send it or reject it. A breaker fails fast, so "
      + "it never queues calls.",
    "The reply matches the service's outcome":
      "The client must get the service's reply to this particular call. Report a timeout only "
      + "after the timeout has expired.",
    "Calls end by their timeout":
      "The client must get a reply as soon as the service replies, and at the latest when the "
      + "call's timeout expires.",
    // 4B
    "Calls are forwarded unchanged":
      "The service must receive the client's question, repetition mode and idempotency key "
      + "unchanged, with an empty remaining route.",
    "Deadlines are propagated":
      "A proxy must forward each call with the time that remains: the time left when it arrived, "
      + "minus the time spent at this proxy.",
    "No attempt starts after the deadline":
      "A proxy must not send an attempt after the call's deadline, because the client is no longer "
      + "waiting and the work is wasted.",
    "Clients get a reply by the deadline":
      "When a call's deadline passes, the proxy must reply to the client, even if an attempt is "
      + "still in flight.",
    "A finished call is not retried":
      "Once a call has been answered, refused or given up, the proxy must send no more attempts, "
      + "because they only add load.",
    "Non-idempotent calls run at most once":
      "Retry a non-repeatable call only after a busy reply. After a failure or a timeout, the "
      + "service may already have executed it.",
    "Retries stay within the retry budget":
      "A proxy must not send more retries than its initial reserve plus what incoming calls have "
      + "added to the budget.",
    "Retries do not multiply":
      "Only the proxy next to the failing service may retry, and only within its budget. The "
      + "budget must never grow beyond the reserve.",
    "Retries are spread out by jitter":
      "Each retry must wait a random time, so that calls that fail together do not all hit the "
      + "service again at the same instant.",
    "Backoff grows exponentially":
      "The upper limit of the random backoff must start at the configured value and double with "
      + "each retry, up to the maximum.",
    "Retryable failures are retried":
      "After a failed attempt, a call that is safe to repeat must be retried as long as its "
      + "deadline and the retry budget allow.",
    "Calls to a healthy service succeed":
      "A proxy may give up on a call before its deadline only if an attempt has failed.",
    "Attempts in flight never exceed the permits":
      "Each attempt in flight to a node needs one of that node's permits. This limits the load "
      + "that a proxy can put on the node.",
    "The wait queue is bounded":
      "If no permit and no queue slot (`places`) is free, the proxy must shed the call immediately "
      + "by replying `.overloaded`.",
    "Calls are shed only when the queue is full":
      "A proxy must accept a call as long as a permit or a queue slot (`places`) is free.",
    "An accepted call is never shed":
      "A proxy may reply `.overloaded` only when a call arrives, because that reply guarantees "
      + "that the service never saw the call.",
    "A call in backoff holds no permit or slot":
      "A call that is waiting for its retry must hold neither a permit nor a queue slot, so that "
      + "other calls can use them.",
    "Permits are always released":
      "An attempt must release its permit however it ends. Each leaked permit reduces the proxy's "
      + "capacity permanently.",
    "Bulkheads isolate services":
      "Calls to a healthy service must not wait behind calls to a failing one. Give each service "
      + "its own permits and queue.",
    // 4C
    "Pages are served within the time limit":
      "The gateway must reply within the time limit even if services fail. It can show a section "
      + "as cached or missing.",
    "Corrupted data is never shown":
      "A piece whose digest does not match its text is corrupted. Treat it as a failure: retry, or "
      + "show the cached piece.",
    "Sections match their user and part":
      "Each section must show what a service returned for this part and this user, never data from "
      + "another part or user.",
    "Cached data is marked as cached":
      "A section is `.fresh` only if the service returned it after the page was requested. Mark "
      + "older data as `.kept` (cached).",
    "Cached data expires":
      "A cached piece must not be shown once it is older than the maximum age. Report the section "
      + "as missing instead.",
    "Unavailable parts come from the cache":
      "When no instance of a service responds correctly, the page must show the cached piece, "
      + "unless that has expired.",
    "The cache holds the newest piece":
      "When a page falls back to the cache, it must show the most recent piece, so that the user's "
      + "data does not go back in time.",
    "Parts are fetched in parallel":
      "The gateway must request all parts at once, so that a page takes only as long as its "
      + "slowest part.",
    "Healthy services give fresh sections":
      "While all instances are healthy, every section must be fresh. The cache is only a fallback "
      + "for failures.",
    "Requests fail over to the healthy instance":
      "When one instance of a service fails or is slow, the gateway must try the other one while "
      + "the page still has time.",
    "A failing part does not affect the others":
      "Parts whose services are healthy must be fresh, even when another part's service is down.",
    "Failing instances are skipped":
      "Use a circuit breaker per instance, so that the gateway stops calling an instance that keeps failing.",
    "A recovered instance is used again":
      "The gateway may skip a failing instance only for a limited time. It must then try it again, "
      + "and use it if it has recovered.",
    "The gateway meets its service objectives":
      "Over all seeds together, pages must be complete, fresh and fast, without too many requests "
      + "to the services.",
    // 4D
    "No progress: a request is never answered":
      "A running node must reply to every request, even if only to report that the request was "
      + "aborted.",
    "The answer fits the request":
      "A reply must be one that the contract allows for its request. For example, a read returns "
      + "all balances, or one list per read step.",
    "Conservation of money":
      "A read of all accounts must show the correct total and no account overdrawn by a transfer, "
      + "because transfers are atomic.",
    "Acknowledged writes apply exactly once":
      "Once no request is in flight, the accounts must reflect each acknowledged write exactly "
      + "once, before and after a restart.",
    "Sequential requests see all earlier writes":
      "When requests run one at a time, nothing conflicts, so each reply must match the state that "
      + "all earlier requests produced.",
    "Only insufficient funds cause a refusal":
      "Refuse a transfer only if the source account holds less than the amount. If you cannot "
      + "determine the balance, abort instead.",
    "A retried request takes effect once":
      "A client that gets no reply retries with the same request number. The request must take "
      + "effect once and get the same reply.",
    "Linked accounts never total below 0":
      "A withdrawal succeeds only if the two linked accounts together cover it, even with "
      + "concurrent withdrawals. This rules out write skew.",
    "Enough transfers succeed":
      "When there are no faults, at least half of the transfers must succeed instead of being "
      + "refused or aborted.",
    "Snapshot isolation":
      "A transaction must read from one consistent snapshot, and two concurrent transactions must "
      + "not both change the same account.",
    "Serializability":
      "Committed transactions must read and write as if they had run one at a time, in some order.",
    // 4E
    "Experiments are valid":
      "An experiment must name an existing system and its nodes and metrics. Its faults must end "
      + "in time and hit one node at a time.",
    "Experiments stay within the budget":
      "The number of experiments must not exceed the limit, and the total cost of their faults "
      + "must not exceed the budget.",
    "The known bugs are exposed":
      "Each of the counter's bugs must be exposed by an experiment that raises no false alarm on "
      + "the correct build.",
    "The hidden bugs are exposed":
      "Each buggy build must be exposed by an experiment that raises no false alarm on the correct "
      + "build of the same system.",
    // 4F
    "Healthy instances are rarely suspected":
      "The detector must rarely suspect a healthy instance. Heartbeat rates differ, so base each "
      + "timeout on that instance's past intervals.",
    "Crashed instances are suspected in time":
      "The detector must suspect a crashed instance within the time limit. The more frequent its "
      + "heartbeats were, the shorter the limit.",
    "Recovered instances are trusted again":
      "When a suspected instance sends heartbeats again, the detector must stop suspecting it.",
    "No number is issued twice":
      "Only one primary may write numbers to the store. Give each new primary a higher, unused "
      + "epoch, so that the store fences the old one.",
    "No progress: a client gets no number":
      "While instances are running, the supervisor must make one of them the primary, so that "
      + "clients can get numbers.",
    "An upgrade drops no requests":
      "Before you upgrade an instance, retire it and wait until it has no requests in flight, "
      + "because the restart discards them.",
    "No progress: an upgrade does not finish":
      "Unless an instance is down permanently, every instance must get the new version, and the "
      + "supervisor must reply to the operator.",
    "An acknowledged upgrade is complete":
      "The supervisor must reply to the operator only after all instances run the new version.",
  ]
}
