import Checkers
import LabKit

/// Whether proxies keep the promises by which the trouble of one service stays its own: deadlines that travel, nothing repeated
/// that may have happened, retries that are paid for, and a bulkhead before each service (Nygard, "Release It!", 2nd edition,
/// 2018, chapter 5; Beyer and others, "Site Reliability Engineering", 2016, chapters 21 and 22).
///
/// It is told, in their order, what clients ask, what reaches the services, what these say, and what clients are told. Times
/// are in microseconds.
public struct ProxyRules: Sendable {
  /// What a client asked for.
  public struct Call: Sendable {
    public enum Repetition: Hashable, Sendable {
      case freely, never
      case withKey(String)
    }

    public let name: String
    public let askedAt: Int
    /// How long after that it must have been answered.
    public let limit: Int
    public let repetition: Repetition
    /// The proxies on its way, by their numbers, and the service.
    public let proxies: [Int]
    public let service: String

    public init(
      name: String, askedAt: Int, limit: Int, repetition: Repetition, proxies: [Int], service: String
    ) {
      self.name = name
      self.askedAt = askedAt
      self.limit = limit
      self.repetition = repetition
      self.proxies = proxies
      self.service = service
    }
  }

  /// What a service says to an attempt.
  public enum Saying: Sendable {
    case answer, refusal, failure, busy
    /// Nothing, ever.
    case silence
  }

  /// What a client is told.
  public enum Ending: Sendable {
    case answered, refused, givenUp, overloaded
  }

  /// What the proxies were told to keep to.
  public struct Limits: Sendable {
    public var attempt: Int
    public var retryReserve: Int
    public var retryPercent: Int
    public var permits: Int
    public var places: Int

    public init(attempt: Int, retryReserve: Int, retryPercent: Int, permits: Int, places: Int) {
      self.attempt = attempt
      self.retryReserve = retryReserve
      self.retryPercent = retryPercent
      self.permits = permits
      self.places = places
    }
  }

  private struct Attempt: Sendable {
    let arrivedAt: Int
    var said: (saying: Saying, at: Int)?

    /// Whether an answer or a refusal has surely come back before the attempt was given up; `way` is how long messages take.
    func isHeard(_ limits: Limits, _ way: Int) -> Bool {
      guard let (saying, at) = said, saying == .answer || saying == .refusal else { return false }
      return at + way <= arrivedAt - way + limits.attempt
    }
  }

  private struct Entry: Sendable {
    let call: Call
    var attempts: [Attempt] = []
    var told: (ending: Ending, at: Int)?

    /// Whether an attempt has failed, or has been without an answer for so long at `time` that it may count as failed.
    func hasTrouble(at time: Int, _ limits: Limits, delay: Int) -> Bool {
      attempts.contains { attempt in
        switch attempt.said?.saying {
        case .failure, .busy: true
        // Whether it was heard before the attempt was given up nobody can say.
        case .answer, .refusal:
          time >= attempt.arrivedAt - delay + limits.attempt && !attempt.isHeard(limits, delay)
        case .silence, nil: time >= attempt.arrivedAt - delay + limits.attempt
        }
      }
    }
  }

  private let limits: Limits
  /// A message takes no longer on an ordinary link.
  private let delay: Int
  /// So late a client may be told.
  private let margin: Int
  /// Whether messages go over ordinary links only.
  public var areLinksOrdinary = true
  /// Whether a `ProxyModel` counts the permits instead, because the proxies' limits differ.
  var hasModel: Bool = false
  /// Calls that a late answer may have ended, while another attempt still holds a permit.
  private var lingering: [(call: Call, until: Int)] = []
  /// The proxies that get calls from another proxy, which take room that cannot be seen here.
  private var innerProxies: Set<Int> = []
  private var entries: [String: Entry] = [:]
  /// The calls whose clients have not been told.
  private var open: Set<String> = []
  /// When the first of them must have been.
  private var firstDue = Int.max
  private var callCounts: [Int: Int] = [:]
  private var retryCounts: [Int: Int] = [:]
  /// How often a service was asked.
  public private(set) var attempts = 0

  public init(_ limits: Limits, delay: Int, margin: Int) {
    self.limits = limits
    self.delay = delay
    self.margin = margin
  }

  // MARK: As it happens

  /// Takes note of what a client asks.
  ///
  /// - Throws: the rule that has been broken before.
  public mutating func asked(_ call: Call) throws(Violation) {
    try requirePlaces(at: call.askedAt)
    entries[call.name] = Entry(call: call)
    open.insert(call.name)
    firstDue = min(firstDue, due(call))
    for proxy in call.proxies { callCounts[proxy, default: 0] += 1 }
    innerProxies.formUnion(call.proxies.dropFirst())
  }

