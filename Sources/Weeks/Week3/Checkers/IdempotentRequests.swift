import Checkers

/// Whether requests with idempotency keys took effect once each: those that read alike are one request, however often it is
/// sent, and a key that is used for something else is refused (Helland, "Life beyond distributed transactions", 2007; Stripe's
/// and the IETF's Idempotency-Key header).
public struct IdempotentRequests: Sendable {
  /// An idempotency key together with the user who chose it.
  public struct UserKey: Sendable, Hashable, TextConvertible {
    let user: String
    let key: String

    /// Creates a user's key.
    public init(user: String, key: String) {
      self.user = user
      self.key = key
    }

    /// The user and the key in words.
    public var text: Text { "\(user)'s key \(key)" }

    /// Whether a service that ignores the user, or joins user and key, could confuse two users' keys.
    fileprivate func mayCollide(with other: UserKey) -> Bool {
      user != other.user && (key.contains(other.key) || other.key.contains(key))
    }
  }

  /// A request as one client sent it once. Times are microseconds.
  public struct Request: Sendable {
    public enum Answer: Sendable, Equatable {
      /// It took effect, under this name.
      case done(id: String)
      /// The key stands for something else.
      case conflict
    }

    /// Whose key it is, and the key.
    public var name: UserKey
    public var body: String
    public var call: Int
    public var answer: Answer?
    public var time: Int?

    public init(name: UserKey, body: String, call: Int) {
      self.name = name
      self.body = body
      self.call = call
    }
  }

  /// What there is in the end.
  public struct Effect: Sendable {
    public var id: String
    public var name: UserKey
    public var body: String

    public init(id: String, name: UserKey, body: String) {
      self.id = id
      self.name = name
      self.body = body
    }
  }

  public init() {}

  public func check(_ requests: [Request], effects: [Effect]) -> Verdict {
    do {
      let byID = try judge(effects, requests)
      for request in requests {
        switch request.answer {
        case .done(let id): try judge(request, done: byID[id], id)
        case .conflict: try judge(conflict: request, among: requests)
        case nil: continue
        }
      }
      return .holds
    } catch { return .violated(error) }
  }

  /// Each key has one effect at most, which was asked for. Returns the effects by their names.
  private func judge(_ effects: [Effect], _ requests: [Request]) throws(Violation) -> [String: Effect] {
    var byName: [UserKey: Effect] = [:]
    var byID: [String: Effect] = [:]
    for effect in effects {
      if byID[effect.id]?.name == effect.name {
        throw Violation(
          .eachOrderIsListedOnce, seen: "The list of orders contains \(effect.id) twice.",
          subjects: [Subject(.order, effect.id)])
      }
      if let other = byName.updateValue(effect, forKey: effect.name) {
        throw Violation(
          .oneOrderPerIdempotencyKey,
          seen:
            "\(effect.name) created two orders: \(other.id) (\(other.body)) and \(effect.id) (\(effect.body)).",
          subjects: [Subject(.order, effect.id), Subject(.order, other.id), Subject(.key, effect.name.key)])
      }
      if let other = byID.updateValue(effect, forKey: effect.id) {
        throw Violation(
          .orderIDsAreUnique,
          seen: "The order id \(effect.id) was used twice: for \(other.name) and for \(effect.name).",
          subjects: [
            Subject(.order, effect.id), Subject(.key, effect.name.key), Subject(.key, other.name.key),
          ])
      }
      guard requests.contains(where: { $0.name == effect.name && $0.body == effect.body }) else {
        throw Violation(
          .everyOrderWasRequested,
          seen: "Order \(effect.id) (\(effect.body)) exists for \(effect.name), but no user requested it.",
          subjects: [Subject(.order, effect.id), Subject(.key, effect.name.key)])
      }
    }
    return byID
  }

  private func judge(_ request: Request, done effect: Effect?, _ id: String) throws(Violation) {
    guard let effect else {
      throw Violation(
        .acknowledgedOrdersAreOnDisk,
        seen: """
          The request with \(request.name) (\(request.body)) was acknowledged as order \(id), but that \
          order is missing from the service's list of orders.
          """,
        subjects: [Subject(.order, id), Subject(.key, request.name.key)])
    }
    guard effect.name == request.name else {
      throw Violation(
        effect.name.key == request.name.key ? .idempotencyKeysAreScopedPerUser : .orderIDStaysWithItsKey,
        seen: """
          The request with \(request.name) (\(request.body)) was acknowledged as order \(id), but that \
          order belongs to \(effect.name).
          """,
        subjects: [Subject(.order, id), Subject(.key, request.name.key)])
    }
    guard effect.body == request.body else {
      throw Violation(
        .keyReusedForAnotherRequestIsRejected,
        expected: "the reply `.conflict`",
        seen: """
          The request with \(request.name) asked for \(request.body), but it was answered with order \(id), \
          which is for \(effect.body).
          """,
        subjects: [Subject(.key, request.name.key), Subject(.order, id)])
    }
  }

  private func judge(conflict request: Request, among requests: [Request]) throws(Violation) {
    let sameKey = requests.filter { $0.name == request.name }
    for earlier in sameKey where earlier.body == request.body && earlier.time ?? .max < request.call {
      guard case .done(let id) = earlier.answer else { continue }
      throw Violation(
        .retryReturnsTheSameOrder,
        seen: """
          The request with \(request.name) (\(request.body)) was acknowledged as order \(id), but a retry of it was \
          rejected as a conflict.
          """,
        subjects: [Subject(.key, request.name.key), Subject(.order, id)])
    }
    if sameKey.contains(where: { $0.body != request.body && $0.call <= request.time ?? .max }) {
      guard sameKey.allSatisfy({ $0.answer == .conflict }) else { return }
      throw Violation(
        .retryReturnsTheSameOrder.headed(
          "The first request with a key is placed",
          rule: "A conflict must change nothing, so the first request with a key must be placed."),
        seen: "All \(sameKey.count) requests with \(request.name) were rejected as conflicts.",
        subjects: [Subject(.key, request.name.key)])
    }
    let collidesWithAnotherUser = requests.contains {
      $0.name.mayCollide(with: request.name) && $0.call <= request.time ?? .max
    }
    let heading: Text =
      collidesWithAnotherUser ? "Idempotency keys are scoped per user" : "Only a different request conflicts"
    throw Violation(
      .retryReturnsTheSameOrder.headed(
        heading,
        rule: "A request is a conflict only if the same user has used its key for a different request."),
      seen: """
        The request with \(request.name) (\(request.body)) was rejected as a conflict, although the key \
        was never used for a different request.
        """,
      subjects: [Subject(.key, request.name.key)])
  }
}
