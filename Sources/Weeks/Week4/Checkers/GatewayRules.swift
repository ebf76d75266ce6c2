import Checkers

/// Whether the pages of a gateway are right, whatever has become of the services: each in time, each section what an instance
/// has answered about this user, undamaged, and marked if it was kept.
///
/// It is told, in their order, what clients ask, what instances answer, and what clients are told. Times are in microseconds.
public struct GatewayRules: Sendable {
  /// A part of a page as the client gets it.
  public enum Section: Hashable, Sendable {
    case fresh(String), kept(String), missing
  }

  /// What an instance has answered.
  public struct Answer: Sendable {
    public let part: String
    public let user: String
    public let at: Int
    /// When it last reached the gateway, if that is known.
    var receivedAt: Int?

    public init(part: String, user: String, at time: Int) {
      self.part = part
      self.user = user
      at = time
    }
  }

  /// What a client has been shown as fresh, of a page that it asked for at this time.
  public struct Shown: Sendable {
    public let text: String
    public let askedAt: Int
  }

  private struct Request: Sendable {
    let name: String
    let user: String
    let at: Int
    /// By part, what earlier pages of the user had shown as fresh.
    let cached: [String: Shown]

    var title: Text { "\(name) (page of \(user))" }
  }

  /// A page is answered within this time.
  private let limit: Int
  /// So late the client may be told.
  private let margin: Int
  /// What is kept may be as old as this when its page is requested.
  private let oldest: Int
  private var answers: [String: Answer] = [:]
  private var open: [Int: Request] = [:]
  /// By user and part, what the newest page showed as fresh.
  private var shown: [String: [String: Shown]] = [:]
  /// If set, a page must fall back to what a page showed that was requested at most so long ago.
  package var minCacheLifetime: Int?

  public init(limit: Int, margin: Int, oldest: Int) {
    self.limit = limit
    self.margin = margin
    self.oldest = oldest
  }

  // MARK: As it happens

  public mutating func asked(_ request: Int, _ name: String, for user: String, at time: Int) {
    open[request] = Request(
      name: name, user: user, at: time, cached: minCacheLifetime == nil ? [:] : shown[user] ?? [:])
  }

  /// An instance answers this text, which is like no other.
  public mutating func answered(_ text: String, _ answer: Answer) {
    answers[text] = answer
  }

  /// A text reaches the gateway.
  package mutating func received(_ text: String, at time: Int) { answers[text]?.receivedAt = time }

  /// When an instance has answered this; nil if none has.
  public func time(of text: String) -> Int? { answers[text]?.at }

  /// What the newest page of a user that showed a part fresh has shown; nil if there is none.
  public func shown(_ part: String, of user: String) -> Shown? {
    shown[user]?[part]
  }

  /// A client is told its page, as sections by the parts' names.
  ///
  /// - Throws: the rule that it breaks.
  public mutating func told(_ request: Int, _ sections: [(part: String, Section)], at time: Int)
    throws(Violation)
  {
    guard let request = open.removeValue(forKey: request) else { return }
    for (part, section) in sections {
      switch section {
      case .fresh(let text):
        let answer = try answer(text, part, request)
        guard answer.at >= request.at else {
          throw broken(
            .cachedDataMarked,
            """
            \(request.title) marks its \(part) section as fresh, but the service returned \"\(text)\" \
            \(milliseconds(request.at - answer.at)) before the page was requested.
            """, request, piece: text)
        }
        if let newer = shown(part, of: request.user), newer.askedAt > request.at { continue }
        shown[request.user, default: [:]][part] = Shown(text: text, askedAt: request.at)
      case .kept(let text):
        let answer = try answer(text, part, request)
        // A gateway may look at its cache at any time while the page is pending.
        guard request.at - answer.at <= oldest + margin else {
          throw broken(
            .cachedDataExpires,
            """
            \(request.title) shows a cached \(part) section that is \(milliseconds(time - answer.at)) old, but \
            the maximum age is \(milliseconds(oldest)): \"\(text)\".
            """, request, piece: text)
        }
        guard let newer = request.cached[part], answer.receivedAt ?? answer.at < newer.askedAt else {
          continue
        }
        throw broken(
          .cacheHoldsNewest,
          """
          \(request.title) shows the cached \(part) section \"\(text)\", but an earlier page already showed a \
          newer piece, \"\(newer.text)\".
          """, request, piece: newer.text)
      case .missing:
        guard let cached = request.cached[part], time - cached.askedAt < minCacheLifetime ?? 0 else {
          continue
        }
        throw broken(
          .cacheFallback,
          """
          \(request.title) has no \(part) section, although a page requested \
          \(milliseconds(time - cached.askedAt)) earlier showed \"\(cached.text)\". That piece should be in the \
          cache.
          """, request, piece: cached.text)
      }
    }
  }

  /// Whether every page that is due has been answered.
  ///
  /// - Throws: the rule that is broken.
  public func requireAnswers(at time: Int) throws(Violation) {
    let overdue = open.lazy.filter { time > $0.value.at + limit + margin }
    guard let late = overdue.min(by: { ($0.value.at, $0.key) < ($1.value.at, $1.key) })?.value else { return }
    throw broken(
      .pageTimeLimit,
      """
      \(late.title) must be served within \(milliseconds(limit)), but has no reply after \
      \(milliseconds(time - late.at)).
      """, late)
  }

  // MARK: Sections

  private func answer(_ text: String, _ part: String, _ request: Request) throws(Violation) -> Answer {
    guard let answer = answers[text] else {
      throw broken(
        .noCorruptedData,
        "\(request.title) shows \"\(text)\" in its \(part) section, but no instance returned that text intact.",
        request, piece: text)
    }
    guard answer.part == part, answer.user == request.user else {
      throw broken(
        .sectionMatchesUser,
        """
        \(request.title) shows \"\(text)\" in its \(part) section, but that text is the \(answer.part) \
        section of \(answer.user).
        """, request, piece: text)
    }
    return answer
  }

  private func broken(_ requirement: Requirement, _ seen: Text, _ request: Request, piece: String? = nil)
    -> Violation
  {
    Violation(
      requirement, seen: seen,
      subjects: (piece.map { [Subject(.value, $0)] } ?? []) + [Subject(.key, request.user)])
  }
}