  /// Takes note of an attempt that reaches its service. `timeLeft` and `repetition` are what it says.
  ///
  /// - Throws: the rule that it breaks.
  public mutating func arrived(
    _ name: String, at time: Int, timeLeft: Int, _ repetition: Call.Repetition
  ) throws(Violation) {
    guard var entry = entries[name] else {
      throw Violation(
        .callForwardedUnchanged, seen: "A service received \(name), but no client made that call.",
        subjects: [Subject(.request, name)])
    }
    let call = entry.call
    guard repetition == call.repetition else {
      throw violation(
        .callForwardedUnchanged,
        """
        The client sent \(name) as \(words(call.repetition)), but it reached \(call.service) as \
        \(words(repetition)).
        """, call)
    }
    try requireTimeLeft(timeLeft, call, at: time)
    if let told = entry.told, areLinksOrdinary, time > told.at + call.proxies.count * delay {
      throw violation(
        .finishedCallNotRetried,
        """
        \(name) ended as \"\(words(told.ending))\" at \(milliseconds(told.at)), but \(call.service) \
        received an attempt for it at \(milliseconds(time)).
        """, call)
    }
    if let told = entry.told, told.ending == .overloaded {
      throw violation(
        .acceptedCallNotShed.headed("A shed call never reaches its service"),
        """
        \(name) was shed as overloaded at \(milliseconds(told.at)), but \(call.service) received an attempt for \
        it at \(milliseconds(time)).
        """, call)
    }
    if !entry.attempts.isEmpty {
      try requireRepetition(entry, at: time)
      try pay(call)
    }
    entry.attempts.append(Attempt(arrivedAt: time))
    entries[name] = entry
    attempts += 1
    try requirePermits(of: call, at: time)
  }

  /// Takes note of what a service says to an attempt, counted from 0. By default, that is the earliest without a response.
  public mutating func said(_ saying: Saying, to name: String, attempt: Int? = nil, at time: Int) {
    guard let place = attempt ?? entries[name]?.attempts.firstIndex(where: { $0.said == nil }) else { return }
    entries[name]?.attempts[place].said = (saying, time)
  }

  /// Takes note of what a client is told.
  ///
  /// - Throws: the rule that it breaks.
  public mutating func told(_ ending: Ending, of name: String, at time: Int) throws(Violation) {
    guard var entry = entries[name] else { return }
    open.remove(name)
    let call = entry.call
    if due(call) == firstDue { firstDue = open.compactMap { entries[$0]?.call }.map(due).min() ?? .max }
    entry.told = (ending, time)
    entries[name] = entry
    switch ending {
    case .answered, .refused:
      if time - call.askedAt >= limits.attempt - margin {
        lingering =
          lingering.filter { $0.until >= time } + [(call, min(due(call), time + limits.attempt + margin))]
      }
      let saying = ending == .answered ? Saying.answer : .refusal
      guard !entry.attempts.contains(where: { $0.said?.saying == saying }) else { return }
      throw violation(
        .serviceReplyPassedOn,
        "\(name) ended as \"\(words(ending))\", but \(call.service) sent no such reply.", call)
    case .overloaded: try requireNoRoom(entry, at: time)
    case .givenUp:
      let isOver = time >= call.askedAt + call.limit
      let way = call.proxies.count * delay
      // What the service said may still be in flight if the time is over, or if an earlier attempt was given up late.
      let mayBeInFlight = isOver || call.proxies.count > 1 && entry.attempts.count > 1
      if areLinksOrdinary, let (saying, at) = entry.attempts.first(where: { $0.isHeard(limits, way) })?.said,
        at + (mayBeInFlight ? way : 0) < time
      {
        throw violation(
          .serviceReplyPassedOn,
          """
          The proxy gave up on \(name) at \(milliseconds(time)), although \(call.service) had sent \
          \(words(saying)) at \(milliseconds(at)).
          """, call)
      }
      // On a longer way trouble may be with a proxy, where nobody sees it.
      guard !isOver, !entry.hasTrouble(at: time, limits, delay: delay), areLinksOrdinary,
        call.proxies.count == 1
      else { return }
      throw violation(
        .healthyCallsSucceed.headed("A proxy gives up early only after a failure"),
        """
        The proxy gave up on \(name) after \(milliseconds(time - call.askedAt)), although the call had \
        \(milliseconds(call.limit)) and no attempt had failed.
        """, call)
    }
  }

  /// Demands that every client has been told whose time was over before `time`.
  ///
  /// - Throws: the rule that is broken.
  public func requireEndings(at time: Int) throws(Violation) {
    guard time > firstDue else { return }
    let late = open.filter { name in entries[name].map { time > due($0.call) } ?? false }
    guard let name = late.min(), let call = entries[name]?.call else { return }
    throw violation(
      .replyByDeadline,
      """
      \(name) arrived at \(milliseconds(call.askedAt)) with \(milliseconds(call.limit)) left, but its \
      client had no reply by \(milliseconds(time)).
      """, call)
  }

  // MARK: At the end

  /// When an attempt at each of some calls reached its service, if it was made: the first, the second, and so on.
  public func arrivals(of names: [String], attempt: Int) -> [Int] {
    names.compactMap { name in
      guard let attempts = entries[name]?.attempts, attempts.count >= attempt else { return nil }
      return attempts[attempt - 1].arrivedAt
    }
  }

  /// How long each retry came after the attempt before it had ended, if the service said how: the first retry of each call, the
  /// second, and so on.
  public func waits(beforeRetry retry: Int) -> [Int] {
    entries.values.compactMap { entry in
      guard entry.attempts.count > retry, let said = entry.attempts[retry - 1].said else { return nil }
      return entry.attempts[retry].arrivedAt - said.at
    }
  }

  func call(named name: String) -> Call? { entries[name]?.call }

  public func ending(of name: String) -> Ending? { entries[name]?.told?.ending }

  // MARK: Rules

  private func requireTimeLeft(_ timeLeft: Int, _ call: Call, at time: Int) throws(Violation) {
    let left = call.askedAt + call.limit - time
    guard timeLeft > 0 else {
      throw violation(
        .noAttemptAfterDeadline,
        """
        \(call.name) had \(milliseconds(call.limit)) left at \(milliseconds(call.askedAt)), but \
        \(call.service) received an attempt with no time left at \(milliseconds(time)).
        """, call)
    }
    let longest = left + call.proxies.count * delay + margin
    guard timeLeft < left - call.proxies.count * delay - margin || timeLeft > longest && areLinksOrdinary
    else { return }
    throw violation(
      .deadlinePropagation,
      """
      \(call.name) reached \(call.service) with \(milliseconds(timeLeft)) left, but the client gave it \
      \(milliseconds(call.limit)), and \(milliseconds(time - call.askedAt)) have passed since then.
      """, call, expected: "about \(milliseconds(max(0, left))) left")
  }

  private func requireRepetition(_ entry: Entry, at time: Int) throws(Violation) {
    let call = entry.call
    if call.repetition == .never,
      let attempt = entry.attempts.first(where: { $0.said?.saying != .busy })
    {
      let words: Text =
        attempt.said.map { "The earlier attempt got \(self.words($0.saying))" }
        ?? "The earlier attempt has no reply yet"
      throw violation(
        .nonIdempotentAtMostOnce,
        """
        \(call.name) must not be repeated, but \(call.service) received it at \
        \(milliseconds(attempt.arrivedAt)) and again at \(milliseconds(time)). \(words).
        """, call)
    }
    let way = call.proxies.count * delay
    for attempt in entry.attempts {
      // It was heard long before this one was made.
      guard areLinksOrdinary, let (saying, at) = attempt.said, attempt.isHeard(limits, way),
        time > at + 2 * way
      else { continue }
      throw violation(
        .finishedCallNotRetried,
        """
        \(call.service) sent \(words(saying)) for \(call.name) at \(milliseconds(at)), but received the \
        call again at \(milliseconds(time)).
        """, call)
    }
  }

  /// Retries are a share of the calls, and a reserve. On a longer way nobody can see whose retry it was.
  private mutating func pay(_ call: Call) throws(Violation) {
    guard call.proxies.count == 1, let proxy = call.proxies.first else { return }
    retryCounts[proxy, default: 0] += 1
    let (calls, retries) = (callCounts[proxy, default: 0], retryCounts[proxy, default: 0])
    guard retries * 100 > limits.retryReserve * 100 + limits.retryPercent * calls else { return }
    throw violation(
      .retryBudget,
      """
      n\(proxy) sent \(retries) retries for \(calls) calls. Its budget (a reserve of \
      \(limits.retryReserve), plus \(limits.retryPercent) per 100 calls) allows at most \
      \(limits.retryReserve + limits.retryPercent * calls / 100).
      """, call)
  }

  /// By when a call's client must have been told.
  private func due(_ call: Call) -> Int { call.askedAt + call.limit + margin }

  private func requirePermits(of call: Call, at time: Int) throws(Violation) {
    guard areLinksOrdinary, open.count > limits.permits, !hasModel else { return }
    let underWay = open.filter { name in
      guard let entry = entries[name], entry.call.service == call.service,
        entry.call.proxies.last == call.proxies.last
      else { return false }
      return entry.attempts.contains {
        ($0.said == nil || $0.said?.saying == .silence) && time < $0.arrivedAt - delay + limits.attempt
      }
    }
    guard underWay.count > limits.permits else { return }
    throw violation(
      .permitLimit,
      """
      n\(call.proxies.last ?? 0) has \(limits.permits) permits for \(call.service), but \
      \(underWay.count) attempts were in flight at \(milliseconds(time)): \
      \(underWay.sorted().joined(separator: ", ")).
      """, call)
  }

  /// The calls at a proxy for a service whose clients have not been told, but for those that were asked just now.
  private func held(_ proxy: Int?, _ service: String, before time: Int) -> [Entry] {
    open.compactMap { entries[$0] }.filter {
      $0.call.proxies.first == proxy && $0.call.service == service && $0.call.proxies.count == 1
        && $0.call.askedAt <= time
    }
  }

  private func requireNoRoom(_ entry: Entry, at time: Int) throws(Violation) {
    let call = entry.call
    guard time <= call.askedAt + margin, entry.attempts.isEmpty else {
      throw violation(
        .acceptedCallNotShed,
        """
        \(call.name) was shed as overloaded after it had been accepted. By then \
        \(milliseconds(time - call.askedAt)) had passed, and \(call.service) had received \
        \(entry.attempts.count) of its attempts.
        """, call)
    }
    guard call.proxies.count == 1, innerProxies.isDisjoint(with: call.proxies) else { return }
    let held =
      held(call.proxies.first, call.service, before: time).count
      + lingering.count {
        $0.until >= time && $0.call.proxies == call.proxies && $0.call.service == call.service
      }
    guard held < limits.permits + limits.places else { return }
    throw violation(
      .shedOnlyWhenFull,
      """
      \(call.name) was shed at \(milliseconds(time)), although n\(call.proxies.first ?? 0) held only \
      \(held) calls to \(call.service) and has \(limits.permits) permits and \(limits.places) queue \
      slots.
      """, call)
  }

  private func requirePlaces(at time: Int) throws(Violation) {
    guard areLinksOrdinary, open.count > limits.permits + limits.places else { return }
    let ways = Set(
      open.compactMap { entries[$0]?.call }.map { Way(proxy: $0.proxies.first, service: $0.service) })
    for way in ways.sorted(by: { ($0.proxy ?? 0, $0.service) < ($1.proxy ?? 0, $1.service) }) {
      let (proxy, service) = (way.proxy, way.service)
      let untroubled = held(proxy, service, before: time - margin).filter {
        !$0.hasTrouble(at: time, limits, delay: delay)
      }
      guard untroubled.count > limits.permits + limits.places else { continue }
      throw violation(
        .boundedWaitQueue,
        """
        n\(proxy ?? 0) held \(untroubled.count) calls to \(service) at \(milliseconds(time)), but has \
        only \(limits.permits) permits and \(limits.places) queue slots.
        """, untroubled.map(\.call).max { ($0.askedAt, $0.name) < ($1.askedAt, $1.name) })
    }
  }

  private struct Way: Hashable {
    let proxy: Int?
    let service: String
  }

  // MARK: Words

  private func words(_ saying: Saying) -> Text {
    switch saying {
    case .answer: "an answer"
    case .refusal: "a refusal"
    case .failure: "a failure reply"
    case .busy: "a busy reply"
    case .silence: "no reply"
    }
  }

  private func words(_ repetition: Call.Repetition) -> Text {
    switch repetition {
    case .freely: "a repeatable call"
    case .never: "a non-repeatable call"
    case .withKey(let key): "a call with key \(key)"
    }
  }

  private func words(_ ending: Ending) -> Text {
    switch ending {
    case .answered: "answered"
    case .refused: "refused"
    case .givenUp: "given up"
    case .overloaded: "overloaded"
    }
  }

  private func milliseconds(_ microseconds: Int) -> String { "\(microseconds / 1_000) ms" }

  private func violation(_ requirement: Requirement, _ seen: Text, _ call: Call?, expected: Text? = nil)
    -> Violation
  {
    Violation(
      requirement, expected: expected, seen: seen, subjects: call.map { [Subject(.request, $0.name)] } ?? [],
      nodes: call?.proxies.map { NodeID($0) } ?? [])
  }
}
